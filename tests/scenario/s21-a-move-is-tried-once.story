# S21: a move is one decision. Where the start failed it is not tried again when somebody cleans up: that would
# interrupt a service which nobody asked to move any more.
seed 21
small
option rings 0
option safety_s 120
fault 90.000s command n1 0.000s 0 move r1 n1
fault 99.000s agent-fail n2 10.000s 7
fault 100.000s command n1 0.000s 0 move r1 n2
fault 130.000s command n1 0.000s 0 cleanup
----
n1 is asked: move r1 n1
n1 answers: done
-- agent-fail n2
n1 is asked: move r1 n2
n1 answers: done
n1 r1 is down
n2 start of r1 failed
n1 r1 is up
n1 is asked: cleanup
n1 answers: done

in the end r1 runs on n1
nodes fenced: 0
