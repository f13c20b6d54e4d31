# S3d: the configurations have forked, so neither node may start anything. When the link is cut n1, which serves nothing, does
# not switch off n2, which serves. (n2 cannot reach the fence host: n1 would win.)
seed 15
small
option rings 0
option safety_s 260
fault 90.000s command n1 0.000s 0 property stonith-action off
fault 100.000s power-loss n2 40.000s 1
fault 115.000s command n1 0.000s 0 update r1 1
fault 120.000s power-loss n1 40.000s 1
fault 150.000s command n2 0.000s 0 confirm n1
fault 152.000s command n2 0.000s 0 update r1 2
fault 162.900s power-loss n1 40.000s 1
fault 214.000s fence-net-cut n2 60.000s 1
fault 215.000s cut-link link 40.000s 1
----
n1 is asked: property stonith-action off
n1 answers: done
-- power-loss n2
n2 goes down: power loss
n1 wants to fence n2: peer is no longer part of the cluster
n1 has fenced n2
n1 is asked: update r1 1
n1 answers: done
n1 r1 is down
n1 r1 is up
-- power-loss n1
n1 goes down: power loss
n1 r1 is down
n2 boots
n2 has joined
n2 is asked: confirm n1
n2 answers: done
n2 is asked: update r1 2
n2 answers: done
n1 boots
n1 has joined
-- power-loss n1
n1 goes down: power loss
n1 boots
n2 r1 is up
-- fence-net-cut n2
-- cut-link link

in the end r1 runs on n2
nodes fenced: 0
