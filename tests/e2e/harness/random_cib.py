# SPDX-License-Identifier: Apache-2.0
"""Two-node CIBs from a seed: a configuration, and then changes and faults for the cluster that it has become."""

import itertools
import random
from xml.etree import ElementTree

NODES = ("n1", "n2")
AGENT = {"class": "ocf", "provider": "pacemaker", "type": "Stateful"}
VALUES = ("2", "10", "9.5", "1.10", "1.9", "010", "abc", "ABC", "10x", "-3")


class RandomCib:
    """`root` is the document. Replace it with the settled one before disturb()."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.ids = (f"e{number}" for number in itertools.count())
        # Sums of distinct powers of two are never equal, so no placement is a tie.
        self.scores = self.random.sample([2 ** power for power in range(2, 18)], 16)
        self.root = ElementTree.Element("cib", {"validate-with": "pacemaker-3.9", "admin_epoch": "0", "epoch": "1",
                                                "num_updates": "0", "have-quorum": "1", "dc-uuid": "1",
                                                "crm_feature_set": "3.10.0"})
        configuration = ElementTree.SubElement(self.root, "configuration")
        for section in ("crm_config", "nodes", "resources", "constraints", "rsc_defaults", "tags"):
            ElementTree.SubElement(configuration, section)
        ElementTree.SubElement(self.root, "status")
        self.tops, self.promotable = [], []
        for number, name in enumerate(NODES, 1):
            self._set(self._add("nodes", "node", id=number, uname=name), "rack", self._one(*VALUES), "instance")
        self._add("resources", "primitive", id="plug", type="fence_xvm", **{"class": "stonith"})
        self._add("resources", "template", id="like", **AGENT)
        for name in "abcd"[:self.random.randint(2, 4)]:
            self._resource(name)
        if self._chance(0.5):
            self._set("rsc_defaults", "resource-stickiness", self._one(1, 1001, 99001))
        for _ in range(self.random.randint(0, 2)):
            self._one(self._order, self._colocation, self._rule, self._location_of_many)()

    def _one(self, *choices):
        return self.random.choice(choices)

    def _chance(self, share):
        return self.random.random() < share

    def _find(self, name):
        found = self.root.find(f"configuration//*[@id='{name}']")
        return self.root.find(f"configuration/{name}") if found is None else found

    def _add(self, parent, tag, **attributes):
        attributes = {name.replace("_", "-"): str(value) for name, value in attributes.items() if value is not None}
        return ElementTree.SubElement(self._find(parent) if isinstance(parent, str) else parent, tag,
                                      {"id": next(self.ids), **attributes})

    def _set(self, owner, name, value, kind="meta"):
        self._add(self._add(owner, f"{kind}_attributes"), "nvpair", name=name, value=value)

    def _primitive(self, parent, name):
        uses_template = parent == "resources" and self._chance(0.5)
        primitive = self._add(parent, "primitive", id=name, **({"template": "like"} if uses_template else AGENT))
        operations = ElementTree.SubElement(primitive, "operations")
        for interval in (10, 20):
            role = "Promoted" if interval == 20 and parent in self.promotable else None
            self._add(operations, "op", name="monitor", interval=interval, role=role,
                      timeout=self._one(20, "1min", "INFINITY"),
                      on_fail=self._one(None, None, None, "ignore", "ignore", "stop", "block", "fence", "standby"))
        if self._chance(0.4):
            self._set(primitive, "migration-threshold", self._one(1, 2))

    def _resource(self, name):
        kind = self._one("primitive", "primitive", "group", "clone", "promotable")
        self.tops.append(name)
        if kind == "primitive":
            self._primitive("resources", name)
        else:
            self._add("resources", "group" if kind == "group" else "clone", id=name)
        if kind == "promotable":
            self.promotable.append(name)
            self._set(name, "promotable", "true")
            for node, score in zip("12", self.random.sample((1, self.scores.pop() + 1), 2)):
                self._set(node, f"master-{name}1", score, "instance")
        for number in {"primitive": "", "group": "12"}.get(kind, "1"):
            self._primitive(name, name + number)
        if kind in ("primitive", "group"):
            self._add("constraints", "rsc_location", rsc=name, node=self._one(*NODES), score=self.scores.pop())

    def _pair(self):
        return sorted(self.random.sample(self.tops, 2))

    def _order(self):
        first, then = self._pair()
        self._add("constraints", "rsc_order", first=first, then=then, then_action="start",
                  first_action="promote" if first in self.promotable else "start", kind=self._one(None, "Optional"))

    def _colocation(self):
        leader, follower = self._pair()
        is_new = self.root.find(f".//rsc_colocation[@rsc='{follower}']") is None
        if is_new and self._find(follower).tag != "clone":
            self._add("constraints", "rsc_colocation", rsc=follower, with_rsc=leader,
                      with_rsc_role="Promoted" if leader in self.promotable else None,
                      score=self._one("INFINITY", "INFINITY", "-INFINITY", self.scores.pop()))

    def _rule(self):
        rule = self._add(self._add("constraints", "rsc_location", rsc=self._one(*self.tops)), "rule", score="-INFINITY")
        kind = self._one(None, "string", "integer", "number", "version")
        # Pacemaker 2.1.5 never ends a comparison of versions that are equal up to a letter.
        value = self._one("2", "9.5", "1.10", "1.9") if kind == "version" else self._one(*VALUES)
        self._add(rule, "expression", attribute=self._one("rack", "rack", "rack", "unset"), value=value, type=kind,
                  operation=self._one("lt", "gt", "lte", "gte", "eq", "ne"))

    def _tag(self):
        tag = self._add("tags", "tag")
        for name in self._pair():
            self._add(tag, "obj_ref", id=name)
        return tag.get("id")

    def _location_of_many(self):
        which = self._one({"rsc_pattern": "^[ac]$"}, {"rsc": self._tag()}, {"rsc": "like"})
        self._add("constraints", "rsc_location", node=self._one(*NODES), score="-INFINITY", **which)

    def _set_of_template(self):
        """Adds a constraint on a template, unless orders or colocations exist: a cycle has no defined result."""
        others = [name for name in self.tops
                  if self._find(name).tag != "clone" and not self._find(name).get("template")]
        if not others or any(one.tag != "rsc_location" for one in self._find("constraints")):
            return
        tag = self._one("rsc_order", "rsc_colocation")
        constraint = self._add("constraints", tag, score="INFINITY")
        for names in self._one([["like", others[0]]], [[others[0], "like"]], [["like"], others[:1]]):
            members = self._add(constraint, "resource_set", sequential=self._one("true", "true", "false"))
            for name in names:
                self._add(members, "resource_ref", id=name)

    def _exclusive(self):
        self._add("constraints", "rsc_location", rsc=self._one(*self.tops), node=self._one(*NODES), score=0,
                  resource_discovery="exclusive")

    def _target_roles(self):
        top = self._find(self._one(*self.tops))
        roles = ("Started", "Stopped", *(("Promoted", "Unpromoted") if top.get("id") in self.promotable else ()))
        for element in (top, *top.findall("primitive")):
            if self._chance(0.7):
                self._set(element, "target-role", self._one(*roles))

    def _standby(self):
        self._set(self._one(*"12"), "standby", "on", "instance")

    def _unmanage(self):
        self._set(self._one(*self.tops), "is-managed", "false")

    def disturb(self):
        """Changes the configuration, and returns the options with which crm_simulate adds faults to the history."""
        for _ in range(self.random.randint(0, 2)):
            self._one(self._order, self._colocation, self._rule, self._rule, self._target_roles, self._target_roles,
                      self._standby, self._unmanage, self._exclusive, self._location_of_many)()
        if self._chance(0.3):
            self._set_of_template()
        monitors = [f"{one.get('id')}@{node.get('uname')}" for node in self.root.iter("node_state")
                    for one in node.iter("lrm_rsc_op") if one.get("interval") != "0"]
        if not monitors or self._chance(0.4):
            return ["--node-fail=n2"] if self._chance(0.3) else []
        monitor = self._one(*sorted(monitors))
        resource, node = monitor.split("_")[0], monitor.split("@")[1]
        results = [f"{monitor}={self._one(1, 1, 7, 7, 5, 6)}"]
        if self._chance(0.2):
            results += [f"{resource}_stop_0@{node}=0", f"{resource}_start_0@{node}={self._one(0, 0, 1)}"]
        elif self._chance(0.4):  # the resource's other monitor succeeds afterwards
            results += [f"{other}=0" for other in monitors
                        if other != monitor and other.startswith(f"{resource}_") and other.endswith(node)]
        return [f"--op-inject={result}" for result in results]
