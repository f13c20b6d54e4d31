# R1, S1, S7: the link is cut for minutes, and no fence device answers. Both halves are quorate, and neither takes anything
# over from the other one.
seed 73
small
option safety_s 250
fault 90.000s command n1 0.000s 0 move r1 n1
fault 99.000s fence-host-down d1 190.000s 1
fault 100.000s cut-link link 180.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- fence-host-down d1
-- cut-link link
n1 wants to fence n2: peer is no longer part of the cluster
n2 wants to fence n1: peer is no longer part of the cluster
n2 waits: the other node is the preferred survivor: waiting 5s
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: the device answers neither the power-off nor a status query
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: no login with pw0mark
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: no login with pw0mark
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: no login with pw0mark
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: no login with pw0mark
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: no login with pw0mark
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 could not fence n1: no login with pw0mark
n1 does not fence n2: the cause is gone
n2 does not fence n1: the cause is gone
n1 has joined

in the end r1 runs on n1
nodes fenced: 0
