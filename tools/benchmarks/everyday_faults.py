# SPDX-License-Identifier: Apache-2.0
"""The faults of `tools/bench --only everyday`. Each returns once a cause that passes by itself has passed."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

from lab import fencehost, hypervisor, procs
from lab.lab import Lab
from lab.node import Node
from lab.settings import BACKENDS, PREFIX, VIP

CONFIG = "/etc/haproxy/haproxy.cfg"
PASSING = 8  # seconds; longer than either manager needs to react


@dataclass
class Scene:
    """The pair just before a fault."""
    lab: Lab
    active: Node
    idle: Node

    @property
    def nodes(self) -> tuple[Node, Node]:
        """The idle node is first, so that a fault of both does not begin with a takeover."""
        return self.idle, self.active

    def on_both(self, script: str) -> None:
        """Runs a script on each node."""
        for node in self.nodes:
            node.sh(script)


class Fault(NamedTuple):
    """One row. `harm` is a function, or a script for the active node."""
    text: str
    harm: Callable[[Scene], object] | str
    under_keepalived: str = ""  # the script, where it differs
    watched: float = 1  # seconds after the harm in which a served page does not yet mean that all is over


def _reboot(scene: Scene) -> None:
    boot = scene.active.init()
    scene.active.sh("systemctl reboot", check=False)
    procs.wait_until(lambda: hypervisor.init_pid(scene.lab.settings, scene.active.spec) != boot, 120, "shutdown", 0.2)


def _unplug(seconds: float, *nodes: Node) -> None:
    ports = [node.unplug() for node in nodes]
    time.sleep(seconds)
    for node, port in zip(nodes, ports):
        node.plug(port)


def _power_failure(scene: Scene, *returning: Node) -> None:
    """The fence host is down meanwhile, or the last node could have the first one powered on again."""
    fencehost.stop(scene.lab.journal())
    for node in scene.nodes:
        node.crash()
    fencehost.start(scene.lab.settings, scene.lab.journal())
    for node in returning:
        node.start()


def _late_name(scene: Scene) -> None:
    scene.on_both("sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf; sed -i '/ web1$/d' /etc/hosts; "
                  f"sed -i 's/{BACKENDS['web1']}:/web1:/' {CONFIG}")
    _power_failure(scene, *scene.nodes)
    time.sleep(PASSING)
    scene.on_both(f"echo {BACKENDS['web1']} web1 >>/etc/hosts")


def _missing_file(scene: Scene) -> None:
    scene.on_both(f"mv {CONFIG} {CONFIG}.away; systemctl --no-block restart haproxy")
    time.sleep(PASSING)
    scene.on_both(f"mv {CONFIG}.away {CONFIG}")


def _no_fence_host(scene: Scene) -> None:
    fencehost.stop(scene.lab.journal())
    scene.active.crash()


def _late_fence_host(scene: Scene) -> None:
    _no_fence_host(scene)
    time.sleep(PASSING)
    fencehost.start(scene.lab.settings, scene.lab.journal())


_KILL = "systemctl kill --signal=KILL --kill-whom=main"
FAULTS = {
    "cable": Fault("cable pulled", lambda scene: scene.active.unplug()),
    "freeze": Fault("node frozen", lambda scene: scene.active.freeze()),
    "power": Fault("power cut", lambda scene: scene.active.crash()),
    "idle_power": Fault("power cut of the idle node", lambda scene: scene.idle.crash(), watched=4),
    "split": Fault("the nodes lose contact", lambda scene: scene.lab.cut_nodes(True), watched=5),
    "flap": Fault("cable pulled for 1 s", lambda scene: _unplug(1, scene.active), watched=3),
    "switch": Fault(f"both cables pulled for {PASSING} s", lambda scene: _unplug(PASSING, *scene.nodes), watched=4),
    "network": Fault("network restarted", "ip link set eth0 down; ip address flush dev eth0; sleep 0.5; "
                     "systemctl restart lab-network", watched=4),
    "address": Fault("address deleted", f"ip address del {VIP}/{PREFIX} dev eth0"),
    "killed": Fault("haproxy killed", f"{_KILL} haproxy"),
    "hung": Fault("haproxy hung", "systemctl kill --signal=STOP haproxy"),
    "stopped": Fault("haproxy stopped", "systemctl stop haproxy"),
    "bad_config": Fault("haproxy restarted with a bad configuration",
                        f"echo mistake >>{CONFIG}; systemctl --no-block restart haproxy"),
    "switchover": Fault("planned switchover", "duet node standby $(uname -n)", "systemctl stop keepalived"),
    "reboot": Fault("reboot", _reboot),
    "manager": Fault("duetd, or keepalived's main process, killed", f"{_KILL} duetd", f"{_KILL} keepalived", 4),
    "heartbeat": Fault("corosync, or keepalived's VRRP process, killed", f"{_KILL} corosync",
                       "kill -9 $(cat /run/vrrp.pid)", 4),
    "file": Fault(f"haproxy restarted on both nodes, a file missing for {PASSING} s", _missing_file),
    "name": Fault(f"power failure of both nodes, a name unknown for {PASSING} s", _late_name),
    "late_fence_host": Fault(f"power cut, the fence host down for {PASSING} s", _late_fence_host),
    "no_fence_host": Fault("power cut, the fence host stays down", _no_fence_host),
    "lone_boot": Fault("power failure of both nodes, only one boots", lambda scene: _power_failure(scene, scene.idle)),
}
