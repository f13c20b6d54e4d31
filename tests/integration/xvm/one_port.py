# SPDX-License-Identifier: Apache-2.0
"""Our agent behind a firewall that admits only one TCP port. The checks hold with either host daemon."""
import signal
import subprocess
import sys
import time

from xvm_lab import PATIENCE

STATUS = ("-o", "status", "-H", "vm1")
STRANGER = "import socket, time; s = socket.create_server(('', 1229)); print(flush=True); time.sleep({})"


def admit_only(lab, port):
    rule = f"iifname br0 tcp dport != {port} drop;"
    subprocess.run(lab.inside(0, ["nft", "flush ruleset; table inet t { chain c { "
                                  f"type filter hook input priority 0; {rule} }}; }}"]), check=True)


def succeeds(*agents):
    for agent in agents:
        _, err = agent.communicate(timeout=PATIENCE)
        assert agent.returncode == 0, err


def occupy(lab, seconds):
    stranger = subprocess.Popen(lab.inside(0, [sys.executable, "-c", STRANGER.format(seconds)]), stdout=subprocess.PIPE)
    lab.daemons.append(stranger)
    stranger.stdout.readline()
    return stranger


def firewall(lab, agent):
    """The agent works alone, in parallel, beside a stuck agent, after its port was busy, and with another ipport."""
    daemon = lab.daemon()
    stranger = occupy(lab, 600)
    succeeds(lab.start(agent, *STATUS))  # without a firewall, any free port works
    lab.stop(stranger)
    admit_only(lab, 1229)
    for action in ("off", "on", "reboot", "monitor", "list"):
        succeeds(lab.start(agent, "-o", action, "-H", "vm1"))
    crowd = [(lab.start(agent, "-t", "60", "-o", "status", "-H", name), code)
             for name, code in (("vm1", 0), ("vm3", 2)) * 10]
    for process, code in crowd:
        _, err = process.communicate(timeout=PATIENCE)
        assert process.returncode == code, f"exit {process.returncode} instead of {code}: {err}"
    stuck = lab.start(agent, "-a", "225.0.0.99", "-t", "600", *STATUS)
    lab.daemons.append(stuck)
    for _ in range(5):
        time.sleep(0.2)
        beside = lab.run(agent, *STATUS)
        assert beside.code == 0, beside
        beside.figure("status beside a stuck agent, behind a firewall", 2)
    lab.stop(stuck)
    occupy(lab, 3)
    succeeds(lab.start(agent, *STATUS))
    daemon.terminate()
    daemon.wait(timeout=PATIENCE)
    lab.daemon('port = "4321";')
    admit_only(lab, 4321)
    succeeds(lab.start(agent, "-p", "4321", *STATUS))


def stale_request(lab, pairs):
    """A stalled host resumes, and finds the request of an agent that has timed out and a later agent on its port."""
    daemon = lab.daemon()
    admit_only(lab, 1229)
    for earlier, later in pairs:
        daemon.send_signal(signal.SIGSTOP)
        assert lab.run(earlier, "-t", "1", "-r", "5", "-o", "off", "-H", "vm1").code == 1
        asking = lab.start(later, "-o", "status", "-H", "vm3")
        time.sleep(0.5)
        daemon.send_signal(signal.SIGCONT)
        _, err = asking.communicate(timeout=PATIENCE)
        assert asking.returncode == 2, f"{later} did not get its own answer: {asking.returncode} {err}"
        assert lab.run(later, *STATUS).code == 0, f"the request of {earlier} was carried out"


def stale_after_a_gap(lab, agent, stale, later):
    """The host has two stale requests queued, and between them one whose callback is dropped, which takes it 5 s."""
    daemon = lab.daemon()
    daemon.send_signal(signal.SIGSTOP)
    for action, port in ((stale, "1229"), ("status", "1300"), (stale, "1229")):
        assert lab.run(agent, "-t", "1", "-l", port, "-o", action, "-H", "vm1").code == 1
    asking = lab.start(agent, "-o", later, "-H", "vm2")
    time.sleep(0.5)
    daemon.send_signal(signal.SIGCONT)
    succeeds(asking)
    time.sleep(0.5)  # so that the requests that are still queued find no agent
    assert lab.run(agent, *STATUS).code == 0, "the stale request was carried out"
    assert lab.run(agent, "-o", "status", "-H", "vm2").code == (2 if later == "off" else 0), "a stale answer counted"
