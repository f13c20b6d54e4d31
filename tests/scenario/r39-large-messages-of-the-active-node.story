# S5: the ring loses a large message of the active node, which survives.
seed 1
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s lose-large link 34.000s 1
fault 101.000s command n1 0.000s 0 update r1 7
----
n1 is asked: move r1 n1
n1 answers: done
-- lose-large link
n1 is asked: update r1 7
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n1 wants to fence n2: peer is no longer part of the cluster
n2 is switched off by the other node
n1 has fenced n2
n1 answers: done
n1 r1 is down
n1 r1 is up
n2 boots
n2 has joined
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: this node missed its fencing slot, so the other node goes first: waiting 15s
n2 does not fence n1: the cause is gone
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: this node missed its fencing slot, so the other node goes first: waiting 15s
n2 does not fence n1: the cause is gone
n2 has joined

in the end r1 runs on n1
nodes fenced: 1
