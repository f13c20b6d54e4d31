# SPDX-License-Identifier: Apache-2.0
"""How each kind of step is applied and undone. An action raises LabError if it cannot be applied."""

import contextlib
import os
import secrets
import signal
import threading
import time
from functools import partial
from typing import Callable

from lab import fencehost, procs
from lab.host import Host
from lab.node import Node
from lab.settings import PREFIX, VIP, LabError

from .judges import BOUNDS, OK_BEFORE_CUT
from .observer import Observer
from .pair import ADD_INTERFACE, ADD_NAME, BACKEND_NAME, ERROR_PAGE, HAPROXY_CFG, PACKAGE, holds
from .record import Applied, Event

_ANSWER_WITHIN = 40  # seconds; Duet promises 30
_HELPERS = "duet-admind duet-alertd duet-webd"


class Target:
    """The node of one step. Leaving the stack `undo` undoes the step; hold() waits until that is due."""

    def __init__(self, observer: Observer, node: Node, seconds: float, cancelled: threading.Event) -> None:
        self.observer, self.pair, self.node = observer, observer.pair, node
        self.peer, self.disk = self.pair.peer(node), self.pair.disks[node.name]
        self.undo = contextlib.ExitStack()
        self._end, self._cancelled = time.monotonic() + seconds, cancelled

    def hold(self, at_most: float = float("inf")) -> bool:
        """Returns whether the step has time left."""
        return not self._cancelled.wait(min(at_most, self._end - time.monotonic())) and time.monotonic() < self._end

    def time_left(self) -> float:
        """The seconds until the step is undone."""
        return self._end - time.monotonic()

    def undo_in_this_boot(self, repair: Callable[[], object], node: Node | None = None) -> None:
        """Registers `repair` for a fault that a reboot ends. A failed repair shows when the pair does not recover."""
        faulty = node or self.node
        init = faulty.init()

        def attempt() -> None:
            with contextlib.suppress(LabError):
                if faulty.init() == init:
                    repair()
        self.undo.callback(attempt)

    def start_node(self) -> None:
        """Starts the node, unless its host is off: the host then starts it at boot."""
        if not os.path.exists(self.node.host.power_cut_mark):
            self.node.start()

    def shell(self, script: str, repair: str = "") -> None:
        """Injects a fault by running `script` in the node. The script `repair` undoes it."""
        if repair:
            self.undo_in_this_boot(partial(self.node.sh, repair))
        self.node.sh(script)

    def change_files(self, node: Node, script: str, repair: str) -> None:
        """Like shell(), for a fault that a reboot does not undo."""
        node.sh(script)
        self.pair.drifts.append((node, repair))
        self.undo.callback(self.pair.end_drift, node, repair)

    def command(self, text: str, node: Node | None = None) -> bool:
        """Runs an administrator's command, which may be refused. Returns whether it succeeded."""
        answer = self.observer.ask(node or self.node, text, _ANSWER_WITHIN)
        self.observer.record.commands.append(answer)
        return answer.status == 0


def _kill(programs: str, target: Target) -> None:
    target.shell(f"pids=$(pidof {programs}) || {{ echo it does not run there; exit 1; }}; kill -KILL $pids; true")


def _stop(programs: str, target: Target) -> None:
    target.shell(f"pids=$(pidof {programs}) || {{ echo it does not run there; exit 1; }}; kill -STOP $pids; true",
                 f"kill -CONT $(pidof {programs})")


def _break(daemon: str, target: Target) -> None:
    """Kills the daemon and keeps it from starting again, as a corrupt library would."""
    target.shell(f"pids=$(pidof {daemon}); mount --bind /bin/false /usr/sbin/{daemon} && kill -KILL $pids",
                 f"umount -l /usr/sbin/{daemon}; systemctl reset-failed; systemctl start --no-block {daemon}")


def _hang_journal(target: Target) -> None:
    _stop("systemd-journald", target)
    target.shell("for _ in 1 2 3; do seq 600 | timeout 0.3 logger; done; "
                 "seq 600 | timeout 0.3 logger -d -u /run/systemd/journal/socket; true")  # fills both queues


def _full_run(target: Target) -> None:
    if os.stat(f"/proc/{target.node.init()}/root/run").st_dev == os.stat("/run").st_dev:
        raise LabError("the node has no /run of its own yet")
    target.shell('[ "$(findmnt -no FSTYPE /run)" = tmpfs ] && mount -o remount,size=32m /run && '
                 "! head -c 33M /dev/zero >/run/ballast", "rm /run/ballast && mount -o remount,size=400m /run")


def _second_copy(target: Target) -> None:
    def remove() -> None:
        if not holds(target.node, VIP):
            target.node.sh("systemctl stop haproxy")
    target.undo_in_this_boot(remove)
    # Duet may cancel the job.
    target.shell("touch /run/duet/gate-open; systemctl restart haproxy; rm -f /run/duet/gate-open")


def _drift(script: str, repair: str, target: Target) -> None:
    """Changes files on the idle node."""
    if holds(target.node, VIP):
        raise LabError("the haproxy group runs there")
    target.change_files(target.node, script, repair)


def _take_port(target: Target) -> None:
    if holds(target.node, VIP):
        raise LabError("the haproxy group runs there")
    listen = "import socket, time; held = socket.create_server(('', 80)); time.sleep(9999)"
    target.shell(f'systemd-run -q --collect -u squatter python3 -c "{listen}"', "systemctl stop squatter")


def _on_both_nodes(script: str, repair: str, target: Target) -> None:
    for node in (target.peer, target.node):
        target.undo_in_this_boot(partial(node.sh, repair), node)
        node.sh(script)


def _deprive_haproxy(script: str, repair: str, target: Target) -> None:
    """Changes files on both nodes. haproxy reads them only when it starts, so it is killed."""
    for node in (target.peer, target.node):
        target.change_files(node, script, repair)
        node.sh("kill -KILL $(pidof haproxy); true")


def note_failed_starts(resource: str, target: Target) -> None:
    """Records the nodes on which a start of the resource fails before the step ends."""
    observer, awaited = target.observer, {node.name for node in target.pair.nodes}
    while awaited and target.hold(1):
        with contextlib.suppress(LabError):
            counts = observer.ask(target.node, f"duet resource failcount show {resource}", 3).text
            for name in [name for name in awaited if f"{name}: INFINITY" in counts]:
                observer.record.failed_starts.append(Event(name, observer.now()))
                awaited.remove(name)


def _promise(target: Target) -> None:
    """Cuts the active node's power once both nodes have said OK for long enough. The other one must then serve: the
    first may boot again within the bound, and that would hide a takeover that fails."""
    observer, nodes = target.observer, target.pair.nodes
    ok_since = observer.now()
    while observer.now() - ok_since < OK_BEFORE_CUT:
        if not target.hold(1) or target.time_left() < BOUNDS["web"]:
            raise LabError(f"the health was not OK for {OK_BEFORE_CUT} s")
        if any(not node.is_on() or observer.ask(node, "duet status --check", 3).status != 0 for node in nodes):
            ok_since = observer.now()
    active, peer = nodes if holds(nodes[0], VIP) else reversed(nodes)
    target.undo.callback(active.start)
    at, fetch = observer.now(), ["curl", "-fsm", "1", f"http://{VIP}/"]
    observer.record.steps.append(Applied("power-cut", active.name, at, at + target.time_left()))
    active.crash()
    try:
        procs.wait_until(lambda: holds(peer, VIP) and target.pair.lab.host(fetch, check=False).returncode == 0,
                         BOUNDS["web"], "the other node serves", 0.5)
    except LabError:
        observer.record.broken_promises.append(Event(active.name, at))


def _drop(match: str, target: Target, undo: contextlib.ExitStack | None = None) -> None:
    """The bridge drops packets between the nodes; both still reach the host and the clients."""
    table = f"table bridge soak{threading.get_native_id()}"
    rule = match.format(address=target.node.spec.address)
    if target.pair.two_hosts:  # the way to the other node's host leads over this bridge too
        hosts = ", ".join(node.spec.host_address for node in target.pair.nodes)
        rule = f"ip saddr {{ {hosts} }} accept; ip daddr {{ {hosts}, 224.0.0.0/4 }} accept; {rule}"
    target.pair.lab.host(["nft", f"{table} {{ chain lose {{ type filter hook forward priority 0; {rule} drop; }}; }}"])
    (undo or target.undo).callback(target.pair.lab.host, ["nft", f"delete {table}"])


def _flap(target: Target) -> None:
    while True:
        with contextlib.ExitStack() as undo:
            _drop("ether type ip", target, undo)
            target.hold(1.5)
        if not target.hold(1.5):
            return


def _unplug(target: Target) -> None:
    target.undo_in_this_boot(target.node.plug)
    target.node.unplug()


def _pause(target: Target) -> None:
    target.undo_in_this_boot(target.node.thaw)
    target.node.freeze()


def _power_cut(target: Target) -> None:
    target.undo.callback(target.start_node)
    target.node.crash()


def _host_power_cut(target: Target) -> None:
    host = Host(target.node)
    target.undo.callback(host.repair, target.pair.journal)
    host.cut_power()


def _host_unplug(target: Target) -> None:
    host = Host(target.node)
    target.undo.callback(host.plug)
    host.unplug()


def _kill_virtd(target: Target) -> None:
    target.undo.callback(fencehost.start, target.node.host, target.pair.journal)
    fencehost.stop(target.pair.journal, target.node.host)


def _stop_virtd(target: Target) -> None:
    process = target.pair.journal.last_process(target.node.host.process("fence_virtd"))
    if process is None:
        raise LabError("duet-virtd does not run")
    pid, start = process
    target.undo.callback(procs.kill, pid, start, signal.SIGCONT)
    procs.kill(pid, start, signal.SIGSTOP)


def _standby(target: Target) -> None:
    def end() -> None:
        for node in (target.node, target.peer):
            with contextlib.suppress(LabError):
                if target.command(f"duet node unstandby {target.node.name}", node):
                    return
    target.command(f"duet node standby {target.node.name}")
    target.undo.callback(end)


def _changes(target: Target) -> None:
    """Commits changes that are large enough to need new disk blocks and full-sized packets."""
    for number in range(10):
        value = "$(head -c 2000 /dev/urandom | base64 -w0)"
        if not target.command(f"duet node attribute {target.node.name} text{number}={value}"):
            return


def _reloads(target: Target) -> None:
    for _ in range(6):
        target.command("systemctl reload duetd")
        time.sleep(1.5)


def _cluster_stop(target: Target) -> None:
    target.undo_in_this_boot(partial(target.node.sh, "systemctl start --no-block corosync duetd"))
    target.command("duet cluster stop")


def _routine(script: str, target: Target) -> None:
    """Runs a routine command and ignores its result, because the other step may keep systemd or dpkg waiting."""
    target.observer.ask(target.node, script, _ANSWER_WITHIN)


def _upgrade(target: Target) -> None:
    target.pair.drifts.append((target.node, f"dpkg -s duet | grep -q 'install ok installed' || dpkg -i {PACKAGE}"))
    _routine(f"dpkg -i {PACKAGE}", target)


def _stop_units(target: Target) -> None:
    target.undo_in_this_boot(partial(target.node.sh, f"systemctl start --no-block duetd {_HELPERS}"))
    _routine("systemctl stop 'duet*'", target)


def _fence(target: Target) -> None:
    target.undo.callback(target.start_node)
    target.command(f"duet stonith fence {target.node.name} --off --yes", target.peer)


ACTIONS: dict[str, Callable[[Target], object]] = {
    "kill-haproxy": partial(_kill, "haproxy"),
    "stop-haproxy": partial(_stop, "haproxy"),
    "kill-postgres": lambda target: target.pair.database.kill_postmaster(target.node),
    "delete-address": lambda target: target.shell(f"ip address delete {VIP}/{PREFIX} dev eth0"),
    "second-copy": _second_copy,
    "lose-carrier": lambda target: target.shell("ip link set switch0 down", "ip link set switch0 up"),
    "break-config": partial(_drift, f"echo '  blance roundrobin' >>{HAPROXY_CFG}",
                            f"sed -i /blance/d {HAPROXY_CFG}"),
    "mask-unit": partial(_drift, "systemctl mask haproxy", "systemctl unmask haproxy"),
    "take-port": _take_port,
    "no-name": partial(_deprive_haproxy, f"sed -i /{BACKEND_NAME}/d /etc/hosts", ADD_NAME),
    "no-file": partial(_deprive_haproxy, f"mv {ERROR_PAGE} {ERROR_PAGE}.away", f"mv {ERROR_PAGE}.away {ERROR_PAGE}"),
    "no-port": partial(_on_both_nodes, "systemd-run -q --collect -u seizer -p Type=forking soak-seize-port",
                       "systemctl stop seizer"),
    "no-interface": partial(_on_both_nodes, "ip link delete svc0", ADD_INTERFACE),
    "promise": _promise,
    "kill-duetd": partial(_kill, "duetd"),
    "stop-duetd": partial(_stop, "duetd"),
    "break-duetd": partial(_break, "duetd"),
    "kill-execd": partial(_kill, "duet-execd"),
    "stop-execd": partial(_stop, "duet-execd"),
    "break-execd": partial(_break, "duet-execd"),
    "kill-corosync": partial(_kill, "corosync"),
    "stop-corosync": partial(_stop, "corosync"),
    "kill-helpers": partial(_kill, _HELPERS),
    "stop-helpers": partial(_stop, _HELPERS),
    "kill-virtd": _kill_virtd,
    "stop-virtd": _stop_virtd,
    "hang-journal": _hang_journal,
    "hang-dbus": partial(_stop, "dbus-daemon"),
    "full-run": _full_run,
    "full-disk": lambda target: target.undo.enter_context(target.disk.full()),
    "read-only-disk": lambda target: target.undo.enter_context(target.disk.read_only()),
    "hang-disk": lambda target: target.undo.enter_context(target.disk.hung()),
    "cut": partial(_drop, "ether type ip"),
    "one-way-cut": partial(_drop, "ip saddr {address}"),
    "loss": partial(_drop, "numgen random mod 100 < 20"),
    "flap": _flap,
    "small-mtu": partial(_drop, "ip length > 1000"),
    "unplug": _unplug,
    "pause": _pause,
    "power-cut": _power_cut,
    "host-power-cut": _host_power_cut,
    "host-unplug": _host_unplug,
    "standby": _standby,
    "move": lambda target: target.command("duet resource move hagroup --wait=30"),
    "switchover": lambda target: target.command("duet resource move db-clone --promoted --wait=30"),
    "restart": lambda target: target.command("duet resource restart haproxy --wait=30"),
    "refresh": lambda target: target.command("duet resource refresh"),
    "changes": _changes,
    "secret": lambda target: target.command(f"echo {secrets.token_hex(8)} | duet resource update login password=-"),
    "reloads": _reloads,
    "daemon-reload": lambda target: target.command("systemctl daemon-reload"),
    "cluster-stop": _cluster_stop,
    "reboot": lambda target: target.command("systemctl start --no-block --job-mode=replace-irreversibly reboot.target"),
    "fence": _fence,
    "restart-haproxy": partial(_routine, "systemctl try-restart haproxy"),
    "reload-haproxy": partial(_routine, "systemctl try-reload-or-restart haproxy"),
    "upgrade": _upgrade,
    "rename-host": lambda target: target.shell("hostname renamed.lab.example", f"hostname {target.node.name}"),
    "restart-corosync": partial(_routine, "systemctl try-restart corosync"),
    "restart-units": partial(_routine, "systemctl try-restart 'duet*'"),
    "stop-units": _stop_units,
}
