# S4, S6: n1 tries again and again to fence n2, which serves, and falls asleep between two tries. Meanwhile the link and the
# fence device are well again. When it wakes it does not go on where it was: it looks who is there, and joins.
seed 65
small
option rings 0
option safety_s 200
fault 90.000s command n1 0.000s 0 move r1 n2
fault 100.000s fence-fail d1 30.000s 1
fault 100.000s cut-link link 20.000s 1
fault 100.000s fence-net-cut n2 90.000s 1
fault 112.000s freeze n1 40.000s 1
----
n1 is asked: move r1 n2
n1 answers: done
n1 r1 is down
n2 r1 is up
-- fence-fail d1
-- cut-link link
-- fence-net-cut n2
n2 wants to fence n1: peer is no longer part of the cluster
n1 wants to fence n2: peer is no longer part of the cluster
n1 waits: the other node is the preferred survivor: waiting 5s
n2 could not fence n1: the device answers neither the power-off nor a status query
n1 could not fence n2: no login with pw0mark
n2 could not fence n1: the device answers neither the power-off nor a status query
n1 could not fence n2: no login with pw0mark
n1 waits: waiting for this node's next fencing slot
n2 could not fence n1: the device answers neither the power-off nor a status query
-- freeze n1
n1 freezes
n2 could not fence n1: the device answers neither the power-off nor a status query
n1 wakes
n1 does not fence n2: the cause is gone
n1 wants to fence n2: peer is no longer part of the cluster
n1 waits: this node missed its fencing slot, so the other node goes first: waiting 10300ms
n2 does not fence n1: the cause is gone
n1 does not fence n2: the cause is gone
n1 has joined

in the end r1 runs on n2
nodes fenced: 0
