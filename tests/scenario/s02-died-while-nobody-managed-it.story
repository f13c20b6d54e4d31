# S2, L11: a service dies while nobody managed it, and is managed again when its node is in standby. The other node
# starts it: a probe proves that it is down, which the monitor had only seen. The shutdown of its node is clean.
seed 21
small
option rings 0
option monitor_s 5
option safety_s 120
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s command n1 0.000s 0 unmanage r1
fault 105.000s resource-dies n1 0.001s 1
fault 115.000s command n1 0.000s 0 standby n1
fault 116.000s command n1 0.000s 0 manage r1
fault 125.000s shutdown n1 10.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
n1 is asked: unmanage r1
n1 answers: done
-- resource-dies n1
n1 r1 is down
n1 is asked: standby n1
n1 answers: done
n1 is asked: manage r1
n1 answers: done
n2 r1 is up
-- shutdown n1
n1 duetd ends: stopped
n1 goes down: shutdown
n1 boots
n1 has joined

in the end r1 runs on n2
nodes fenced: 0
