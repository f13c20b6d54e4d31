# S17: a setting of the next release is refused while the older node is a member. Made while that node is away, the
# setting bars its join. Nobody is fenced, and after the upgrade the node joins.
seed 21
small
option safety_s 300
option minor_n1 6
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s newer-feature n1 0.000s 1
fault 110.000s stop-duetd n2 20.000s 1
fault 120.000s newer-feature n1 0.000s 2
fault 320.000s upgrade n2 0.000s 1
----
