# R40, S4: one of two links flaps, and the device says "off" of every machine. Nobody is fenced.
seed 21
small
fault 90.000s command n1 0.000s 0 move r1 n1
option inexact_off 2
option power_check 1
fault 100.000s flap-one-link link 30.000s 1
----
n1 is asked: move r1 n1
n1 answers: done
-- flap-one-link link
n1 has joined

in the end r1 runs on n1
nodes fenced: 0
