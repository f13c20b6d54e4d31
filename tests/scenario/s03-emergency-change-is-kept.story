# S3b: what an administrator ordered in an emergency becomes a commit when that is possible, also when the other node is lost
# again at the very moment at which it would have.
seed 3
small
option rings 0
option safety_s 200
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s fence-fail d1 20.000s 1
fault 100.000s cut-link link 8.000s 1
fault 100.000s slow-net link 60.000s 1
fault 105.000s command n1 0.000s 0 disable r1
fault 110.000s kill-duetd n2 0.300s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-fail d1
-- cut-link link
-- slow-net link
n1 wants to fence n2: peer is no longer part of the cluster
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n1 could not fence n2: no login with pw0mark
n1 is asked: disable r1
n1 answers: done, here only
n1 waits: waiting for this node's next fencing slot
n1 r1 is down
n2 could not fence n1: no login with pw0mark
n1 does not fence n2: the cause is gone
n2 does not fence n1: the cause is gone
-- kill-duetd n2
n2 duetd ends: killed
n1 has joined
n2 has joined

in the end r1 runs on no node
nodes fenced: 0
