# SPDX-License-Identifier: Apache-2.0
"""Units as packages leave them: enabled at boot, slow to stop, with aliases, and behind targets."""

import json

from harness.runner import expect

UNITS = "/etc/systemd/system"
SLEEPER = "[Service]\nExecStart=/bin/sleep infinity\n"
LINKS = (f"{UNITS}/multi-user.target.wants/writer.service", f"{UNITS}/basic.target.requires/writer.service")
# As Debian's scripts do, it hands over to systemd in init-functions.
SCRIPT = "#!/bin/sh\n. /lib/lsb/init-functions\n"


def _install(c, files):
    for node in c.nodes.values():
        for path, content in files.items():
            node.write(path, content, 0o755 if path.startswith("/etc/init.d/") else 0o644)
        node.sh("systemctl daemon-reload")


def _links(c, node):
    return c.sh(node, f"find {UNITS} -type l '(' -name 'writer*' -o -name 'scribe*' ')'").split()


def _apply(c, resources, check=True):
    c.server1.write("/root/units.json", json.dumps({"schema": "duet.config/2", "resources": resources}))
    return c.duet("server1", "apply -f /root/units.json", check=check)


def test_a_managed_unit_is_disabled_at_boot(c):
    """Only the links that start the unit go, on both nodes, again after an upgrade, and not during maintenance."""
    c.ready("server1")
    _install(c, {"/opt/writer.service": SLEEPER + "[Install]\nWantedBy=multi-user.target\nRequiredBy=basic.target\n"
                                                  "Alias=scribe.service\nAlso=writer-log.service\n",
                 f"{UNITS}/writer-log.service": SLEEPER + "[Install]\nWantedBy=multi-user.target\n"})
    for node in c.nodes:
        c.sh(node, "systemctl enable /opt/writer.service")
    kept = set(_links(c, "server1")) - set(LINKS)
    expect(len(kept) == 3, f"the unit's own link, its alias and the link of Also= are {kept}")
    c.duet("server1", "resource create writer systemd:writer --group hagroup --wait=60")
    process = c.sh("server1", "systemctl show -P MainPID writer")
    for node in c.nodes:
        c.wait(lambda node=node: set(_links(c, node)) == kept, 10, f"the unit is disabled on {node}")
        c.wait(lambda node=node: all(link in c.duet(node, "events --kind=resource").stdout for link in LINKS), 10,
               f"the events of {node} name the links")
    c.duet("server1", "node maintenance server4 --wait=60")
    for node in ("server4", "server1"):
        c.sh(node, f"ln -s /opt/writer.service {LINKS[0]}")
    c.wait(lambda: set(_links(c, "server1")) == kept, 10, "the unit is disabled again")
    expect(LINKS[0] in _links(c, "server4"), "a node in maintenance was changed")
    c.duet("server1", "node unmaintenance server4")
    c.wait(lambda: set(_links(c, "server4")) == kept, 10, "the unit is disabled after the maintenance")
    c.wait(lambda: "Health: OK" in c.text_status("server1"), 40, "the alias is no fault", 0.5)
    expect(c.sh("server1", "systemctl show -P MainPID writer") == process, "the service was restarted")
    c.duet("server1", "resource delete writer")
    for node in c.nodes:
        c.sh(node, "systemctl disable writer")


def test_a_unit_is_one_resource_under_all_its_names(c):
    """A second resource for an alias of haproxy's unit is refused."""
    c.ready("server1")
    c.sh("server1", f"ln -s /lib/systemd/system/haproxy.service {UNITS}/proxy.service; systemctl daemon-reload")
    done = c.duet("server1", "resource create proxy systemd:proxy", check=False)
    c.sh("server1", f"rm {UNITS}/proxy.service; systemctl daemon-reload")
    expect(done.returncode == 1 and "both have the unit haproxy.service" in done.stderr, done.stderr)


def test_a_target_that_leaves_units_running_is_refused(c):
    """`create` and `apply` refuse it, also if it is enabled. A stored one can be changed, and its stop spares them."""
    c.ready("server1")
    _install(c, {f"{UNITS}/app.target": "[Unit]\nWants=inner.target\n[Install]\nWantedBy=multi-user.target\n",
                 f"{UNITS}/inner.target": "[Unit]\nWants=loose.service\n", f"{UNITS}/loose.service": SLEEPER})
    c.sh("server1", "systemctl enable app.target")
    for done in (c.duet("server1", "resource create app systemd:app.target", check=False),
                 c.duet("server1", "resource create app service:app.target --disabled", check=False),
                 _apply(c, [{"id": "app", "agent": "systemd:app.target"}], check=False)):
        expect(done.returncode == 1 and "would leave loose.service running" in done.stderr, done.stderr)
    c.duet("server1", "resource create app systemd:app.target --group hagroup --force --wait=60")
    c.duet("server1", "resource update app op monitor interval=30s")
    c.duet("server1", "resource delete app")
    c.sh("server1", "systemctl is-active loose && systemctl stop loose inner.target")


def test_a_unit_gets_its_own_time_to_stop(c):
    """Three steps of a stop outlast the default timeout, for a unit and for a script in front of one. duetd's own stop
    waits for them, and nobody is fenced."""
    c.ready("server1")
    slow = SLEEPER + "TimeoutStopSec=12\nExecStop=/bin/sleep 10\nExecStop=/bin/sleep 10\nExecStopPost=/bin/sleep 10\n"
    _install(c, {f"{UNITS}/queue.service": slow, f"{UNITS}/spool.service": slow, "/etc/init.d/spool": SCRIPT})
    fencings = c.fencings()
    c.duet("server1", "node standby server4 --wait=60")
    resources = [{"id": "queue", "agent": "systemd:queue"}, {"id": "spool", "agent": "service:spool"}]
    _apply(c, resources)
    for name in ("queue", "spool"):
        c.wait_started(name, "server1")
    again = _apply(c, resources)
    expect("unchanged" in again.stdout + again.stderr, "the same file is a change")
    for name in ("queue", "spool"):
        c.duet("server1", f"constraint location {name} prefers server1")
    c.duet("server1", "node unstandby server4 --wait=60")
    c.sh("server1", "systemctl stop --no-block duetd")
    c.wait(lambda: "times out in 14m" in c.duet("server4", "why queue", check=False).stdout, 20,
           "the countdown is raised")
    c.wait(lambda: c.sh("server1", "systemctl is-active duetd", check=False) == "inactive", 60, "duetd has left", 0.5)
    for name in ("queue", "spool"):
        c.wait_started(name, "server4")
    expect(c.fencings() == fencings and not c.failed_actions("server4"), "a stop has failed")
    for node in c.nodes:
        c.sh(node, f"sed -i /^ExecStop/d {UNITS}/queue.service {UNITS}/spool.service; systemctl daemon-reload")
    c.duet("server4", "resource delete queue spool")
    c.sh("server1", "systemctl start duetd")
    c.wait_online(60)


def test_a_slow_unit_does_not_hold_up_the_restart_of_duetd(c):
    """duetd crashes while a unit stops, and is back before that stop has ended."""
    c.ready("server1")
    held = SLEEPER + "ExecStop=/bin/sh -c 'until rm /run/release; do sleep 0.2; done'\nTimeoutStopSec=infinity\n"
    _install(c, {f"{UNITS}/held.service": held})
    fencings = c.fencings()
    c.duet("server1", "resource create held systemd:held --group hagroup --wait=60")
    c.duet("server1", "resource disable held")
    c.wait(lambda: "deactivating" in c.sh("server1", "systemctl is-active held", check=False), 20, "the stop begins")
    crashed = c.sh("server1", "systemctl show -P MainPID duetd").strip()
    c.sh("server1", f"kill -9 {crashed}")
    c.wait(lambda: c.sh("server1", "systemctl show -P MainPID duetd").strip() not in ("0", crashed), 10, "a new duetd")
    c.sh("server1", "touch /run/release")
    c.wait_online(60)
    c.duet("server1", "resource delete held")
    expect(c.fencings() == fencings, "a node was fenced")


def test_the_bans_for_a_missing_unit_end(c):
    """Both bans end without a cleanup, although the unit has returned during maintenance."""
    c.ready("server1")
    unit = {f"{UNITS}/absent.service": SLEEPER}
    _install(c, unit)
    c.duet("server1", "resource create absent systemd:absent --disabled --wait=60")
    for node in c.nodes:
        c.sh(node, f"rm {UNITS}/absent.service; systemctl daemon-reload")
    c.duet("server1", "resource enable absent")
    c.wait(lambda: len(c.failed_actions()) == 2, 30, "the start has failed on both nodes")
    c.duet("server1", "property set maintenance-mode=true")
    _install(c, unit)
    c.duet("server1", "property set maintenance-mode=false")
    c.wait(lambda: not c.failed_actions(), 40, "the bans have ended", 0.5)
    c.duet("server1", "resource delete absent")
