# S3b, F44: a resource is disabled in an emergency. The disk of the other node is full when it comes back: the change stays
# here until both can store it.
seed 2
small
option rings 0
option safety_s 160
fault 100.000s fence-host-down d1 20.000s 1
fault 100.000s power-loss n2 5.000s 1
fault 104.000s command n1 0.000s 0 disable r1
fault 108.000s disk-full n2 10.000s 1
----
-- fence-host-down d1
-- power-loss n2
n2 goes down: power loss
n1 wants to fence n2: peer is no longer part of the cluster
n1 is asked: disable r1
n1 answers: done, here only
n1 r1 is down
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 boots
n1 could not fence n2: the device answers neither the power-off nor a status query
-- disk-full n2
n2 has joined
n1 does not fence n2: the cause is gone
n2 has joined

in the end r1 runs on no node
nodes fenced: 0
