# S11, S1: under maintenance somebody stops the service and starts it on the other node, by hand. When maintenance ends duetd
# finds it there, and leaves it there; it is never up on both nodes.
seed 21
small
option rings 0
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s by-hand n2 10.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
n2 is asked: property maintenance-mode true
n2 answers: done
n1 r1 is down
n2 r1 is up
n2 is asked: property maintenance-mode
n2 answers: done

in the end r1 runs on n2
nodes fenced: 0
