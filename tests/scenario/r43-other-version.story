# R43, S17: duetd of a node is replaced by one of another major version. Each is alone then: neither fences the other, starts
# what may run there, or takes a change. With the former version they are a pair again.
seed 21
small
option safety_s 120
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s next-version n2 60.000s 1
fault 140.000s command n1 0.000s 0 update r1 1
fault 140.000s command n2 0.000s 0 update r1 2
fault 170.000s command n2 0.000s 0 update r1 3
----
n1 is asked: move r1 n1
n1 answers: done
-- next-version n2
n2 duetd ends: killed
n2 has joined
n1 is asked: update r1 1
n2 is asked: update r1 2
n1 answers: failed, n2 is unreachable and not confirmed to be off
n2 answers: failed, n1 is unreachable and not confirmed to be off
n2 duetd ends: killed
n2 has joined
n2 is asked: update r1 3
n2 answers: done
n1 r1 is down
n1 r1 is up

in the end r1 runs on n1
nodes fenced: 0
