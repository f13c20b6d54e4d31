# SPDX-License-Identifier: Apache-2.0
"""duet-virtd as a service under a real systemd (in a node: this machine's own is not touched), on libvirt's test driver
and on a port of its own, beside the lab's fence host."""

import re

from harness.runner import expect, figure
from lab import debs

CONF = """fence_virtd { listener = "multicast"; backend = "libvirt"; }
listeners { multicast { key_file = "/etc/cluster/fence_xvm.key"; port = "1230"; interface = "eth0"; } }
backends { libvirt { uri = "test:///default"; } }
"""


def _agent(c, node, *words):
    return c.nodes[node].run(["/usr/libexec/duet/fence_xvm", "-p", "1230", *words], check=False, timeout=60)


def _install(c):
    c.server4.write("/etc/fence_virt.conf", CONF, 0o600)
    c.sh("server4", "systemctl daemon-reload; systemctl reset-failed duet-virtd; systemctl start duet-virtd")


def _main(c):
    """Main process of the service, a pid of the node; never 0, which kill(1) would take for its own group."""
    pid = c.sh("server4", "systemctl show -p MainPID --value duet-virtd")
    return pid if pid not in ("", "0") else None


def _serves(c):
    if _main(c) is None:
        _install(c)
    c.wait(lambda: _agent(c, "server1", "-t", "2", "-o", "status", "-H", "test").returncode == 0, 15, "status served")


def test_outlasts_the_guests(c):
    """systemd starts the unit before libvirt-guests, and so stops it after the guests have shut down."""
    before = c.sh("server4", "systemctl show -P Before duet-virtd").split()
    expect("libvirt-guests.service" in before, f"it is ordered before {before}")


test_outlasts_the_guests.recipe = "host"


def test_service_serves(c):
    """The unit starts, its start is told by the daemon itself, and both nodes can use it: status, off, on, reboot."""
    _install(c)
    expect(c.sh("server4", "systemctl is-active duet-virtd", check=False) == "active",
           "not active: " + c.sh("server4", "journalctl -q --no-pager -u duet-virtd | tail", check=False))
    _serves(c)
    for node in ("server1", "server4"):
        for operation, code in (("off", 0), ("status", 2), ("on", 0), ("status", 0), ("reboot", 0), ("monitor", 0)):
            done = _agent(c, node, "-o", operation, "-H", "test")
            expect(done.returncode == code, f"{node}: {operation}: {done}")
    checked = c.nodes["server4"].run(["duet-virtd", "--check"], check=False)
    shown = c.duet("server4", "stonith key show-digest").stdout
    mark = re.search(r"fingerprint ([0-9a-f]{8})", checked.stdout)
    expect(mark and f"fingerprint {mark.group(1)}" in shown, f"--check: {checked.stdout}\nshow-digest: {shown}")


test_service_serves.recipe = "host"


def test_listens_to_its_interface_only(c):
    """Its sockets are those of the multicast groups and of the configured interface's addresses; none is for all."""
    _serves(c)
    own = re.findall(r"inet ([0-9.]+)", c.sh("server4", "ip -4 -o addr show dev eth0"))
    wanted = {f"{address}:1230" for address in ("225.0.0.12", "224.0.0.1", *own)}
    found = lambda: {line.split()[4] for line in c.sh("server4", "ss -Hanp -t -u -w -0 -S").splitlines()
                     if '"duet-virtd' in line}
    c.wait(lambda: found() == wanted, 15, f"sockets at {wanted}")


test_listens_to_its_interface_only.recipe = "host"


def test_exposure(c):
    """systemd-analyze security says 2.0 or less for the unit (SEC-UNIT-1); neither process keeps a capability."""
    _serves(c)
    text = c.sh("server4", "systemd-analyze security --no-pager duet-virtd.service")
    score = float(re.search(r"exposure level for duet-virtd.service: ([0-9.]+)", text).group(1))
    print(f"      exposure of duet-virtd.service: {score}", flush=True)
    expect(score <= 2.0, f"exposure {score}:\n{text}")
    group = c.sh("server4", "systemctl show -p ControlGroup --value duet-virtd")
    pids = c.sh("server4", f"cat /sys/fs/cgroup{group}/cgroup.procs").split()
    # What reads the network, what switches, and what follows libvirt's events with its watcher and the watcher's heir.
    expect(len(pids) == 5, f"processes of the service: {pids}")
    for pid in pids:
        status = c.sh("server4", f"cat /proc/{pid}/status")
        expect(re.search(r"^CapEff:\t0+$", status, re.MULTILINE), f"process {pid} has capabilities:\n{status}")
    users = {c.sh("server4", f"stat -c %U /proc/{pid}") for pid in pids}
    owner = re.search(r"^Uid:\t(\d+)", c.sh("server4", f"cat /proc/{_main(c)}/status"), re.MULTILINE).group(1)
    expect(owner != "0", f"what reads the network runs as root; owners: {users}")


test_exposure.recipe = "host"


def test_comes_back(c):
    """Killed, either half of it: systemd starts it again within 2 s (V41); stopped, it ends in order."""
    _serves(c)
    for which in ("parser", "helper"):
        main = _main(c)
        expect(main, "the service does not run")
        victim = main if which == "parser" else c.sh("server4", f"cat /proc/{main}/task/{main}/children").split()[0]
        began = c.now()
        c.sh("server4", f"kill -9 {victim}")
        c.wait(lambda main=main: _main(c) not in (None, main), 5, "started again", 0.02)
        figure(f"duet-virtd killed ({which}): started again after", c.now() - began, 2)
        _serves(c)
    c.sh("server4", "systemctl stop duet-virtd")
    expect(c.sh("server4", "systemctl show -p Result --value duet-virtd") == "success", "it did not end in order")


test_comes_back.recipe = "host"


def test_upgrade_and_purge(c):
    """An upgrade of the package restarts a daemon that runs; purged, it is gone with its state, and the configuration,
    which it shares with fence-virtd, stays. A first installation enables nothing."""
    _serves(c)
    with open(debs.make(c.build_dir).files["duet-virtd"], "rb") as package:
        c.server4.write("/root/duet-virtd.deb", package.read())
    main = _main(c)
    c.sh("server4", "dpkg -i /root/duet-virtd.deb 2>&1")
    c.wait(lambda: _main(c) not in (None, main), 5, "restarted by the upgrade")
    _serves(c)
    c.sh("server4", "dpkg -P duet-virtd 2>&1")
    script = "pgrep -a duet-virtd; find /etc /usr /var/lib /run -name '*duet-virtd*' -not -path '/run/systemd/*'"
    left = c.sh("server4", script, check=False)
    expect(not left, f"left after the purge: {left}")
    c.sh("server4", "test -e /etc/fence_virt.conf && dpkg -i /root/duet-virtd.deb 2>&1")
    words = c.sh("server4", "systemctl is-enabled duet-virtd; systemctl is-active duet-virtd", check=False).split()
    expect(words == ["disabled", "inactive"], f"after a first installation: {words}")


test_upgrade_and_purge.recipe = "host"
