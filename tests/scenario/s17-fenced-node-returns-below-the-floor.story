# S17: a fenced node boots with a release below the floor. It is not fenced again, and the survivor keeps serving.
# After the upgrade the nodes are a pair again.
seed 21
small
option safety_s 300
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s power-loss n1 20.000s 1
fault 101.000s below-floor n1 220.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- power-loss n1
n1 goes down: power loss
n1 r1 is down
-- below-floor n1
n2 wants to fence n1: peer is no longer part of the cluster
n2 has fenced n1
n2 r1 is up
n1 boots
n1 has joined
n1 duetd ends: killed
n1 has joined

in the end r1 runs on n2
nodes fenced: 0
