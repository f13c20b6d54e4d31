# R14, R11: duetd ends again and again and then stays out. Nobody watches over the service then: the other node waits
# for as long as a restart may take, fences this one and takes over.
seed 21
small
option safety_s 250
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s crash-loop n1 190.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- crash-loop n1
n1 duetd ends: killed
n1 has joined
n1 duetd ends: killed
n1 has joined
n1 duetd ends: killed
n1 has joined
n1 duetd ends: killed
n1 has joined
n1 duetd ends: killed
n2 wants to fence n1: its duetd did not come back within 30s
n2 waits: the other node is the preferred survivor: waiting 5s
n1 is switched off by the other node
n1 r1 is down
n2 has fenced n1
n2 r1 is up
n1 boots
n1 has joined

in the end r1 runs on n2
nodes fenced: 1
