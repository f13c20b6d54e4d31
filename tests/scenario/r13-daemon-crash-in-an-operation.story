# R13, S10: duetd is killed while an agent starts the service. The next one waits for the agent and adopts what it made.
seed 8
small
option agent_ms 2000
fault 90.000s command n1 0.000s 0 move r1 n1
fault 100.000s command n1 0.000s 0 move r1 n2
fault 103.500s kill-duetd n2 0.300s 1
----
n1 is asked: move r1 n1
n1 answers: done
n1 is asked: move r1 n2
n1 answers: done
n1 r1 is down
-- kill-duetd n2
n2 duetd ends: killed
n2 has joined
n2 r1 is up

in the end r1 runs on n2
nodes fenced: 0
