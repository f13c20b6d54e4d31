# S17: a setting of the next release is refused beside the older node. A duetd that has started alone accepts the
# setting, which then bars that node's join. Nobody is fenced, and after the upgrade the node joins.
seed 21
small
option safety_s 300
option minor_n1 8
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s newer-feature n1 0.000s 1
fault 110.000s stop-duetd n2 20.000s 1
fault 115.000s kill-duetd n1 0.200s 1
fault 120.000s newer-feature n1 0.000s 2
fault 320.000s upgrade n2 0.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
n1 is asked: newer feature
n1 answers: failed, the other node cannot handle batch-limit
-- stop-duetd n2
n2 duetd ends: stopped
-- kill-duetd n1
n1 duetd ends: killed
n1 has joined
n1 is asked: newer feature
n1 answers: done
n2 has joined
-- upgrade n2
n2 duetd ends: killed
n2 has joined

in the end r1 runs on n1
nodes fenced: 0
