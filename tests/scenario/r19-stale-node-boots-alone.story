# R19, S3e: a node that has missed changes boots alone. It starts nothing before it has met the other one.
seed 6
small
option safety_s 300
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s shutdown n2 30.000s 1
fault 115.000s command n1 0.000s 0 update r1 7
fault 120.000s power-loss n1 200.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- shutdown n2
n2 duetd ends: stopped
n2 goes down: shutdown
n1 is asked: update r1 7
n1 answers: done
n1 r1 is down
n1 r1 is up
-- power-loss n1
n1 goes down: power loss
n1 r1 is down
n2 boots
n2 has joined
n1 boots
n2 has joined
n1 has joined
n2 r1 is up

in the end r1 runs on n2
nodes fenced: 0
