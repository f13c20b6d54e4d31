# S17: during maintenance the serving node is below the floor. It is not fenced, even after startup-fence-wait, and nothing
# stops or moves. After its upgrade the nodes are a pair again.
seed 21
small
option safety_s 300
fault 90.000s command n1 0.000s 0 move r1 n1
fault 95.000s command n1 0.000s 0 property maintenance-mode true
fault 100.000s below-floor n1 220.000s 1
fault 110.000s kill-duetd n2 0.200s 1
fault 150.000s kill-duetd n1 0.200s 1
fault 330.000s command n1 0.000s 0 property maintenance-mode false
----
n1 is asked: move r1 n1
n1 answers: done
n1 is asked: property maintenance-mode true
n1 answers: done
-- below-floor n1
n1 duetd ends: killed
n1 has joined
-- kill-duetd n2
n2 duetd ends: killed
n2 has joined
-- kill-duetd n1
n1 duetd ends: killed
n1 has joined
n1 duetd ends: killed
n1 has joined
n1 is asked: property maintenance-mode false
n1 answers: done

in the end r1 runs on n1
nodes fenced: 0
