# S3d: a node that has missed a change is told that the other one is off, and goes on alone: the configurations fork. Two
# people say "config adopt" at the same moment, one on each node: one of the two configurations stays.
seed 6
small
option rings 0
option safety_s 160
fault 90.000s command n1 0.000s 0 move r1 n1
fault 90.500s command n1 0.000s 0 property stonith-action off
fault 100.000s power-loss n2 40.000s 1
fault 115.000s command n1 0.000s 0 update r1 1
fault 120.000s power-loss n1 60.000s 1
fault 150.000s command n2 0.000s 0 confirm n1
fault 152.000s command n2 0.000s 0 update r1 2
fault 190.000s command n1 0.000s 0 adopt
fault 190.001s command n2 0.000s 0 adopt
----
n1 is asked: move r1 n1
n1 answers: done
n1 is asked: property stonith-action off
n1 answers: done
-- power-loss n2
n2 goes down: power loss
n1 wants to fence n2: peer is no longer part of the cluster
n1 has fenced n2
n1 is asked: update r1 1
n1 answers: done
n1 r1 is down
n1 r1 is up
-- power-loss n1
n1 goes down: power loss
n1 r1 is down
n2 boots
n2 has joined
n2 is asked: confirm n1
n2 answers: done
n2 is asked: update r1 2
n2 answers: done
n1 boots
n2 r1 is up
n1 is asked: adopt
n2 is asked: adopt
n1 answers: done
n1 duetd ends: stop given up: joining again, with the configuration of n2
n2 answers: done
n2 duetd ends: stop given up: joining again, with the configuration of n1
n2 has joined
n1 has joined

in the end r1 runs on n2
nodes fenced: 0
