# R4, S1: both nodes boot, and the link is cut between the moment of quorum and the first start.
seed 2
small
option safety_s 100
fault 100.000s power-loss-both both 1.000s 1
fault 104.200s cut-link link 40.000s 1
----
-- power-loss-both both
n1 goes down: power loss
n1 r1 is down
n2 goes down: power loss
n1 boots
n2 boots
n1 has joined
-- cut-link link
n2 has joined
n1 r1 is up

in the end r1 runs on n1
nodes fenced: 0
