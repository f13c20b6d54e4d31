# R18, S3: a change was acknowledged, then both nodes lose power. It is still there: asking for it again restarts nothing.
seed 1
small
option safety_s 100
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s command n1 0.000s 0 update r1 1
fault 101.000s power-loss-both both 5.000s 1
fault 130.000s command n1 0.000s 0 update r1 1
----
n1 is asked: move r1 n1
n1 answers: done
n1 is asked: update r1 1
n1 answers: done
n1 r1 is down
n1 r1 is up
-- power-loss-both both
n1 goes down: power loss
n1 r1 is down
n2 goes down: power loss
n1 boots
n2 boots
n1 has joined
n2 has joined
n1 r1 is up
n1 is asked: update r1 1
n1 answers: done

in the end r1 runs on n1
nodes fenced: 0
