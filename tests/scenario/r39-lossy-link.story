# R39, S4, S8: the network loses every tenth packet, doubles others and delays them. Nobody is fenced, and what is asked for
# is done once.
seed 22
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s packet-loss link 30.000s 3
fault 100.000s duplicate link 30.000s 1
fault 100.000s slow-net link 30.000s 1
fault 105.000s command n1 0.000s 0 move r1 n2
fault 110.000s command n2 0.000s 0 update r1 1
fault 115.000s command n1 0.000s 0 move r1 n1
----
n1 is asked: move r1 n1
n1 answers: done
-- packet-loss link
-- duplicate link
-- slow-net link
n1 is asked: move r1 n2
n1 answers: done
n1 r1 is down
n2 r1 is up
n2 is asked: update r1 1
n2 answers: done
n2 r1 is down
n2 r1 is up
n1 is asked: move r1 n1
n1 answers: done
n2 r1 is down
n1 r1 is up

in the end r1 runs on n1
nodes fenced: 0
