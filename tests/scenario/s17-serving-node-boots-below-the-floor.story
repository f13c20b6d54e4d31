# S17: both nodes boot, and the one that served is below the floor. Nobody is fenced, even after
# startup-fence-wait, and nothing runs twice. After the upgrade the pair joins and serves.
seed 21
small
option safety_s 300
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s power-loss-both both 5.000s 1
fault 102.000s below-floor n1 220.000s 1
----
