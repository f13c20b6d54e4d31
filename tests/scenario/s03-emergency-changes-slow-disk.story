# S3b, F45: one emergency change has become a commit, another one is given before the slow disk has forgotten the first. It
# outlives a restart of duetd. If the story changes, aim anew: n2's duetd dies right after "commit 3" of --explain.
seed 15
small
option rings 0
option safety_s 160
option resources 2
fault 100.000s fence-host-down d1 60.000s 1
fault 100.000s power-loss n2 5.000s 1
fault 104.000s command n1 0.000s 0 disable r1
fault 108.600s disk-slow n1 18.000s 1
fault 121.780s kill-duetd n2 20.000s 1
fault 121.880s command n1 0.000s 0 disable r2
fault 135.000s kill-duetd n1 0.300s 1
----
-- fence-host-down d1
-- power-loss n2
n2 goes down: power loss
n2 r2 is down
n1 wants to fence n2: peer is no longer part of the cluster
n1 is asked: disable r1
n1 answers: done, here only
n1 r1 is down
n1 could not fence n2: the device answers neither the power-off nor a status query
n2 boots
n1 could not fence n2: the device answers neither the power-off nor a status query
-- disk-slow n1
n2 has joined
n1 does not fence n2: the cause is gone
n1 r2 is up
n2 has joined
-- kill-duetd n2
n2 duetd ends: killed
n1 is asked: disable r2
n1 answers: done, here only
n1 r2 is down
-- kill-duetd n1
n1 duetd ends: killed
n1 has joined
n2 has joined

in the end r1 runs on no node
in the end r2 runs on no node
nodes fenced: 0
