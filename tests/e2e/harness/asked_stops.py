# SPDX-License-Identifier: Apache-2.0
"""Which services a command line asks to stop, by the rule of docs/reference/changes.md.

This is a second reading of the rule. It knows the typed words and the exported configuration, and nothing of what Duet
answers or expects. A service is a primitive resource or the fencing of a node.
"""

import re

from lab.settings import NODES

NAMES = {node.name for node in NODES}
TAKES_NODES = re.compile(r"^((node|cluster) standby|cluster (stop|destroy|node (remove|delete))|"
                         r"node attribute(?=.* standby=on))\b")
# A change of such a configuration may take effect only with a later command.
HELD_BACK = re.compile(r"maintenance|is-managed")


def fencing_of(node):
    return f"the fencing of {node}"


def fencings(config):
    """The fencing of each node that an enabled device names. A device without a host map may know any node."""
    found = set()
    for device in config["devices"]:
        if device["meta"].get("target-role", "").lower() != "stopped":
            plugs = device["parameters"].get("pcmk_host_map")
            found |= NAMES & set(re.findall(r"([^;: ]+):", plugs)) if plugs else NAMES
    return set(map(fencing_of, found))


def _containers(config):
    return {**{group["id"]: group["members"] for group in config["groups"]},
            **{clone["id"]: [clone["child"]] for clone in config.get("clones", ())}}


def primitives(config, ids=None):
    """The primitives that these resources, groups and clones consist of; without ids, all."""
    known, containers = {resource["id"] for resource in config["resources"]}, _containers(config)
    if ids is None:
        return known
    return known.intersection(ids).union(*(primitives(config, containers[one]) for one in ids if one in containers))


def _with_dependents(config, ids):
    constraints = config["constraints"]
    ties = [pair for group in config["groups"] for pair in zip(group["members"], group["members"][1:])]
    ties += [(tie["with"], tie["resource"]) for tie in constraints["colocation"] if tie["score"] == "INFINITY"]
    ties += [(tie["first"], tie["then"]) for tie in constraints["order"] if tie["kind"] == "Mandatory"]
    found = primitives(config, ids)
    for _ in ties:  # no chain is longer
        found |= primitives(config, [dependent for base, dependent in ties if primitives(config, [base]) & found])
    return found


def are_untied(config, ids):
    """Whether no group and no colocation has more than one of these primitives. Then they are no service together."""
    ties = [[group["id"]] for group in config["groups"]]
    colocations = config["constraints"]["colocation"]
    ties += [[tie["with"], tie["resource"]] for tie in colocations if tie["score"] == "INFINITY"]
    return all(len(primitives(config, tie) & ids) < 2 for tie in ties)


def _kept_from(config, node):
    """The primitives that their own constraints, or those of their group, do not allow on the node."""
    def holds(rule):  # the operator sets no attribute that a drawn rule asks for
        return not rule["expression"].startswith("#uname") or rule["expression"].endswith(node)

    constraints = config["constraints"]
    own = [one for one in constraints["location"] if one["node"] == node and not one["id"].startswith("cli-")]
    own += filter(holds, constraints.get("rule", ()))
    kept = primitives(config, [one["resource"] for one in own if one["score"] == "-INFINITY"])
    kept |= primitives(config, [group["id"] for group in config["groups"] if kept.intersection(group["members"])])
    if config["properties"].get("symmetric-cluster") == "false":
        kept |= primitives(config) - primitives(config, [one["resource"] for one in own])
    return kept


def asked_to_stop(node, words, before, after):
    """What the command that was typed on `node` asks to stop, with all that depends on it."""
    line, named = " ".join(words), []
    if re.search(r"^stonith (delete|remove|disable) ", line):
        return fencings(before)
    if re.search(r"^(config restore |property set .*stop-all-resources=true|resource defaults .*=[Ss]topped)", line):
        named = primitives(before)
    elif re.search(r"^resource ((safe-)?disable|delete|remove|debug-stop) ", line):
        named = words[2:]
    elif re.search(r"^resource (meta|update|clone) .*target-role=[Ss]topped", line):
        named = words[2:3]
    elif re.search(r"^apply .*--prune", line):
        named = primitives(before) - primitives(after)
    elif TAKES_NODES.search(line):
        left = set() if "--all" in words else NAMES - (NAMES.intersection(words) or {node})
        named = _kept_from(before, *left) if left else primitives(before)
        if re.search(r"^cluster node ", line):  # a node that is no member needs no fencing
            return _with_dependents(before, named) | set(map(fencing_of, NAMES - left))
    return _with_dependents(before, named)
