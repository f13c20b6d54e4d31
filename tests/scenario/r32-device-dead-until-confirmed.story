# R32, L14: a node is lost, and its device is dead with it. Nothing is taken over before an administrator says that the
# node is off.
seed 21
small
option safety_s 180
fault 90.000s command n1 0.000s 0 move r1 n1
fault 99.000s fence-host-down d1 100.000s 1
fault 100.000s power-loss n1 100.000s 1
fault 130.000s command n2 0.000s 0 confirm n1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-host-down d1
-- power-loss n1
n1 goes down: power loss
n1 r1 is down
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n2 could not fence n1: the device answers neither the power-off nor a status query
n2 could not fence n1: no login with pw0mark
n2 is asked: confirm n1
n2 does not fence n1: an administrator has confirmed that it is off
n2 answers: done
n2 r1 is up
n1 boots
n1 has joined

in the end r1 runs on n2
nodes fenced: 0
