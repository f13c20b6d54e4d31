# S3e, S4: the answer of the stopped peer always comes too late, so it is fenced as if there were none.
seed 21
small
option safety_s 220
option admind_ms 6000
fault 90.000s stop-duetd n2 170.000s 1
fault 100.000s reboot n1 1.000s 1
----
-- stop-duetd n2
n2 duetd ends: stopped
-- reboot n1
n1 goes down: reboot
n1 r1 is down
n1 boots
n1 has joined
n1 wants to fence n2: peer has not been seen by the cluster
n1 waits: the other node may be the preferred survivor: waiting 10s
n2 is switched off by the other node
n1 has fenced n2
n1 r1 is up
n2 boots
n2 has joined

in the end r1 runs on n1
nodes fenced: 1
