# SPDX-License-Identifier: Apache-2.0
"""A common interface to Duet and Pacemaker, for stage.py. Each takes a whole configuration in one change."""

import json
from xml.etree import ElementTree

from lab import procs

from .cluster import DEVICE
from .scenario import FIRST, SECOND, Colocation, Group, Location, Move, Order, Resource

TIMEOUT = "120s"  # of every operation: it includes the wait for the cue
# Seconds for one of Pacemaker's commands or elections, which are slow beside other labs. It only ends a hang.
PACEMAKER_PATIENCE = 300
# A container reboots before its fencing is confirmed, and Pacemaker then sometimes fences it again.
STAYS_OFF = {"pcmk_reboot_action": "off"}


def _of_kind(statements, kind):
    return [statement for statement in statements if isinstance(statement, kind)]


def _feed(node, argv, text):
    """Runs a command in the node with `text` on its standard input."""
    return node.run(argv, stdin=None, input=text)


class Duet:
    """The cluster under test, with its fence device and nothing else."""

    name = "Duet"

    def __init__(self, cluster):
        self.cluster, self.lab = cluster, cluster.lab
        cluster.pair()
        cluster.duet(SECOND, DEVICE)
        cluster.duet(SECOND, ["stonith", "update", "vmfence", *map("=".join, STAYS_OFF.items())])
        cluster.wait_settled()
        self.empty = json.loads(cluster.duet(SECOND, "config --output-format=json").stdout)

    def configure(self, statements):
        """Makes these statements the whole configuration, and carries out their moves."""
        resources = [{"id": item.id, "agent": "ocf:labtest:Actor", "parameters": {}, "meta": item.meta,
                      "operations": [{"action": action, "options": options} for action, options in item.operations]}
                     for item in _of_kind(statements, Resource)]
        groups = [{"id": item.id, "members": item.members, "meta": item.meta} for item in _of_kind(statements, Group)]
        constraints = {
            "location": [{"id": item.key(), "resource": item.id, "node": item.node, "score": item.score,
                          "lifetime": "0s"} for item in _of_kind(statements, Location)],
            "colocation": [{"id": item.key(), "resource": item.id, "with": item.other, "score": item.score}
                           for item in _of_kind(statements, Colocation)],
            "order": [{"id": item.key(), **vars(item)} for item in _of_kind(statements, Order)]}
        config = {**self.empty, "operation_defaults": {"timeout": TIMEOUT}, "resources": resources, "groups": groups,
                  "constraints": constraints}
        _feed(self.lab.node(SECOND), ["duet", "config", "restore", "-", "--yes"], json.dumps(config))
        for move in _of_kind(statements, Move):
            self.cluster.duet(SECOND, f"resource move {move.id} {move.node}", check=False)  # a refusal is an outcome

    def is_idle(self):
        """Whether both nodes have joined and nothing is under way."""
        status = self.cluster.try_status(SECOND)
        if not status or status["fencing"]["pending"]:
            return False
        online = all(self.cluster.is_online(name, status=status) for name in self.lab.nodes)
        # Exit code 1 means that nothing is under way, but a resource is blocked.
        return online and self.cluster.duet(SECOND, "status wait 2", check=False).returncode in (0, 1)

    def rejoin(self):
        """Does nothing, because Duet starts at boot."""

    def report(self):
        """Diagnostic output for a failed test."""
        return self.cluster.text_status(SECOND)

    def clean_up(self):
        """Forgets all failures."""
        self.cluster.duet(SECOND, "resource cleanup")


def _add(parent, tag, identifier, **attributes):
    """Adds an element to the CIB. Each `_` in an attribute name becomes `-`."""
    return ElementTree.SubElement(parent, tag, {name.replace("_", "-"): value for name, value in attributes.items()},
                                  id=identifier)


def _add_pairs(parent, tag, owner, pairs):
    block = _add(parent, tag, f"{owner}-{tag}")
    for name, value in pairs.items():
        _add(block, "nvpair", f"{owner}-{name}", name=name, value=value)


def _add_resources(section, statements):
    device = _add(section, "primitive", "vmfence", type="fence_xvm", **{"class": "stonith"})
    _add_pairs(device, "instance_attributes", "vmfence", {"pcmk_host_map": "server1:Node1;server4:Node4", **STAYS_OFF})
    primitives = {}
    for item in _of_kind(statements, Resource):
        primitive = _add(section, "primitive", item.id, provider="labtest", type="Actor", **{"class": "ocf"})
        _add_pairs(primitive, "meta_attributes", item.id, item.meta)
        operations = ElementTree.SubElement(primitive, "operations")
        for number, (action, options) in enumerate(item.operations):
            _add(operations, "op", f"{item.id}-op{number}", name=action, **{"interval": "0s", **options})
        primitives[item.id] = primitive
    for item in _of_kind(statements, Group):
        group = _add(section, "group", item.id)
        _add_pairs(group, "meta_attributes", item.id, item.meta)
        for member in item.members:
            section.remove(primitives[member])
            group.append(primitives[member])


def _add_constraints(section, statements):
    _add(section, "rsc_location", "vmfence-place", rsc="vmfence", node=SECOND, score="INFINITY")
    for item in _of_kind(statements, Location):
        _add(section, "rsc_location", item.key(), rsc=item.id, node=item.node, score=item.score)
    for item in _of_kind(statements, Move):  # the constraint that `pcs resource move` creates
        _add(section, "rsc_location", f"cli-prefer-{item.id}", rsc=item.id, node=item.node, score="INFINITY",
             role="Started")
    for item in _of_kind(statements, Colocation):
        _add(section, "rsc_colocation", item.key(), rsc=item.id, with_rsc=item.other, score=item.score)
    for item in _of_kind(statements, Order):
        _add(section, "rsc_order", item.key(), **{**vars(item), "symmetrical": str(item.symmetrical).lower()})


class Pacemaker:
    """Debian's Pacemaker in a lab of its own, with the original fence_xvm and fence_virtd."""

    name = "Pacemaker"
    # Pacemaker must not throttle operations, or a delay under load would look like an ordering constraint.
    PROPERTIES = {"node-action-limit": "500", "load-threshold": "0%"}

    def __init__(self, lab, journal):
        self.lab = lab
        lab.up(journal, "pacemaker")
        lab.wait_corosync(40)
        for node in lab.nodes.values():
            node.run(["systemctl", "start", "pacemaker"])
        procs.wait_until(self.is_idle, PACEMAKER_PATIENCE, "Pacemaker has elected its coordinator", 0.5)
        self.configure([])

    def _ask(self, *argv):
        return self.lab.node(SECOND).run(list(argv), check=False, timeout=PACEMAKER_PATIENCE).stdout.strip()

    def configure(self, statements):
        """Makes these statements the whole configuration."""
        config = ElementTree.Element("configuration")
        _add_pairs(ElementTree.SubElement(config, "crm_config"), "cluster_property_set", "options", self.PROPERTIES)
        nodes = ElementTree.SubElement(config, "nodes")
        for node in self.lab.nodes.values():
            _add(nodes, "node", str(node.spec.nodeid), uname=node.name)
        _add_resources(ElementTree.SubElement(config, "resources"), statements)
        _add_constraints(ElementTree.SubElement(config, "constraints"), statements)
        _add_pairs(ElementTree.SubElement(config, "op_defaults"), "meta_attributes", "defaults", {"timeout": TIMEOUT})
        _feed(self.lab.node(SECOND), ["cibadmin", "--replace", "--scope", "configuration", "--xml-pipe"],
              ElementTree.tostring(config, encoding="unicode"))

    def is_idle(self):
        """Whether both nodes have joined and the coordinator has no transition under way."""
        joined = self._ask("cibadmin", "--query", "--node-path", "--xpath",
                           "//node_state[@crmd='online' and @join='member']")
        if len(joined.splitlines()) != len(self.lab.nodes):
            return False
        coordinator = self._ask("crmadmin", "--dc_lookup", "--quiet", "--timeout=2000")
        return bool(coordinator) and "S_IDLE" in self._ask("crmadmin", "--status", coordinator, "--timeout=2000")

    def rejoin(self):
        """Starts Pacemaker on the fenced node, where it is not enabled at boot."""
        self.lab.node(FIRST).run(["systemctl", "start", "pacemaker"])

    def report(self):
        """Diagnostic output for a failed test."""
        log = "journalctl -b -q -n 40 -u pacemaker -u corosync"
        return "\n".join([self._ask("crm_mon", "-1"), *(node.sh(log, check=False) for node in self.lab.nodes.values())])

    def clean_up(self):
        """Forgets all failures."""
        self._ask("crm_resource", "--cleanup")
