# SPDX-License-Identifier: Apache-2.0
"""Everyday faults of a haproxy pair, under `duet init --on-both` and under keepalived with a tracking script."""

import json
import random
import socket
import time
from collections.abc import Sequence
from pathlib import Path

from lab import example, fencehost, network, procs
from lab.journal import Journal
from lab.node import Node
from lab.settings import PREFIX, VIP, LabError
from lab.watch import Seen, Watch

from .bench import CHECK, Bench, StatelessDuetPair
from .everyday_faults import CONFIG, FAULTS, Fault, Scene
from .keepalived_bench import CONF

LIMIT = 30  # seconds for the service to return by itself
FAILED = "ERROR"  # a remark that makes tools/bench exit with 1
_URL = CHECK["check-url"]
_VRRP = 112  # the IP protocol

# The times are the defaults of Duet's check. The script has no weight, because with nopreempt that would move nothing.
_SCRIPT = f"""global_defs {{
    enable_script_security
    script_user root
}}
vrrp_script alive {{
    script "/usr/bin/curl -sf -o /dev/null {_URL}"
    interval 1
    timeout 1
    fall 3
    rise 1
}}
"""
# Unicast, as corosync: the lab's split cuts only that.
_INSTANCE = """    unicast_peer {{
        {peer}
    }}
    track_script {{
        alive
    }}
"""
# keepalived restarts nothing, and by default systemd gives up after five starts.
_KEEP_RESTARTING = "[Unit]\nStartLimitIntervalSec=0\n[Service]\nRestart=always\n"


def is_stateless(bench: Bench) -> bool:
    """Whether the pair is Duet's without a fence device."""
    return isinstance(bench.pair, StatelessDuetPair)


def _set_up(bench: Bench, journal: Journal, build_dir: str) -> None:
    first, second = bench.lab.nodes.values()
    if bench.pair.tool == "duet":
        bench.lab.up(journal, build_dir=build_dir, cluster=False, enable=False, files=example.files())
        fencing = "--stateless" if is_stateless(bench) else "--fence-map=server1:Node1;server4:Node4"
        bench.tool(first.name, "init", "Pair", second.name, f"--token={second.sh('duet token')}",
                   fencing, f"--vip={VIP}/{PREFIX}", "--service=haproxy", f"--check-url={_URL}", "--on-both", "--wait")
        return
    bench.lab.up(journal, "keepalived", cluster=False, files=example.files())
    for priority, node, peer in ((101, first, second), (100, second, first)):
        node.write("/etc/keepalived/keepalived.conf", _SCRIPT + CONF.format(
            priority=priority, address=f"{VIP}/{PREFIX}", interval=1,
            instance=_INSTANCE.format(peer=peer.spec.address)))
        for unit in ("haproxy", "keepalived"):
            node.write(f"/etc/systemd/system/{unit}.service.d/restart.conf", _KEEP_RESTARTING)
        node.sh("systemctl enable --now haproxy keepalived")


def _status(node: Node) -> str:
    return str(node.sh("duet status --full 2>&1", check=False)) if node.power() == "running" else ""


def _is_well(bench: Bench, node: Node) -> bool:
    if node.run(["curl", "-sf", "-m", "1", _URL], check=False).returncode != 0:
        return False
    if bench.pair.tool != "duet":
        return True
    status = json.loads(node.sh("duet status --output-format=json", check=False) or "{}")
    return bool(status.get("health", {}).get("state") == "ok")


def _settle(bench: Bench) -> Scene:
    """Waits until one node serves and the other one could."""
    def scene() -> Scene | None:
        by_role = {bench.serves(node): node for node in bench.lab.nodes.values() if _is_well(bench, node)}
        return Scene(bench.lab, by_role[True], by_role[False]) if len(by_role) == 2 else None
    procs.wait_until(scene, 60, "a healthy pair", 0.5)
    time.sleep(2)  # for a check of the haproxy that has just started
    found: Scene = procs.wait_until(scene, 60, "a healthy pair", 0.5)
    return found


def _repair(bench: Bench, journal: Journal) -> None:
    """What a person does afterwards, whatever the fault was."""
    def repaired() -> bool:
        try:
            for node in bench.lab.nodes.values():
                if node.power() == "paused":
                    node.thaw()
                if not node.is_on():
                    node.start()
                node.wait_booted()
                node.plug()
                node.write(CONFIG, Path(example.files()[CONFIG][0]).read_bytes())
                node.sh("systemctl kill --signal=CONT haproxy", check=False)
                if bench.pair.tool != "duet":
                    node.sh("systemctl start haproxy keepalived")
                else:
                    node.sh("corosync-cmapctl -C all")  # a freeze that no fencing ends leaves a warning for minutes
            if bench.pair.tool == "duet":
                bench.lab.node("server1").sh("duet node unstandby --all && duet status | grep -F 'Online: [ server1 "
                                             "server4 ]' && duet resource cleanup")
        except LabError:  # a node can still be joining, or be fenced now that the fence host is back
            return False
        return True
    bench.lab.cut_nodes(False)
    fencehost.start(bench.lab.settings, journal)
    procs.wait_until(repaired, 90, "the repair", 1)


def await_advertisement(node: Node) -> None:
    """Returns when the node hears the other one's keepalived."""
    with network.entered(f"/proc/{node.init()}/ns/net"):
        listener = socket.socket(socket.AF_INET, socket.SOCK_RAW, _VRRP)
    with listener:
        listener.settimeout(5)
        listener.recv(1)


def returns(watch: Watch, watched: float) -> bool:
    """Whether the service is back within LIMIT. A page in the first `watched` seconds does not count."""
    time.sleep(watched)
    try:
        watch.wait_served(LIMIT - watched)
        time.sleep(1.5)  # the service may be interrupted again
        watch.wait_served(LIMIT)
    except LabError:
        return False
    return True


def note_outage(bench: Bench, row: str, seen: Seen, returned: bool) -> None:
    """The length of the outage, or that it has not ended."""
    if returned:
        bench.note(row, seen.gap())
    else:
        bench.remark(row, f"not back by itself within {LIMIT} s")


def _measure(bench: Bench, fault: Fault, row: str, phase: float) -> None:
    """The fault comes `phase` seconds after an advertisement; Duet's token has a much shorter period."""
    is_duet, scene = bench.pair.tool == "duet", _settle(bench)
    harm = fault.harm if is_duet else fault.under_keepalived or fault.harm
    with Watch(bench.lab) as watch:
        if not is_duet:
            await_advertisement(scene.idle)
        time.sleep(phase)
        if isinstance(harm, str):
            scene.active.sh(harm)
        else:
            harm(scene)
        returned = returns(watch, fault.watched)
        seen = watch.stop()
    if seen.both:
        bench.remark(row, "address on both nodes")
    if is_duet and not is_stateless(bench):
        seen.check_exclusive()
    note_outage(bench, row, seen, returned)
    if is_duet and not returned:
        bench.progress.say(_status(scene.idle))
    if is_duet and any(fencehost.switched_off(line) for _, line in seen.fence):
        bench.remark(row, "a node powered off")


def everyday(bench: Bench, journal: Journal, build_dir: str, rounds: int, names: Sequence[str] = ()) -> None:
    """Measures the faults with these names, or all. After an error the remaining rows get a new lab."""
    is_usable = False
    for name in names or FAULTS:
        row = f"everyday: {FAULTS[name].text}"
        # keepalived's outage varies by a second with the phase, so the rounds are spread evenly over that second.
        # The random offset keeps the time that it takes to cause a fault from favouring either side.
        offset = random.random()
        for number in range(rounds):
            if not is_usable:
                _set_up(bench, journal, build_dir)
            try:
                _measure(bench, FAULTS[name], row, (number + offset) / rounds)
                _repair(bench, journal)
                is_usable = True
            except (LabError, TimeoutError) as problem:
                bench.remark(row, FAILED)
                bench.progress.say(str(problem))
                if bench.pair.tool == "duet":
                    bench.progress.say("\n".join(map(_status, bench.lab.nodes.values())))
                is_usable = False
