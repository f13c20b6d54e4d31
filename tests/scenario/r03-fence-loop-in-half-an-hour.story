# R3, L2: the link stays cut for half an hour. One node is fenced once, and the service is never interrupted.
seed 3
small
option safety_s 1950
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s cut-link link 1860.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- cut-link link
n1 wants to fence n2: peer is no longer part of the cluster
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n2 is switched off by the other node
n1 has fenced n2
n2 boots
n2 has joined

in the end r1 runs on n1
nodes fenced: 1
