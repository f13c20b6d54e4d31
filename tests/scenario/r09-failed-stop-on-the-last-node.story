# R9, S2: a stop fails on the only node that is left. The service is blocked there, and the node does not reboot itself; the
# other one fences it when it is back.
seed 21
small
option safety_s 150
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s shutdown n2 60.000s 1
fault 109.000s stop-fail n1 40.000s 3
fault 110.000s command n1 0.000s 0 disable r1
----
n1 is asked: move r1 n1
n1 answers: done
-- shutdown n2
n2 duetd ends: stopped
n2 goes down: shutdown
-- stop-fail n1
n1 is asked: disable r1
n1 answers: done
n1 stop of r1 failed
n2 boots
n2 has joined
n2 wants to fence n1: r1 on n1: stop timed out
n1 is switched off by the other node
n1 r1 is down
n2 has fenced n1
n1 boots
n1 has joined

in the end r1 runs on no node
nodes fenced: 1
