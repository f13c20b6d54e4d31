# SPDX-License-Identifier: Apache-2.0
"""duet-scripts(7): trackers and notify scripts."""

from harness.runner import expect
from lab.settings import BACKENDS

FRONT = "10.77.0.101"
LIST = "/etc/duet/readiness.conf"
SCRIPT = "/usr/local/bin/tracked"
# Each call is a line: its arguments, its user, and how many of the address the node has.
TELL = f"#!/bin/sh\necho $* $(id -un) $(ip -o address show to {FRONT} | wc -l) >>/run/told/$1\n"


def _wait_held(c, name):
    """`name` is None if no node is to have the address."""
    def holders():
        return [one for one, node in c.nodes.items() if node.is_on() and c.sh(one, f"ip -o address show to {FRONT}")]
    c.wait(lambda: holders() == ([name] if name else []), 40, f"the address is on {name}", 0.2)


def _wait_said(c, words, command="status", name="server1"):
    c.wait(lambda: words in " ".join(c.duet(name, command, check=False).stdout.split()), 40,
           f"{command} says '{words}'", 0.3)


def _calls(c, name, log="any"):
    return [line.split(" ", 1)[1] for line in c.sh(name, f"cat /run/told/{log}", check=False).splitlines()]


def _wait_states(c, name, states):
    c.wait(lambda: [call.split()[2] for call in _calls(c, name)] == states.split(), 40,
           f"{name} was called with {states}", 0.2)


def _begin(c, permitted="", nic="eth0"):
    """The address prefers server1 by one point. Root permits `any` and the given lines."""
    c.ready("server1")
    c.pair()
    for node in c.nodes.values():
        node.write("/usr/local/bin/tell", TELL, 0o755)
        node.write("/etc/tmpfiles.d/told.conf", "d /run/told 0777\n")
        node.write(LIST, f"notify any user=nobody /usr/local/bin/tell any\n{permitted}\n")
        node.sh("rm -rf /run/told /run/broken; mkdir -m 777 /run/told")
    c.duet("server1", f"resource create front ocf:duet:IPaddr2 ip={FRONT} cidr_netmask=32 nic={nic} "
                      "meta resource-stickiness=0")
    c.duet("server1", "constraint location front prefers server1=101 server4=100 --wait=30")
    _wait_held(c, "server1")


def _add_link(c):
    for name in c.nodes:
        c.sh(name, "ip link delete back0; ip link add back0 type veth peer name back1 && ip link set back0 up && "
                   "ip link set back1 up")


def _restart_daemons(c, name):
    for command in ("kill -s KILL --kill-whom=main duet-execd", "reload duetd", "restart duet-execd"):
        c.sh(name, f"systemctl {command}")
        c.wait(lambda: c.sh(name, "pgrep -fc 'duet-service-check --interface'", check=False) != "0", 30,
               "the trackers run again", 0.2)
        c.wait_online()


def test_tracked_script(c):
    """One that is not permitted only warns. It runs on both nodes as its user, a weight moves the address, and without
    a weight it bars both nodes."""
    _begin(c)
    added = c.duet("server1", "resource track front alive interval=300ms fall=2 rise=2 weight=-20")
    expect("has no line 'track alive PROGRAM'" in added.stderr, added.stdout + added.stderr)
    _wait_said(c, "server4 is not ready for front: /etc/duet/readiness.conf has no line 'track alive", "why server4")
    _wait_held(c, "server1")
    for node in c.nodes.values():
        node.write(SCRIPT, '#!/bin/sh\n[ "$1 $(id -un)" = "a b nobody" ] || exit 3\n[ ! -e /run/broken ] || '
                           ". /run/broken\n", 0o755)
        node.sh(f"echo 'track alive user=nobody {SCRIPT} \"a b\"' >>{LIST}")
    c.wait_settled()
    for fault, words in (("exit 4", "exited with code 4"), ("sleep 77", "did not end within 300ms")):
        c.server1.write("/run/broken", fault + "\n", 0o644)
        _wait_held(c, "server4")
        _wait_said(c, f"the tracker alive of front fails on server1: the script {words}")
        _wait_said(c, "the tracker alive", "why front")
        c.sh("server1", "rm /run/broken")
        _wait_held(c, "server1")
    c.duet("server1", "resource track front alive interval=300ms")
    for name, holder in (("server1", "server4"), ("server4", None)):
        c.nodes[name].write("/run/broken", "exit 1\n", 0o644)
        _wait_held(c, holder)
    c.duet("server1", "resource untrack front alive")
    _wait_held(c, "server1")
    c.wait_settled()
    expect("tracker:" not in c.duet("server1", "status --full").stdout, "the verdicts are left")
    expect(SCRIPT not in c.sh("server1", "ps -e -o args="), "the tracker still runs")
    expect(not c.failed_actions(), c.text_status("server1"))


def test_process_url_and_interface(c):
    """Each moves the address and lets it return. A mistyped one is refused, and the export has the same lines."""
    _begin(c)
    _add_link(c)
    start = "systemd-run --collect --unit=tracked /run/a-long-name-of-a-process 999"
    for name in c.nodes:
        c.sh(name, f"ln -sf /bin/sleep /run/a-long-name-of-a-process; {start}")
    refused = c.duet("server1", "resource track front typo process=hapoxy", check=False)
    expect(refused.returncode == 107 and "would stop" in refused.stderr, refused.stdout + refused.stderr)
    server = BACKENDS["web2"]
    for line, fault, repair in (
            ("process interval=2s process=a-long-name-of-a-process weight=2", "systemctl stop tracked", start),
            ("link interface=back0 interval=1h", "ip link set back1 down", "ip link set back1 up"),
            (f"page timeout=2s url=http://{server}/ weight=-5", f"ip route add unreachable {server}",
             f"ip route del unreachable {server}")):
        c.duet("server1", f"resource track front {line}")
        c.sh("server1", fault)
        _wait_held(c, "server4")
        c.sh("server1", repair)
        _wait_held(c, "server1")
        expect(f"duet resource track front {line}\n" in c.duet("server1", "export cmd").stdout, line)
    c.duet("server1", f"resource track front marked url=http://{server}/?t=s3cretMark text=s3cretText weight=1")
    c.sh("server1", "rm -rf /root/report; mkdir /root/report; cd /root/report; duet report && tar xf *.tar*")
    leaks = c.sh("server1", "grep -rl s3cret /root/report; setpriv --reuid=nobody --regid=duet-read --clear-groups "
                            "sh -c 'duet status --full; duet events' | grep s3cret", check=False)
    expect(not leaks, leaks)
    c.sh("server1", "duet export cmd >/root/all.sh && duet diff -f /root/all.sh")
    c.duet("server1", "resource delete front")
    for name in c.nodes:
        c.sh(name, "systemctl stop tracked")


def test_notify_states(c):
    """keepalived's arguments and user, and each of the four states. Restarts of the daemons repeat no call."""
    _add_link(c)
    _begin(c, "\n".join(f"notify {state} /usr/local/bin/tell own {state}" for state in ("up", "down", "ill", "end")),
           "back0")
    c.duet("server1", "resource track front proxy process=systemd weight=2")
    c.duet("server1", "resource notify front master=up backup=down fault=ill stop=end any=any instance=VI_1")
    _wait_states(c, "server1", "MASTER")
    _wait_states(c, "server4", "BACKUP")
    for name in c.nodes:
        _restart_daemons(c, name)
    c.sh("server1", "ip link set back1 down")
    _wait_states(c, "server1", "MASTER FAULT")
    _wait_states(c, "server4", "BACKUP MASTER")
    _restart_daemons(c, "server1")
    c.duet("server1", "resource meta front resource-stickiness=5")
    c.sh("server1", "ip link set back1 up")
    _wait_states(c, "server1", "MASTER FAULT BACKUP")
    c.duet("server1", "resource cleanup front")
    c.wait_settled()
    c.duet("server4", "cluster stop")
    _wait_states(c, "server4", "BACKUP MASTER STOP")
    c.duet("server4", "cluster start --wait=60")
    _wait_states(c, "server4", "BACKUP MASTER STOP BACKUP")
    expect(_calls(c, "server1") == [f"INSTANCE VI_1 {state} 103 nobody {held}" for state, held in (
        ("MASTER", 1), ("FAULT", 0), ("BACKUP", 0), ("MASTER", 1))], _calls(c, "server1"))
    expect(_calls(c, "server4", "own") == ["down root 0", "up root 1", "end root 0", "down root 0"],
           _calls(c, "server4", "own"))


def test_slow_script_runs_to_its_end(c):
    """A script of 13 s holds up no move and outlasts restarts of the daemons. Its failure is shown, also to readers."""
    _begin(c, "notify slow /bin/sh -c 'echo begun >>/run/told/slow; sleep 13; echo ended >>/run/told/slow; exit 5'")
    c.duet("server1", "resource group add public front")
    c.duet("server1", "resource notify public master=slow any=any")
    _wait_states(c, "server1", "MASTER")
    c.duet("server1", "resource ban public server1 --wait=30")
    _wait_states(c, "server1", "MASTER BACKUP")
    expect(c.sh("server1", "cat /run/told/slow") == "begun", "the move has waited for the script")
    _restart_daemons(c, "server1")
    failure = "public on server1: the notify script slow for MASTER failed: the script exited with code 5"
    _wait_said(c, failure)
    expect(c.sh("server1", "cat /run/told/slow") == "begun\nended", c.sh("server1", "cat /run/told/slow"))
    expect(_calls(c, "server1")[0] == "GROUP public MASTER 0 nobody 1", _calls(c, "server1"))
    read = c.sh("server1", "setpriv --reuid=nobody --regid=duet-read --clear-groups duet status", check=False)
    expect(failure in " ".join(read.split()), read)
    _wait_said(c, "public on server4: the notify script slow")
    c.duet("server1", "resource clear public --wait=30")
    _wait_held(c, "server1")
    c.wait(lambda: "notify script" not in c.text_status("server1"), 10, "a new state ends the warning", 0.2)
    _wait_said(c, failure)
    c.duet("server1", "resource cleanup public")
    c.wait_settled()


def test_scripts_are_kept_from_running(c):
    """With run-notify-scripts=false a node only notes its state. After a boot it gets BACKUP, and nothing else."""
    _begin(c)
    c.duet("server1", "property set run-notify-scripts=false")
    c.duet("server1", "resource notify front any=any")
    for name, state in (("server1", "MASTER"), ("server4", "BACKUP")):
        c.wait(lambda n=name, s=state: c.sh(n, "readlink /run/duet/notify/front", check=False) == s, 20, "noted", 0.2)
    c.duet("server1", "property set run-notify-scripts=true")
    c.duet("server1", "resource ban front server1 --wait=30")
    _wait_states(c, "server1", "BACKUP")
    _wait_states(c, "server4", "MASTER")
    c.duet("server1", "resource clear front")
    _wait_states(c, "server1", "BACKUP MASTER")
    c.server1.crash()
    _wait_held(c, "server4")
    c.wait_online(120)
    _wait_states(c, "server1", "BACKUP MASTER")
    _wait_states(c, "server4", "MASTER BACKUP MASTER BACKUP")
    c.duet("server1", "property unset run-notify-scripts")


def test_without_peer_quorum_or_device(c):
    """Trackers and notify scripts of a stateless service work beside a lost node, and on one that boots alone."""
    _begin(c, "track alive /usr/bin/test ! -e /root/broken")
    for words in ("resource delete hagroup --yes", "resource meta front requires=nothing",
                  "stonith delete vmfence --yes", "resource track front alive", "resource notify front any=any"):
        c.duet("server1", words)
    _wait_states(c, "server4", "BACKUP")
    c.server1.crash()
    _wait_states(c, "server4", "BACKUP MASTER")
    c.sh("server4", "touch /root/broken; sync -f /root")
    _wait_states(c, "server4", "BACKUP MASTER FAULT")
    c.server4.crash()
    c.server4.start()
    c.server4.wait_booted()
    _wait_states(c, "server4", "FAULT")
    _wait_said(c, "the tracker alive of front fails on server4", name="server4")
    c.sh("server4", "rm /root/broken")
    _wait_states(c, "server4", "FAULT BACKUP MASTER")
    _wait_held(c, "server4")
