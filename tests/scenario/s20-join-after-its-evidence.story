# S20, F45: a join that waited for a slow disk does not take away the evidence that came after it. duetd is restarted: the
# other node is still known to be down, and changes are possible.
seed 3
small
option rings 0
option safety_s 300
fault 90.000s command n1 0.000s 0 property stonith-action off
fault 100.000s power-loss n2 5.000s 1
fault 100.500s fence-host-down d1 9.000s 1
fault 108.400s disk-slow n1 6.000s 1
fault 109.300s power-loss n2 200.000s 1
fault 130.000s kill-duetd n1 0.300s 1
fault 140.000s command n1 0.000s 0 update r1 7
----
n1 is asked: property stonith-action off
n1 answers: done
-- power-loss n2
n2 goes down: power loss
-- fence-host-down d1
n1 wants to fence n2: peer is no longer part of the cluster
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 boots
n1 could not fence n2: the device answers neither the power-off nor a status query
n1 does not fence n2: the cause is gone
-- disk-slow n1
-- power-loss n2
n2 goes down: power loss
n1 wants to fence n2: peer is no longer part of the cluster
n1 has fenced n2
-- kill-duetd n1
n1 duetd ends: killed
n1 has joined
n1 is asked: update r1 7
n1 answers: done
n1 r1 is down
n1 r1 is up
n2 boots
n2 has joined

in the end r1 runs on n1
nodes fenced: 0
