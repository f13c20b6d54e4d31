# SPDX-License-Identifier: Apache-2.0
"""A table against a real systemd: kinds of unit and of dependency, times ways of stopping and restarting.

All kinds run side by side, each as a group of its own. The services write down when they run, and that is judged.
"""

import time
from typing import NamedTuple

from harness.runner import expect

LOG = "/var/log/units.log"
# Takes $2 seconds to stop, so that a stop that does not wait for the service shows as an overlap.
SERVICE = f"""#!/bin/bash
trap 'sleep "$2"; echo "$1 down $EPOCHREALTIME" >>{LOG}; exit 0' TERM
echo "$1 up $EPOCHREALTIME" >>{LOG}
sleep infinity & wait
"""
CLIENT = """
import glob, socket, time
while True:
    for path in glob.glob("/run/table-*.sock"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK) as client:
            client.connect_ex(path)
    time.sleep(0.05)
"""
SOCKET = "[Socket]\nListenStream=/run/table-%N.sock\nTriggerLimitBurst=0\n"
TIMER = "[Timer]\nOnActiveSec=10ms\nOnUnitInactiveSec=10ms\nAccuracySec=1ms\n"
PATH = "[Path]\nPathExists=/etc/passwd\n"


def _service(unit="", service="", stop=1):
    return (f"[Unit]\nStartLimitIntervalSec=0\n{unit}\n"
            f"[Service]\nKillMode=mixed\nExecStart=/usr/local/bin/table-service %p {stop}\n{service}\n")


class Kind(NamedTuple):
    """One row of the table."""
    resources: tuple  # units, in the order of their group
    services: tuple  # the services that must run with the group, in the order in which they must stop
    files: dict


def _worker(name, relation, own=""):
    return Kind((name,), (f"{name}-worker", name),
                {f"{name}.service": _service(f"Wants={name}-worker.service\n{own}", stop=0),
                 f"{name}-worker.service": _service(f"{relation}\nAfter={name}.service")})


def _triggered(name, suffix, text, resources, unit=""):
    return Kind(resources, (name,), {f"{name}.{suffix}": text, f"{name}.service": _service(unit)})


KINDS = {
    "requires": _worker("requires", "Requires=requires.service"),
    "requisite": _worker("requisite", "Requisite=requisite.service"),
    "binds": _worker("binds", "BindsTo=binds.service"),
    "part": _worker("part", "PartOf=part.service"),
    "propagates": _worker("propagates", "", "PropagatesStopTo=propagates-worker.service"),
    "refuses": _worker("refuses", "Requires=refuses.service\nRefuseManualStop=yes"),
    "target": Kind(("stack.target",), ("top", "base"), {
        "stack.target": "[Unit]\nWants=top.service\n", "base.service": _service("PartOf=stack.target", stop=0),
        "top.service": _service("Requires=base.service\nAfter=base.service")}),
    "mount": Kind(("srv-table.mount",), ("user",), {
        "srv-table.mount": "[Unit]\nWants=user.service\n[Mount]\nWhat=tmpfs\nWhere=/srv/table\nType=tmpfs\n",
        "user.service": _service("RequiresMountsFor=/srv/table", "WorkingDirectory=/srv/table")}),
    "socket": _triggered("lazy", "socket", SOCKET, ("lazy.socket",)),
    "socket-and-service": _triggered("api", "socket", SOCKET, ("api.socket", "api")),
    "service-with-socket": _triggered("engine", "socket", SOCKET, ("engine",), "Requires=engine.socket"),
    "accept": Kind(("each.socket",), ("each",), {
        "each.socket": SOCKET + "Accept=yes\nMaxConnections=1\nLogLevelMax=err\n", "each@.service": _service()}),
    "timer": _triggered("job", "timer", TIMER, ("job.timer",)),
    "path": _triggered("spool", "path", PATH, ("spool.path",)),
    "upheld": _triggered("held", "target", "[Unit]\nUpholds=held.service\n", ("held",), "Wants=held.target"),
    "backslash": Kind(("odd\\",), ("odd",), {"odd\\.service": _service().replace("%p", "odd")}),
}
SERVICES = {name for kind in KINDS.values() for name in kind.services}
# (the command that stops the services, the command that brings the node back or None for a new boot)
STOPS = (("duet node standby", "duet node unstandby"),
         ("duet cluster stop", "duet cluster start"),
         ("systemctl stop duetd", "systemctl start duetd"),
         ("systemctl stop duetd duet-execd corosync", "systemctl start duetd"),
         ("systemctl --no-block poweroff", None))
RESTARTS = ("systemctl restart {0}", "systemctl try-restart {0}", "systemctl reload-or-restart {0}")


def _install(c, files):
    for node in c.nodes.values():
        node.write("/usr/local/bin/table-service", SERVICE, 0o755)
        for name, content in files.items():
            node.write(f"/etc/systemd/system/{name}", content)
        node.sh(f"touch {LOG}; systemctl daemon-reload")


def _runs(c, node):
    """{service: [[begin, end], ...]}; `end` is infinite while the service still runs."""
    runs = {}
    for name, event, moment in map(str.split, c.sh(node, f"cat {LOG}").splitlines()):
        if event == "up":
            runs.setdefault(name, []).append([float(moment), float("inf")])
        elif name in runs:
            runs[name][-1][1] = float(moment)
    return runs


def _running(c, node):
    return {name for name, runs in _runs(c, node).items() if runs[-1][1] == float("inf")}


def _create(c, kinds):
    """Creates the resources of `kinds` on server1. A client keeps connecting to their sockets on both nodes."""
    c.ready("server1")
    client = "[Unit]\nDefaultDependencies=no\n[Service]\nExecStart=python3 /usr/local/bin/table-client\n"
    files = {name: text for kind in kinds for name, text in KINDS[kind].files.items()}
    _install(c, {"client.service": client, **files})
    for node in c.nodes.values():
        node.write("/usr/local/bin/table-client", CLIENT)
        node.sh("systemctl start client")
    c.duet("server1", "node standby server4")
    for kind in kinds:
        for number, unit in enumerate(KINDS[kind].resources):
            c.duet("server1", ["resource", "create", f"{kind}{number}", f"systemd:{unit}", "op", "stop", "timeout=30s",
                               "--group", kind])
    services = {name for kind in kinds for name in KINDS[kind].services}
    c.wait(lambda: _running(c, "server1") >= services, 60, "all services run", 0.5)
    c.duet("server1", "node unstandby server4 --wait=60")


def _faults_of_move(c, source, kinds):
    old, new = _runs(c, source), _runs(c, c.other(source))
    for title in kinds:
        kind = KINDS[title]
        ends = [old[name][-1][1] for name in kind.services]
        if max(ends) > min(new[name][-1][0] for name in kind.services):
            yield f"{title} ran on both nodes"
        if ends != sorted(ends):
            yield f"{title} stopped in the wrong order"


def _expect_no_failure(c, what, node="server1"):
    expect(not c.failed_actions(node), f"{what}: {c.failed_actions(node)}")


def test_restarts_of_a_checked_service(c):
    """Hooks and upgrades restart haproxy, also more slowly than its check and monitor allow. That is no failure."""
    c.ready("server1")
    _install(c, {"logd.service": "[Unit]\nBefore=haproxy.service\n[Service]\nExecStartPre=/bin/sleep 4\n"
                                 "ExecStart=/bin/sleep infinity\n"})
    c.duet("server1", "resource update haproxy op monitor interval=60s timeout=3s")
    for way in ("systemctl restart logd {0}", *RESTARTS * 3, "systemctl reload {0}",
                "systemctl stop {0} && systemctl start {0}",
                "DPKG_MAINTSCRIPT_NAME=postinst DPKG_MAINTSCRIPT_PACKAGE={0} /var/lib/dpkg/info/{0}.postinst "
                "configure 2.6"):
        c.sh("server1", way.format("haproxy"))
        c.wait_served("server1")
        _expect_no_failure(c, way)
    c.duet("server1", "resource update haproxy op monitor interval=60s timeout=100s")


def test_restart_begins_a_start_period(c):
    """A service that answers only 2 s after its start survives a restart, and is checked again afterwards."""
    c.ready("server1")
    _install(c, {"warm.service": "[Service]\n"
                                 "ExecStart=/bin/sh -c 'sleep 2; exec python3 -m http.server -b 127.0.0.1'\n"})
    c.duet("server1", "resource create warm systemd:warm meta check-url=http://127.0.0.1:8000/ check-interval=300ms "
                      "--group hagroup --wait=30")
    for _ in range(2):
        c.sh("server1", "systemctl restart warm")
        asked = "journalctl -q _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID warm)"
        c.wait(lambda asked=asked: c.sh("server1", asked).count("GET /") > 1, 30, "the check has passed", 0.5)
    _expect_no_failure(c, "restart")
    c.sh("server1", "systemctl kill -s STOP warm")
    c.wait(c.failed_actions, 20, "the hang is noticed", 0.5)
    c.duet("server1", "resource delete warm")


def test_restarts_that_fail(c):
    """A restart whose start fails, or takes longer than the resource's start timeout, is a failure."""
    c.ready("server1")
    once = "ExecStartPre=/bin/sh -c 'mv /run/once /run/now || exit 0; . /run/now'"
    _install(c, {"moody.service": _service(service=once, stop=0)})
    c.duet("server1", "resource create moody systemd:moody op start timeout=5s monitor interval=60s timeout=2s "
                      "--group hagroup --wait=30")
    for count, start in enumerate(("exit 1", "exec sleep 80"), 1):
        c.sh("server1", f"echo {start} >/run/once; systemctl --no-block restart moody")
        c.wait(lambda count=count: c.resource("moody")["fail_count"].get("server1") == count, 20, start, 0.3)
        c.wait_started("moody", "server1")
    c.duet("server1", "resource delete moody")


def test_restart_loops(c):
    """Units that fail again and again on the idle node are taken over, whether they wait or hang in between."""
    c.ready("server1")
    needs = "Restart=always\nRestartSec={}\nExecStartPre=/bin/sh -c '[ %H = server1 ] || {{ {}; exit 1; }}'"
    loops = {"quick": ("200ms", ":"), "rare": ("1h", ":"), "hung": ("10ms", "mkdir /run/tried || exec sleep 80")}
    _install(c, {f"{name}.service": _service(service=needs.format(*loop), stop=0) for name, loop in loops.items()})
    for name in loops:
        c.sh("server4", f"systemctl start {name}", check=False)
        c.duet("server1", f"resource create {name} systemd:{name} --group hagroup")
        c.wait_started(name, "server1")
        expect(c.sh("server4", f"systemctl show -P ActiveState {name}") in ("inactive", "failed"), f"{name} goes on")
        c.duet("server1", f"resource delete {name}")


def test_socket_pauses_with_its_service(c):
    """No client starts a disabled service. Its socket has not failed, and returns when it is enabled or deleted."""
    _create(c, ["socket-and-service"])
    for verb in ("enable", "delete"):
        c.duet("server1", "resource disable socket-and-service1 --wait=30")
        c.sh("server1", "systemctl kill --kill-who=main -s KILL duet-execd")
        time.sleep(2)  # the client keeps connecting meanwhile
        expect("api" not in _running(c, "server1"), "a client has started the service")
        c.duet("server1", f"resource {verb} socket-and-service1")
        c.wait(lambda: "api" in _running(c, "server1"), 20, "the service runs", 0.3)
        c.sh("server1", "systemctl is-active api.socket")
        _expect_no_failure(c, verb)


def test_failed_units_take_their_services_along(c):
    """A socket and a timer are stopped by hand. Their services end before the failure moves them."""
    kinds = ("socket", "timer")
    _create(c, kinds)
    for kind in kinds:
        c.duet("server1", f"resource meta {kind}0 migration-threshold=1")
    c.sh("server1", "systemctl stop lazy.socket job.timer")
    c.wait(lambda: _running(c, "server4") >= {"lazy", "job"}, 30, "the services have moved", 0.5)
    faults = list(_faults_of_move(c, "server1", kinds))
    expect(not faults, str(faults))


def test_table(c):
    """However they are stopped, all services end in order before they start elsewhere. No restart is a failure."""
    _create(c, KINDS)
    fencings, source = c.fencings(), "server1"
    for command, undo in STOPS:
        target = c.other(source)
        c.sh(source, command)
        c.wait(lambda target=target: _running(c, target) == SERVICES, 60, f"{command}: all services have moved", 0.5)
        if not undo:
            c.wait(lambda source=source: not c.nodes[source].is_on(), 60, "the node is off")
            c.nodes[source].start()
            c.nodes[source].wait_booted()
        faults = list(_faults_of_move(c, source, KINDS))
        expect(not faults and c.fencings() == fencings, f"{command}: {faults}; fencings: {c.fencings()}")
        c.sh(source, undo or "systemctl start duetd")
        c.wait_online(60)
        _expect_no_failure(c, command)
        source = target
    # systemd itself refuses to restart a socket unless its running service is restarted first.
    units = [f"'{unit}'" for kind in KINDS.values() for unit in kind.resources if not unit.endswith(".socket")]
    for way in (*RESTARTS, "systemctl restart api api.socket lazy lazy.socket"):
        c.sh(source, way.format(" ".join(units)))
        time.sleep(2)  # long enough for a restart to be taken for a failure
        c.wait(lambda: _running(c, source) == SERVICES, 30, f"{way}: all services run", 0.5)
        _expect_no_failure(c, way)
    expect(not _running(c, c.other(source)), "a service has moved")
    before = c.sh(source, "systemctl show -P Before 'odd\\.service'")
    expect("duetd-leave.service" in before, f"the drop-in has lost a line: Before={before}")
