# R30, S6: the device says "off" and switches nothing off. Both nodes serve until they hear of each other again; then the
# one that was called off reboots itself.
seed 42
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 95.000s fence-lies d1 30.000s 1
fault 100.000s cut-link link 25.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-lies d1
-- cut-link link
n2 wants to fence n1: peer is no longer part of the cluster
n1 wants to fence n2: peer is no longer part of the cluster
-- lie d1
n2 has fenced n1
n1 has fenced n2
n2 r1 is up
n1 reboots itself: it was declared off, and is alive
n1 goes down: self-fence: n2 recorded this node as fenced, but it is still running
n1 r1 is down
n1 boots
n1 has joined
n2 reboots itself: it was declared off, and is alive
n2 goes down: self-fence: n1 recorded this node as fenced, but it is still running
n2 r1 is down
n2 boots
n1 wants to fence n2: peer is no longer part of the cluster
n1 waits: the other node may be the preferred survivor: waiting 10s
n1 does not fence n2: the cause is gone
n2 has joined
n1 r1 is up

in the end r1 runs on n1
nodes fenced: 0
