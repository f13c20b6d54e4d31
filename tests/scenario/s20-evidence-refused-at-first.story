# S20, L10, F45: the disk refuses the record of a fencing. The survivor serves at once, and changes are possible alone as soon as
# the disk works again.
seed 7
small
option rings 0
option safety_s 300
fault 90.000s command n1 0.000s 0 property stonith-action off
fault 99.000s disk-broken n1 20.000s 1
fault 100.000s power-loss n2 200.000s 1
fault 110.000s command n1 0.000s 0 update r1 7
fault 125.000s command n1 0.000s 0 update r1 8
----
n1 is asked: property stonith-action off
n1 answers: done
-- disk-broken n1
-- power-loss n2
n2 goes down: power loss
n1 wants to fence n2: peer is no longer part of the cluster
n1 has fenced n2
n1 is asked: update r1 7
n1 answers: failed, n2 is fenced, but this node accepts no changes on its own
n1 is asked: update r1 8
n1 answers: done
n1 r1 is down
n1 r1 is up
n2 boots
n2 has joined

in the end r1 runs on n1
nodes fenced: 0
