# S21: a member that is disabled while its group is moved does not draw the group there once more when it is enabled.
seed 24
small
option rings 0
option resources 2
option group 1
option safety_s 120
fault 90.000s command n1 0.000s 0 move g n1
fault 100.000s command n1 0.000s 0 disable r2
fault 105.000s command n1 0.000s 0 move g n2
fault 110.000s command n1 0.000s 0 standby n2
fault 115.000s command n1 0.000s 0 unstandby n2
fault 130.000s command n1 0.000s 0 enable r2
----
n1 is asked: move g n1
n1 answers: done
n1 is asked: disable r2
n1 answers: done
n1 r2 is down
n1 is asked: move g n2
n1 answers: done
n1 r1 is down
n2 r1 is up
n1 is asked: standby n2
n1 answers: done
n2 r1 is down
n1 r1 is up
n1 is asked: unstandby n2
n1 answers: done
n1 is asked: enable r2
n1 answers: done
n1 r2 is up

in the end r1 runs on n1
in the end r2 runs on n1
nodes fenced: 0
