# S17: a fenced node boots with a release below the floor. It is not fenced again, and the survivor keeps serving.
# After the upgrade the nodes are a pair again.
seed 21
small
option safety_s 300
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s power-loss n1 20.000s 1
fault 101.000s below-floor n1 220.000s 1
----
