# R15, S6: corosync of the node that serves dies. The other one cannot know more than that, and fences it.
seed 21
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s kill-corosync n1 20.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- kill-corosync n1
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
