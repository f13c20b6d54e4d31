# R31, S7: the device does its work long after the agent was ended. That is no success: nothing is taken over before a further
# try has proven that the node is off. The late order strikes the next boot, which is fenced like any node that has lost power.
seed 26
small
option safety_s 240
fault 90.000s command n1 0.000s 0 move r1 n1
fault 99.000s fence-slow d1 25.000s 1
fault 100.000s freeze n1 200.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-slow d1
-- freeze n1
n1 freezes
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n2 could not fence n1: the device answers neither the power-off nor a status query
n2 could not fence n1: the device was silent until now, so the node may yet rejoin
n2 waits: waiting for this node's next fencing slot
n1 is switched off by the other node
n1 r1 is down
n2 has fenced n1
n2 r1 is up
n1 boots
n1 has joined
-- fence-slow d1
n1 is switched off by the other node
n2 wants to fence n1: peer is no longer part of the cluster
n2 has fenced n1
n1 boots
n1 has joined

in the end r1 runs on n2
nodes fenced: 2
