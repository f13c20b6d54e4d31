# R31, S7: the node that serves freezes. It has two power supplies, and only one of them can be switched off for a while. That
# is no success: nothing is taken over before both are off.
seed 21
small
option topology 4
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s fence-partial d2 12.000s 1
fault 101.000s freeze n1 60.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-partial d2
-- freeze n1
n1 freezes
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n2 could not fence n1: no login with pw0mark
n2 waits: waiting for this node's next fencing slot
n1 is switched off by the other node
n1 r1 is down
n2 has fenced n1
n2 r1 is up
n1 boots
n1 has joined

in the end r1 runs on n2
nodes fenced: 1
