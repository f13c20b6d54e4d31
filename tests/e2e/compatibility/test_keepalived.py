# SPDX-License-Identifier: Apache-2.0
"""examples/from-keepalived on a pair that keepalived serves, and what the manual says about the result."""

from pathlib import Path

from harness import checkers
from harness.runner import expect
from harness.watch import Watch
from lab import example
from lab.build import ROOT
from lab.settings import VIP

EXAMPLE = Path(ROOT, "examples/from-keepalived")
HAPROXY = "/etc/haproxy/haproxy.cfg"


def _holders(c):
    return [name for name, node in c.nodes.items() if node.is_on() and f" {VIP}/" in c.sh(name, "ip -o address")]


def _wait_held(c, name, timeout=40):
    c.wait(lambda: _holders(c) == [name], timeout, f"only {name} has the address", 0.3)


def _keepalived_returns(c):
    """keepalived adds the address on the passive node: both nodes warn, and their advice removes the leftover."""
    def warned():
        return [f"{VIP} of VIP was added" in c.text_status(name) for name in c.nodes]
    c.sh("server4", "systemctl start keepalived")
    c.wait(lambda: all(warned()), 30, "the warning", 0.3)
    c.sh("server4", "systemctl kill -s STOP keepalived; systemctl kill -s KILL keepalived; systemctl stop keepalived")
    expect(len(_holders(c)) == 2, "keepalived has removed its address")
    c.duet("server4", "resource refresh")
    c.wait(lambda: _holders(c) == ["server1"] and c.where("VIP") and not any(warned()), 30, "one address", 0.3)


def test_switch_and_differences(c):
    """Without fencing: haproxy is kept, priority and weight work, and a lone node is as the page warns."""
    c.lab.up(c.journal, "keepalived", c.build_dir, files={**example.files(), **checkers.node_files(c.lab.settings)})
    c.wait_online(60)
    conf = (EXAMPLE / "keepalived.conf").read_text(encoding="utf-8")
    for priority, node in zip((101, 100), c.nodes.values()):
        node.write("/etc/keepalived/keepalived.conf", conf.replace("priority 101", f"priority {priority}"))
        node.sh("systemctl enable --now haproxy && systemctl restart keepalived")
    c.server1.write("/root/cluster.sh", (EXAMPLE / "cluster.sh").read_bytes(), 0o755)
    _wait_held(c, "server1")
    running = [c.unit_start(name) for name in c.nodes]
    c.duet("server1", "property set stonith-enabled=false")
    with Watch(c) as watch:
        c.sh("server1", "duet property set maintenance-mode=true && /root/cluster.sh")
        for name in ("server4", "server1"):
            c.sh(name, "systemctl disable --now keepalived")
        c.duet("server1", "property set maintenance-mode=false")
        watch.wait_served(30)
        watch.stop(1).check_exclusive()
    c.wait_started("VIP", "server1")
    _keepalived_returns(c)
    checkers.observe(c)  # not earlier: haproxy and the address were on both nodes outside Duet's control
    expect(c.sh("server1", "pidof keepalived", check=False) == "" and _holders(c) == ["server1"], "keepalived serves")
    expect([c.unit_start(name) for name in c.nodes] == running, "haproxy was restarted")

    c.sh("server1", "systemctl kill -s KILL haproxy")
    c.wait(lambda: c.unit_start("server1") != running[0] and c.sh("server1", "pidof haproxy", check=False), 20,
           "haproxy is restarted")
    _wait_held(c, "server1")
    c.sh("server1", f"mv {HAPROXY} /root/cfg && systemctl kill -s KILL haproxy")
    _wait_held(c, "server4")
    c.sh("server1", f"mv /root/cfg {HAPROXY}")
    _wait_held(c, "server1", 60)

    c.server1.crash()
    _wait_held(c, "server4")
    change = "resource meta VIP priority=1"
    refused = c.duet("server4", change, check=False)
    expect(refused.returncode != 0 and "stonith confirm" in refused.stderr, refused.stdout + refused.stderr)
    c.server4.crash()
    c.server4.start()
    c.server4.wait_booted()
    c.wait(lambda: "WITHOUT quorum" in c.text_status("server4"), 30, "server4 waits for the other node", 0.5)
    expect(not _holders(c), "a node that has booted alone serves")
    c.duet("server4", "stonith confirm server1 --yes")
    _wait_held(c, "server4")
    c.duet("server4", change)


test_switch_and_differences.own_lab = True
