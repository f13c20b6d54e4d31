# R17, S3b: changes on both sides of a cut. While nobody knows who is alone none is acknowledged, then those of one side.
seed 27
small
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s cut-link link 40.000s 1
fault 101.000s command n1 0.000s 0 update r1 1
fault 101.000s command n2 0.000s 0 update r1 2
fault 104.000s command n1 0.000s 0 update r1 3
fault 104.000s command n2 0.000s 0 update r1 4
fault 120.000s command n1 0.000s 0 update r1 5
fault 120.000s command n2 0.000s 0 update r1 6
----
n1 is asked: move r1 n1
n1 answers: done
-- cut-link link
n1 is asked: update r1 1
n2 is asked: update r1 2
n1 answers: unknown, result unknown: the change was sent, but not confirmed
n1 wants to fence n2: peer is no longer part of the cluster
n2 answers: unknown, result unknown: the change was sent, but not confirmed
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n2 is switched off by the other node
n1 has fenced n2
n1 is asked: update r1 3
n1 answers: done
n1 r1 is down
n1 r1 is up
n2 boots
n2 has joined
n1 is asked: update r1 5
n2 is asked: update r1 6
n2 answers: failed, n1 is unreachable and not confirmed to be off
n1 answers: done
n1 r1 is down
n1 r1 is up

in the end r1 runs on n1
nodes fenced: 1
