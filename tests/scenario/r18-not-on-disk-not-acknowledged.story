# R18, S3: a change that one of the two disks does not take is refused, and one that is not on both when the power fails was
# never acknowledged.
seed 21
small
option safety_s 100
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s disk-full n2 5.000s 1
fault 101.000s command n1 0.000s 0 update r1 1
fault 110.000s disk-slow n2 10.000s 1
fault 111.000s command n1 0.000s 0 update r1 2
fault 111.100s power-loss-both both 5.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- disk-full n2
n1 is asked: update r1 1
n1 answers: failed, the change was not stored, nothing was changed
-- disk-slow n2
n1 is asked: update r1 2
-- power-loss-both both
n1 goes down: power loss
n1 r1 is down
n1 answers: unknown
n2 goes down: power loss
n1 boots
n2 boots
n1 has joined
n2 has joined
n1 r1 is up

in the end r1 runs on n1
nodes fenced: 0
