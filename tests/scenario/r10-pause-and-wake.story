# R10, S6, S12: a node sleeps for less than the token time, and nothing happens; then for longer, and it is fenced.
seed 21
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s freeze n1 0.700s 1
fault 110.000s freeze n1 30.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- freeze n1
n1 freezes
n1 wakes
-- freeze n1
n1 freezes
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n1 is switched off by the other node
n1 r1 is down
n2 has fenced n1
n2 r1 is up
n1 boots
n1 has joined

in the end r1 runs on n2
nodes fenced: 1
