# S5: the active node freezes, and the other one's duetd is away during its fencing slot. The next duetd inherits the
# loss: it takes a later slot, counted from that loss, and does not wait for startup-fence-wait.
seed 23
small
option safety_s 180
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s freeze n1 70.000s 1
fault 107.000s kill-duetd n2 6.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- freeze n1
n1 freezes
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
-- kill-duetd n2
n2 duetd ends: killed
n2 wants to fence n1: peer is no longer part of the cluster
n2 has joined
n2 waits: this node missed its fencing slot, so the other node goes first: waiting 14200ms
n1 is switched off by the other node
n1 r1 is down
n2 has fenced n1
n2 r1 is up
n1 boots
n1 has joined

in the end r1 runs on n2
nodes fenced: 1
