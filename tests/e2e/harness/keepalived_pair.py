# SPDX-License-Identifier: Apache-2.0
"""Two paired machines without a cluster, on which a real keepalived serves; and what can be seen of them from outside:
addresses, routes, and the calls of a notify script."""

import dataclasses

from lab import example, network, procs
from lab.settings import VIP

CONF = "/etc/keepalived/keepalived.conf"
PASSWORD = "s3cr3tpw"
CALLS = "/var/log/notify-calls"
SECOND_VIP, OUTSIDE_VIP, FAR_NETWORK = "10.77.0.101", "10.88.0.100", "10.99.0.0/24"
OUTSIDE = {"server1": "10.88.0.11", "server4": "10.88.0.14"}

_HEAD = """global_defs {
    script_user root
    enable_script_security
}
vrrp_script chk_haproxy {
    script "/usr/bin/pgrep -x haproxy"
    interval 1
%s}
"""
_TRACK = "    track_script {\n        chk_haproxy\n    }\n"
_NOTIFY = "    notify /usr/local/bin/note-state\n"


def instance(name, number, priority, address, more="", interface="eth0"):
    return f"""vrrp_instance {name} {{
    state BACKUP
    interface {interface}
    virtual_router_id {number}
    priority {priority}
    advert_int 1
    authentication {{
        auth_type PASS
        auth_pass {PASSWORD}
    }}
    virtual_ipaddress {{
        {address}/24
    }}
{more}{_NOTIFY}}}
"""


def haproxy_conf(first, more=""):
    """A failed script lowers the priority."""
    return _HEAD % "    weight 2\n" + instance("web", 51, 101 if first else 100, VIP, _TRACK + more)


def active_active_conf(first):
    """Each node is preferred for one address. A failed script is a FAULT."""
    return (_HEAD % "" + instance("one", 51, 150 if first else 100, VIP, _TRACK)
            + instance("two", 52, 100 if first else 150, SECOND_VIP, _TRACK))


def gateway_conf(first):
    """Two networks in a sync group, with a route."""
    priority = 150 if first else 100
    route = f"    virtual_routes {{\n        {FAR_NETWORK} via 10.88.0.1 dev eth1\n    }}\n"
    members = "    group {\n        inside\n        outside\n    }\n"
    group = "vrrp_sync_group gateway {\n" + members + _TRACK + _NOTIFY + "}\n"
    return (_HEAD % "" + group + instance("inside", 51, priority, VIP)
            + instance("outside", 52, priority, OUTSIDE_VIP, route, "eth1"))


@dataclasses.dataclass
class Pair:
    c: object
    conf: object  # conf(is the first node) -> text
    outside: bool = False  # the nodes have eth1, on a second bridge

    def up(self):
        c = self.c
        c.lab.up(c.journal, "keepalived", c.build_dir, cluster=False, enable=False, files=example.files(listed=False))
        if self.outside:
            self._on_host("link add br1 up type bridge")
        for name, node in c.nodes.items():
            node.write("/usr/local/bin/note-state", f'#!/bin/sh\necho "$1 $2 $3" >>{CALLS}\n', 0o755)
            node.write(CONF, self.conf(name == "server1"))
            if self.outside:
                script = ("until ip link set eth1 up; do sleep 0.1; done; "
                          f"ip address replace {OUTSIDE[name]}/24 dev eth1")
                node.write("/etc/systemd/system/lab-network.service.d/outside.conf",
                           f"[Service]\nExecStart=/bin/sh -c '{script}'\n")
                self._plug_outside(name)
                node.sh(script)
            node.sh("systemctl enable --now haproxy; systemctl enable keepalived; systemctl restart keepalived")
        code = c.duet("server4", "token").stdout.strip()
        c.duet("server1", f"cluster auth server4 --token={code}")
        c.wait(lambda: VIP in self.holds("server1") and "MASTER" in self.states("server1").values(), 30,
               "keepalived serves", 0.3)
        return self

    def _on_host(self, words):
        procs.run(network.inside(self.c.lab.settings, ["ip", *words.split()]))

    def _plug_outside(self, name):
        pid = self.c.nodes[name].init()
        self._on_host(f"link add out{pid} master br1 up type veth peer name eth1 netns {pid}")

    def boot(self, name):
        self.c.nodes[name].start()
        if self.outside:
            self.c.wait(self.c.nodes[name].is_on, 20, f"{name} is on")
            self._plug_outside(name)
        self.c.nodes[name].wait_booted(60)

    def holds(self, name):
        """Its floating addresses and routes; a route that it has twice stands twice."""
        words = self.c.sh(name, "ip -o address; ip route").split()
        return sorted(word if word == FAR_NETWORK else word.removesuffix("/24") for word in words
                      if word in (f"{VIP}/24", f"{SECOND_VIP}/24", f"{OUTSIDE_VIP}/24", FAR_NETWORK))

    def calls(self, name):
        return self.c.sh(name, f"cat {CALLS}", check=False).splitlines()

    def states(self, name):
        """The last call for each instance and group."""
        return dict(sorted(dict(line.rsplit(" ", 1) for line in self.calls(name)).items()))

    def picture(self):
        return {name: (self.holds(name), self.states(name)) if node.is_on() else "off"
                for name, node in self.c.nodes.items()}

    def units(self, unit):
        """What systemd says of it on the nodes, as {"active enabled"}."""
        return {" ".join(self.c.sh(name, f"systemctl is-active {unit}; systemctl is-enabled {unit}", False).split())
                for name in self.c.nodes}
