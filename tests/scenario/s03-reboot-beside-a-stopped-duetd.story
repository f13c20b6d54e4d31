# S3e, S4: a node boots while the duetd of its peer is stopped. The peer confirms its leave and keeps its power.
seed 21
small
option safety_s 220
option admind_ms 5
fault 90.000s stop-duetd n2 170.000s 1
fault 100.000s reboot n1 1.000s 1
fault 120.000s command n1 0.000s 0 update r1 7
----
-- stop-duetd n2
n2 duetd ends: stopped
-- reboot n1
n1 goes down: reboot
n1 r1 is down
n1 boots
n1 has joined
n1 hears that the other node has stayed out since its leave
n1 r1 is up
n1 is asked: update r1 7
n1 answers: done
n1 r1 is down
n1 r1 is up
n2 has joined

in the end r1 runs on n1
nodes fenced: 0
