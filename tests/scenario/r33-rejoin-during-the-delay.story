# R33, S4: the link is back before the delay of the node that is not favoured is over. It fences nobody.
seed 102
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 99.000s fence-net-cut n1 20.000s 1
fault 100.000s cut-link link 4.500s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-net-cut n1
-- cut-link link
n1 wants to fence n2: peer is no longer part of the cluster
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n2 does not fence n1: the cause is gone
n1 does not fence n2: the cause is gone
n1 has joined

in the end r1 runs on n1
nodes fenced: 0
