# SPDX-License-Identifier: Apache-2.0
"""The faults and commands of a soak, and what the judges allow for each. soak.md states the same for people."""

from enum import Enum
from typing import NamedTuple


class Place(Enum):
    """What a step affects."""
    NODE = "node"
    LINK = "link"  # between the nodes
    HOST = "host"


class Kind(NamedTuple):
    """The properties of one kind of step. All times are seconds."""
    lasts: bool = False  # the step stays in effect until it is undone
    impairs: bool = False  # the affected place cannot be relied on for a takeover
    fence_after: float | None = None  # the step justifies a fencing once it has lasted this long
    delay: float = 0  # added to the bound of an outage
    place: Place = Place.NODE
    housekeeping: bool = False  # duetd must go on answering
    kills_duetd: bool = False
    blocks: bool = False  # the node is lost together with its fence device, so nothing may be taken over
    services: tuple[str, ...] = ("web", "front", "database")  # the services that need what the step impairs
    only_starts: bool = False  # the step does not impair a service that already runs on its node
    leaves: bool = False  # the step's node leaves the cluster
    group_only: bool = False  # the step needs a node on which haproxy does not run
    silences: bool = False  # a node is not heard by its peer, which cannot know whether it still serves
    blinds: bool = False  # Duet does not watch the resources of the step's node
    fails_starts: str = ""  # the resource that can start on neither node while the step lasts


_SICK = Kind(lasts=True, impairs=True, housekeeping=True)
_SICK_DISK = _SICK._replace(services=("database",))  # the database's agent stores promotion scores
_LOST = Kind(lasts=True, impairs=True, fence_after=2, delay=10, silences=True)
_BAD_LINK = Kind(lasts=True, impairs=True, fence_after=2, delay=30, place=Place.LINK, silences=True)
_WATCHDOG = 15  # WatchdogSec and TimeoutAbortSec of the daemons' units
_DRIFT = Kind(lasts=True, impairs=True, services=("web", "front"))

# These faults apply to the node that does not run the haproxy group.
DRIFTS = {"break-config": _DRIFT, "mask-unit": _DRIFT, "take-port": _DRIFT._replace(group_only=True)}
FAULTS = {
    "kill-haproxy": Kind(),
    "stop-haproxy": Kind(lasts=True),
    "kill-postgres": Kind(impairs=True, services=("database",)),
    "delete-address": Kind(),
    "second-copy": Kind(lasts=True, group_only=True),
    "lose-carrier": Kind(lasts=True, impairs=True, services=("front",)),
    **DRIFTS,
    "kill-duetd": Kind(kills_duetd=True, blinds=True),
    "stop-duetd": Kind(lasts=True, delay=_WATCHDOG, kills_duetd=True, blinds=True),
    "break-duetd": Kind(lasts=True, impairs=True, fence_after=25, delay=35, kills_duetd=True, blinds=True),
    "kill-execd": Kind(blinds=True),
    "stop-execd": Kind(lasts=True, delay=_WATCHDOG, blinds=True),
    "break-execd": Kind(lasts=True, impairs=True, fence_after=20, delay=55, blinds=True),
    "kill-corosync": Kind(impairs=True, fence_after=0, delay=10, silences=True),
    "stop-corosync": _LOST,
    "kill-helpers": Kind(housekeeping=True),
    "stop-helpers": Kind(lasts=True),
    "kill-virtd": Kind(lasts=True, impairs=True, delay=30, place=Place.HOST),
    "stop-virtd": Kind(lasts=True, impairs=True, delay=30, place=Place.HOST),
    "hang-journal": Kind(lasts=True, housekeeping=True),
    "hang-dbus": Kind(lasts=True, housekeeping=True),
    "full-run": _SICK._replace(only_starts=True),
    "full-disk": _SICK_DISK,
    "read-only-disk": _SICK_DISK,
    "hang-disk": _SICK_DISK,
    "cut": _BAD_LINK,
    "one-way-cut": _BAD_LINK,
    "loss": _BAD_LINK,
    "flap": _BAD_LINK,
    "small-mtu": _BAD_LINK,
    "unplug": _LOST,
    "pause": _LOST,
    "power-cut": Kind(lasts=True, impairs=True, fence_after=0),
}
# These faults need two hosts. When a host's cable is back, each node may still be trying to fence the other.
HOST_FAULTS = {
    "host-power-cut": Kind(lasts=True, impairs=True, fence_after=0, blocks=True),
    "host-unplug": _BAD_LINK._replace(blocks=True),
}
COMMANDS = {
    "standby": Kind(lasts=True, impairs=True),
    "move": Kind(),
    "switchover": Kind(),
    "restart": Kind(),
    "refresh": Kind(),
    "changes": Kind(),
    "secret": Kind(),
    "reloads": Kind(delay=10),
    "daemon-reload": Kind(),
    "cluster-stop": Kind(lasts=True, impairs=True, leaves=True),
    "reboot": Kind(impairs=True),
    "fence": Kind(lasts=True, impairs=True, fence_after=0),
}
# What administrators and packages do without asking Duet.
ROUTINE = {
    "restart-haproxy": Kind(),
    "reload-haproxy": Kind(),
    "upgrade": Kind(delay=10),
    "rename-host": Kind(lasts=True),
    "restart-corosync": Kind(impairs=True, leaves=True),
    "restart-units": Kind(impairs=True, leaves=True),
    "stop-units": Kind(lasts=True, impairs=True, leaves=True),
}
# Passing causes apply to both nodes. The second address starts after haproxy, so it needs haproxy too.
PASSING = {
    **dict.fromkeys(("no-name", "no-port", "no-file"),
                    Kind(lasts=True, fails_starts="haproxy", services=("web", "front"))),
    "no-interface": Kind(lasts=True, fails_starts="front", services=("front",)),
}
KINDS = FAULTS | HOST_FAULTS | PASSING | COMMANDS | ROUTINE | {"promise": Kind(lasts=True)}
