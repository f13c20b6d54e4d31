# SPDX-License-Identifier: Apache-2.0
"""What a pair serves, seen without Duet's status: from the nodes' addresses, processes and files, and as a client."""

import json
import re
import socket
import threading
import urllib.parse
from dataclasses import dataclass

from lab import network, sampler
from lab.settings import NODES

from .asked_stops import fencings
from .drawn_commands import FLOATING

PAGE = "the page"
_FACTS = "ip -o -4 address; pgrep -ax 'haproxy|duetd'; ls /run/resource-agents"
_HAPROXY = r"^\d+ \S*haproxy (?!.*-c\b)"  # the readiness test runs `haproxy -c` on an idle node, too


@dataclass
class View:
    config: dict
    members: list  # the nodes on which duetd runs
    places: dict  # for each service that serves: its nodes
    behind_page: set  # the resources that a client's request passes
    haproxies: int

    def bare_addresses(self):
        """An address serves no client while the page and another member of its group are down."""
        broken = {member for group in self.config["groups"] if set(group["members"]) - self.places.keys()
                  for member in group["members"]}
        return {one["id"] for one in self.config["resources"]
                if "ip" in one["parameters"] and one["id"] in broken - self.behind_page}


class Holders(threading.Thread):
    """Looks every 20 ms for a floating address on both nodes."""

    def __init__(self, settings):
        super().__init__(daemon=True)
        self.pairs = {address: [sampler.Watch(settings, spec, address) for spec in NODES] for address in FLOATING}
        self.doubled, self.ended = set(), threading.Event()
        self.start()

    def run(self):
        while not self.ended.wait(0.02):
            # The first node is asked twice, because the address can move between two questions.
            self.doubled |= {address for address, (one, other) in self.pairs.items()
                             if one.look() == other.look() == one.look() == "1"}
        for watch in sum(self.pairs.values(), []):
            watch.close()


def _answers(namespace, url):
    parts = urllib.parse.urlsplit(url)
    try:
        with network.entered(namespace):
            connection = socket.create_connection((parts.hostname, parts.port or 80), 2)
        with connection:
            connection.sendall(f"GET {parts.path} HTTP/1.0\r\n\r\n".encode())
            return b" 200 " in connection.recv(20)
    except OSError:
        return False


def _sign_of_life(resource):
    if resource["agent"].endswith(":IPaddr2"):
        return re.escape(f" inet {resource['parameters'].get('ip')}/")
    return _HAPROXY if resource["agent"] == "systemd:haproxy" else rf"^Dummy-{re.escape(resource['id'])}\.state"


def _restarting_check(config, resource, node):
    """The URL whose failure has the resource restarted on this node again and again, or None."""
    attributes = next((one["attributes"] for one in config["nodes"] if one["name"] == node), {})
    names, settings = {resource["id"]}, {**config["resource_defaults"], **config["properties"], **attributes}
    for container in (*config["groups"], *config.get("clones", ())):
        if names.intersection(container.get("members") or [container["child"]]):
            names.add(container["id"])
            settings |= container["meta"]
    settings |= resource["meta"]
    monitors = [{**config["operation_defaults"], **one["options"]} for one in resource["operations"]
                if one["action"] == "monitor"]
    is_left_alone = (settings.get("is-managed") == "false"
                     or {"on", "true"} & {settings.get("maintenance"), settings.get("maintenance-mode")}
                     or all(one.get("on-fail") == "block" or one.get("enabled") == "false" for one in monitors))
    return None if is_left_alone else resource["meta"].get("check-url")


def configuration(c, node):
    """What only a command that succeeds may change."""
    return c.sh(node, "duet export cmd; cat /etc/corosync/corosync.conf", check=False)


def look(c, last_config=None):
    """`last_config` stands in while no node can export its own.

    A failing check restarts its service only after a start period of a minute. So this asks the check's URL itself.
    """
    facts = {name: c.sh(name, _FACTS, check=False) for name, node in c.nodes.items() if node.is_on()}

    def showing(pattern):
        return sorted(name for name in facts if re.search(pattern, facts[name], re.MULTILINE))

    members = showing(r"^\d+ \S*duetd\b")
    exported = members and c.duet(members[0], "export json", check=False).stdout
    config = json.loads(exported) if exported else last_config
    places, behind_page = dict.fromkeys(fencings(config), members), set()
    for resource in config["resources"]:
        nodes = showing(_sign_of_life(resource))
        address = resource["parameters"].get("ip")
        if nodes and address in FLOATING and _answers(f"/run/netns/{c.lab.settings.netns}", f"http://{address}/"):
            places[PAGE] = nodes
            behind_page |= {resource["id"], *(one["id"] for one in config["resources"] if "haproxy" in one["agent"])}
        checks = {node: node in members and _restarting_check(config, resource, node) for node in nodes}
        if sound := [node for node, url in checks.items()
                     if not url or _answers(f"/proc/{c.nodes[node].init()}/ns/net", url)]:
            places[resource["id"]] = sound
    return View(config, members, places, behind_page, len(showing(_HAPROXY)))
