# S4, F45: the disk refuses for a moment the record of a clean leave. It is written again: nobody is fenced.
seed 7
small
option rings 0
option safety_s 300
fault 99.500s disk-broken n1 3.000s 1
fault 100.000s stop-duetd n2 60.000s 1
----
-- disk-broken n1
-- stop-duetd n2
n2 duetd ends: stopped
n2 has joined

in the end r1 runs on n1
nodes fenced: 0
