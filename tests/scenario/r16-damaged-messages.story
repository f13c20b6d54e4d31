# R16, S15, S16: corosync delivers messages that are not those that were sent, also while the nodes join. None is believed;
# who misses one joins again. The service is lost for moments only, and nobody is fenced.
seed 24
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s damage-messages link 15.000s 1
fault 101.000s command n1 0.000s 0 update r1 1
----
n1 is asked: move r1 n1
n1 answers: done
-- damage-messages link
n1 is asked: update r1 1
n1 answers: done
n1 r1 is down
n1 r1 is up
n2 duetd ends: stop given up: the shared state differs from the coordinator's: joining again
n1 duetd ends: stop given up: a join message was corrupt: joining again
n2 has joined
n1 has joined

in the end r1 runs on n1
nodes fenced: 0
