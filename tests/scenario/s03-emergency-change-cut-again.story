# S3b: a resource is disabled in an emergency. The change is just being made a commit when the other node is lost again: it
# stays, and becomes one later.
seed 10
small
option rings 0
option safety_s 160
fault 100.000s fence-host-down d1 60.000s 1
fault 100.000s power-loss n2 5.000s 1
fault 104.000s command n1 0.000s 0 disable r1
fault 108.700s cut-link link 20.000s 1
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
n1 does not fence n2: the cause is gone
n2 has joined
-- cut-link link
n1 wants to fence n2: peer is no longer part of the cluster
n2 wants to fence n1: peer is no longer part of the cluster
n1 waits: the other node may be the preferred survivor: waiting 10s
n2 waits: the other node may be the preferred survivor: waiting 15s
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: the device answers neither the power-off nor a status query
n1 does not fence n2: the cause is gone
n2 does not fence n1: the cause is gone
n2 has joined

in the end r1 runs on no node
nodes fenced: 0
