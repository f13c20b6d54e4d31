# S17: both nodes boot, and the one that was idle is below the floor. Nobody is fenced, even after
# startup-fence-wait, and only the donor of the refused join serves. After the upgrade the nodes are a pair again.
seed 21
small
option safety_s 300
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s power-loss-both both 5.000s 1
fault 102.000s below-floor n2 220.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- power-loss-both both
n1 goes down: power loss
n1 r1 is down
n2 goes down: power loss
-- below-floor n2
n1 boots
n2 boots
n2 has joined
n1 has joined
n2 r1 is up
n2 duetd ends: killed
n2 has joined

in the end r1 runs on n2
nodes fenced: 0
