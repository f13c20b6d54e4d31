# R38, S5: one node hears the other, which is deaf. The same rules as for a full cut.
seed 3
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s cut-one-way n1 30.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- cut-one-way n1
n1 wants to fence n2: peer is no longer part of the cluster
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n2 is switched off by the other node
n1 has fenced n2
n2 boots
n2 has joined

in the end r1 runs on n1
nodes fenced: 1
