# S5: the active node misses a large message, leaves the ring, and survives.
seed 13
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s lose-large link 34.000s 1
fault 101.000s command n2 0.000s 0 update r1 7
----
n1 is asked: move r1 n1
n1 answers: done
-- lose-large link
n2 is asked: update r1 7
n1 wants to fence n2: peer is no longer part of the cluster
n1 waits: this node missed its fencing slot, so the other node goes first: waiting 20s
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the ring stalled while the preferred survivor was running: waiting 25s
n2 does not fence n1: the cause is gone
n1 does not fence n2: the cause is gone
n2 answers: unknown, result unknown: the change was sent, but not confirmed
n1 has joined
n1 r1 is down
n1 r1 is up

in the end r1 runs on n1
nodes fenced: 0
