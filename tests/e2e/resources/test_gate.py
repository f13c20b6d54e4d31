# SPDX-License-Identifier: Apache-2.0
"""The gate: systemd starts a managed service only where Duet runs it, whoever asks.
Every way of starting on the idle node, when the gate opens, triggers, and Debian's nginx, Redis and Apache."""

from harness import checkers
from harness.runner import expect
from lab import debs, example
from lab.settings import VIP

UNITS = "/etc/systemd/system"
# Each start leaves a line, so that a copy that has already ended again is seen too.
WRITER = "[Service]\nExecStart=/bin/sh -c 'echo started >>/var/log/starts-%N; exec sleep infinity'\n"
AT_BOOT = "[Install]\nWantedBy=multi-user.target\n"
SCRIPT = "#!/bin/sh\n### BEGIN INIT INFO\n# Provides: legacy\n# Default-Start: 2 3 4 5\n# Default-Stop: 0 1 6\n" \
         "### END INIT INFO\ncase $1 in start) echo started >>/var/log/starts-legacy; touch /run/legacy ;;\n" \
         "stop) rm -f /run/legacy ;; status) [ -e /run/legacy ] || exit 3 ;; esac\n"
ANSWERER = "import socket\ndoor = socket.socket(fileno=3)\nwhile True:\n    door.accept()[0].sendall(b'served')\n"
KNOCK = "python3 -c \"import socket; s = socket.socket(socket.AF_UNIX); s.settimeout(3); s.connect('/run/door');" \
        "print(s.recv(9).decode())\" 2>/dev/null"
PACKAGES = ("nginx-common", "nginx", "redis-server", "apache2")
PID_FILES = {"nginx": "/run/nginx.pid", "redis": "/run/redis/redis-server.pid", "apache2": "/run/apache2/apache2.pid"}


def _install(c, files):
    for node in c.nodes.values():
        for name, content in files.items():
            node.write(name if name.startswith("/") else f"{UNITS}/{name}", content, 0o755 if "/" in name else 0o644)
        node.sh("systemctl daemon-reload")


def _on_both(c, script):
    for node in c.nodes:
        c.sh(node, script)


def _starts(c, node, name):
    return c.sh(node, f"cat /var/log/starts-{name} 2>/dev/null", check=False).count("started")


def _is_gated(c, node, unit):
    return "zz-duet-gate.conf" in c.sh(node, f"systemctl show -P DropInPaths '{unit}'")


def _wait_gated(c, *units, gated=True):
    c.wait(lambda: all(_is_gated(c, node, unit) == gated for node in c.nodes for unit in units), 20,
           f"the gate of {units} is {'there' if gated else 'gone'}", 0.3)


def _passes(c, node, unit):
    """Whether systemd starts the unit on request. The request itself must succeed either way."""
    c.sh(node, f"systemctl restart '{unit}'")
    return c.sh(node, f"systemctl show -P ConditionResult '{unit}'; systemctl is-active '{unit}'",
                check=False).split() == ["yes", "active"]


def _reboot(c, node):
    boot = c.boots()[node]
    c.sh(node, "systemctl start --no-block --job-mode=replace-irreversibly reboot.target")
    c.wait(lambda: c.boots()[node] != boot, 60, f"{node} has shut down")
    c.nodes[node].wait_booted()


def test_nobody_starts_a_second_copy(c):
    """A person, a helper, a timer, a boot and invoke-rc.d start no unit, script, mount or part of a target on the idle
    node. The journal says why, and the health stays OK."""
    c.ready("server1")
    _install(c, {"writer.service": WRITER + AT_BOOT, "/etc/init.d/legacy": SCRIPT,
                 "helper.service": "[Unit]\nWants=writer.service legacy.service app.target\n"
                                   "RequiresMountsFor=/srv/my-data\n" + WRITER + AT_BOOT,
                 "writer.timer": "[Timer]\nOnActiveSec=10ms\nAccuracySec=1ms\n",
                 "srv-my\\x2ddata.mount": "[Mount]\nWhat=tmpfs\nWhere=/srv/my-data\nType=tmpfs\n",
                 "app.target": "[Unit]\nWants=part.service\n", "part.service": "[Unit]\nPartOf=app.target\n" + WRITER})
    _on_both(c, "mkdir -p /srv/my-data; update-rc.d legacy defaults; systemctl enable writer helper")
    for words in ("data ocf:heartbeat:Filesystem device=tmpfs directory=/srv/my-data fstype=tmpfs",
                  "writer systemd:writer", "legacy lsb:legacy", "app systemd:app.target"):
        c.duet("server1", f"resource create {words} --group hagroup --wait=60")
    _wait_gated(c, "writer", "legacy", "part", "srv-my\\x2ddata.mount")
    c.sh("server4", "systemctl restart writer legacy app.target part helper writer.timer; invoke-rc.d legacy restart")
    expect("duet resource unmanage writer" in c.sh("server4", "journalctl -u writer"), "the journal gives no advice")
    expect(not c.sh("server4", "find /etc/rc?.d -name 'S*legacy'"), "a boot starts the script")
    _reboot(c, "server4")
    c.wait_online(60)
    c.wait_settled()
    expect(c.sh("server4", "systemctl is-active helper") == "active", "the helper has not started")
    expect(not c.sh("server4", "findmnt /srv/my-data", check=False), "the idle node has mounted the file system")
    counts = {name: [_starts(c, node, name) for node in c.nodes] for name in ("writer", "legacy", "part")}
    expect(all(count == [1, 0] for count in counts.values()), f"starts on server1 and server4: {counts}")
    c.duet("server1", "resource move hagroup server4 --wait=60")
    expect([_starts(c, "server4", name) for name in counts] == [1, 1, 1], "the move has not started them all")
    expect(not _passes(c, "server1", "writer") and _passes(c, "server4", "writer"), "the gate has not moved")
    _on_both(c, "systemctl disable --now helper writer.timer")


def test_when_the_gate_opens(c):
    """It is open where the unit runs, also after a restart of Duet; for the administrator in maintenance and by the
    file gate-open; and gone at once for a clone, a deleted resource and a destroyed cluster."""
    c.ready("server1")
    c.pair()
    _on_both(c, f"mkdir -p {UNITS}/scribe.service.d")
    _install(c, {"scribe.service": WRITER, f"{UNITS}/scribe.service.d/override.conf": "[Unit]\nConditionPathExists=\n"})
    c.duet("server1", "resource create scribe systemd:scribe --disabled --wait=60")
    _wait_gated(c, "scribe")
    expect(not _passes(c, "server1", "scribe"), "a disabled resource has started")
    c.duet("server1", "node maintenance server4 --wait=60")
    c.sh("server4", "systemctl restart duet-execd")
    expect(_passes(c, "server4", "scribe") and not _passes(c, "server1", "scribe"), "maintenance of one node")
    c.sh("server4", "systemctl disable duetd")
    _reboot(c, "server4")
    expect(not _passes(c, "server4", "scribe"), "a boot has begun with an open gate")
    c.sh("server4", "touch /run/duet/gate-open")
    expect(_passes(c, "server4", "scribe"), "gate-open has no effect")
    c.sh("server4", "systemctl stop scribe; systemctl enable --now duetd")
    c.wait_online(60)
    c.duet("server1", "node unmaintenance server4 --wait=60")
    expect(not _passes(c, "server4", "scribe"), "the gate is open after the maintenance")
    c.duet("server1", "resource unmanage scribe --wait=60")
    c.duet("server1", "resource debug-start scribe")
    c.sh("server1", "systemctl is-active scribe")
    c.duet("server1", "resource enable scribe")
    c.duet("server1", "resource manage scribe --wait=60")
    c.sh("server1", "systemctl restart duet-execd; systemctl reload duetd")
    c.wait_online(60)
    expect(_passes(c, "server1", "scribe"), "the gate has not outlasted the restart")
    c.duet("server1", "resource clone scribe --wait=60")
    _wait_gated(c, "scribe", gated=False)
    c.duet("server1", "resource delete scribe")
    c.duet("server1", "resource create scribe systemd:scribe --disabled --wait=60")
    _wait_gated(c, "scribe")
    c.duet("server1", "resource delete scribe")
    expect(_passes(c, "server1", "scribe"), "the unit of a deleted resource is held back")
    c.duet("server1", "cluster destroy --all --yes", timeout=180)
    for node in c.nodes:
        expect("duet" not in c.sh(node, "systemctl show -P DropInPaths haproxy"), "a drop-in has outlasted the cluster")
    c.fresh()


def test_no_resource_starts_without_one_that_it_requires(c):
    """A service that is ahead of its mount in the group fails to start, and writes nothing below the mount point. It
    starts once the order is right, and so does a clone that shares a part with it."""
    c.ready("server1")
    shared = "[Unit]\nBindsTo=shared.service\nAfter=shared.service\n"
    _install(c, {"srv-box.mount": "[Mount]\nWhat=tmpfs\nWhere=/srv/box\nType=tmpfs\n",
                 "packer.service": shared + "RequiresMountsFor=/srv/box\n" + WRITER, "twin.service": shared + WRITER,
                 "shared.service": "[Unit]\nPartOf=packer.service twin.service\n" + WRITER})
    c.duet("server1", "resource create box systemd:srv-box.mount --group boxes --disabled --wait=60")
    _wait_gated(c, "srv-box.mount")
    c.duet("server1", "resource create packer systemd:packer op start timeout=4s --group boxes --before box")
    c.wait(lambda: str(c.failed_actions()).count("packer.service requires srv-box.mount") >= 2, 40,
           "both nodes name the mount", 0.5)
    expect(not any(_starts(c, node, "packer") for node in c.nodes), "the service has started without its mount")
    c.duet("server1", "resource group add boxes packer --after box")
    c.duet("server1", "resource enable box")
    c.clean_up("server1")
    c.wait(lambda: c.where("packer"), 30, "the service runs after its mount")
    _wait_gated(c, "shared")
    c.duet("server1", "resource create twin systemd:twin clone --wait=60")
    _on_both(c, "systemctl is-active twin && systemctl is-active shared")
    c.duet("server1", "resource delete twin-clone boxes --force")


def test_triggers_work_after_a_failover(c):
    """A client and a file on the idle node start nothing. Its socket and path unit work once the service has moved."""
    c.ready("server1")
    _install(c, {"/usr/local/bin/answerer": ANSWERER, "door.socket": "[Socket]\nListenStream=/run/door\n",
                 "door.service": "[Service]\nExecStart=python3 /usr/local/bin/answerer\n",
                 "inbox.path": "[Path]\nPathExists=/run/inbox\n", "inbox.service": WRITER})
    _on_both(c, "systemctl start door.socket inbox.path")
    for name in ("door", "inbox"):
        c.duet("server1", f"resource create {name} systemd:{name} --group hagroup --wait=60")
    _wait_gated(c, "door", "inbox")
    expect(c.sh("server1", KNOCK) == "served", "the active node does not serve")
    expect(not c.sh("server4", f"touch /run/inbox; {KNOCK}", check=False), "the idle node serves")
    expect(_starts(c, "server4", "inbox") == 0, "the path unit has started a second copy")
    c.server1.crash()
    c.wait_started("inbox", "server4", 60)
    expect(c.sh("server4", KNOCK) == "served", "the socket does not serve after the failover")
    c.sh("server4", "systemctl is-active door.socket && systemctl is-active inbox.path")
    expect(not c.failed_actions("server4"), "a start has failed")


def _processes(c, node):
    """The main process of each server on that node."""
    return {name: c.sh(node, f"pgrep -F {file} 2>/dev/null", check=False) for name, file in PID_FILES.items()}


def test_debians_packages(c):
    """nginx, Redis and Apache as their packages enable them: a reinstallation, a restart by hand and a reboot of each
    node start no second copy, and Duet restarts nothing."""
    c.lab.up(c.journal, "packaged", c.build_dir, cluster=False, enable=False, stock=True,
             files={**example.files(listed=False), **checkers.node_files(c.lab.settings)})
    for node in c.nodes:
        c.sh(node, "systemctl is-system-running --wait", check=False)
        c.sh(node, "for name in nginx redis-server apache2 haproxy; do test -L /etc/rc2.d/S01$name || exit; done;"
                   "systemctl stop nginx redis-server apache2 haproxy; echo 'Listen 8082' >/etc/apache2/ports.conf")
    token = c.duet("server4", "token").stdout.strip()
    c.duet("server1", f"init TestCluster server4 --token={token} --fence-map=server1:Node1;server4:Node4 "
                      f"--vip={VIP}/24 --service=nginx")
    group = next(entry["id"] for entry in c.status()["resources"] if entry.get("members"))
    for words in ("redis systemd:redis-server", "web ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf "
                                                "statusurl=http://127.0.0.1:8082/server-status"):
        c.duet("server1", f"resource create {words} --group {group} --wait=60")
    _on_both(c, "systemctl disable haproxy")
    _wait_gated(c, "nginx", "redis-server", "apache2")
    files = [debs.download(c.build_dir, name) for name in PACKAGES]
    for _ in c.nodes:
        c.wait_settled(60)
        active = c.where("web")
        idle, before, began = c.other(active), _processes(c, active), c.now()
        expect(all(before.values()), f"not all servers run: {before}")
        for file in files:
            c.install(idle, file)
        c.sh(idle, "systemctl restart nginx redis-server redis apache2")
        expect(not any(_processes(c, idle).values()), f"a second copy: {_processes(c, idle)}")
        _reboot(c, idle)
        c.wait_online(60)
        c.wait_settled(60)
        log = c.sh(idle, f"journalctl -q --since=@{began:.3f} -u nginx -u redis-server -u apache2 --grep '^Start'",
                   check=False)
        expect(not log and _processes(c, active) == before, f"{_processes(c, active)} instead of {before}; {log}")
        # Here the packages of the two units restart their own service. That of Apache is held back.
        for file in files:
            c.install(active, file)
        c.wait_settled(60)
        expect(_processes(c, active)["apache2"] == before["apache2"] and not c.failed_actions(), "Duet has restarted")
        c.duet(active, f"resource move {group} {idle} --wait=60")
    expect(not any(c.fencings().values()), "a node was fenced")


test_debians_packages.machines = test_debians_packages.stock = True
