# S21: a change on trial that nobody confirms is taken back on both nodes; a confirmed one stays.
seed 21
small
option rings 0
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s command n1 0.000s 0 trial r1 1 10
fault 120.000s command n2 0.000s 0 trial r1 2 10
fault 125.000s command n1 0.000s 0 keep
----
n1 is asked: move r1 n1
n1 answers: done
n1 is asked: trial r1 1 10
n1 answers: done
n1 r1 is down
n1 r1 is up
n1 r1 is down
n1 r1 is up
n2 is asked: trial r1 2 10
n2 answers: done
n1 r1 is down
n1 r1 is up
n1 is asked: confirm
n1 answers: done

in the end r1 runs on n1
nodes fenced: 0
