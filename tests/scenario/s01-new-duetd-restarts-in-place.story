# S1, L12: the passive node is lost and cannot be fenced. A new duetd of the active node still restarts its service.
seed 41
small
option safety_s 180
fault 90.000s command n1 0.000s 0 move r1 n1
fault 99.000s fence-host-down d1 40.000s 1
fault 100.000s power-loss n2 70.000s 1
fault 110.000s kill-duetd n1 0.200s 1
fault 115.000s resource-dies n1 0.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-host-down d1
-- power-loss n2
n2 goes down: power loss
n1 wants to fence n2: peer is no longer part of the cluster
n1 could not fence n2: the device answers neither the power-off nor a status query
-- kill-duetd n1
n1 duetd ends: killed
n1 wants to fence n2: peer is no longer part of the cluster
n1 has joined
n1 waits: this node missed its fencing slot, so the other node goes first: waiting 12s
-- resource-dies n1
n1 r1 is down
n1 r1 is up
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 boots
n1 does not fence n2: the cause is gone
n2 has joined

in the end r1 runs on n1
nodes fenced: 0
