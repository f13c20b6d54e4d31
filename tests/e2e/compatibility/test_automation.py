# SPDX-License-Identifier: Apache-2.0
"""Debian's Ansible with examples/ansible, and Debian's ha_cluster_exporter with the package duet-pcs."""

import re
from pathlib import Path

from harness.runner import ROOT, expect
from lab import debs, example
from lab.settings import VIP

EXAMPLE = Path(ROOT, "examples/ansible")


def _blank_nodes(c):
    """Boots two nodes without a cluster. server1 is also Ansible's control node."""
    c.lab.up(c.journal, recipe="automation", cluster=False, enable=False, files=example.files())
    for path in filter(Path.is_file, EXAMPLE.rglob("*")):
        c.server1.write(f"/root/play/{path.relative_to(EXAMPLE)}", path.read_bytes())
    package = Path(debs.make(c.build_dir).files["duet"])
    c.server1.write(f"/root/play/{package.name}", package.read_bytes())
    key = c.sh("server1", "cp /etc/cluster/fence_xvm.key /root/play; mkdir -p /root/.ssh; cd /root/.ssh; "
                          "echo StrictHostKeyChecking=accept-new >config; ssh-keygen -qN '' -f id_rsa; cat id_rsa.pub")
    for node in c.nodes.values():
        node.write("/root/.ssh/authorized_keys", key + "\n", 0o600)
        node.sh("rm -r /etc/cluster; systemctl start ssh")


def _play(c, options="", check=True):
    """Runs the README's commands and returns (the number of changes, the output)."""
    commands = re.findall(r"(?m)^    (\S.*)", (EXAMPLE / "README.md").read_text())
    script = "; ".join(["cd /root/play", "export ANSIBLE_PIPELINING=1", *commands]).replace("192.168.122.100", VIP)
    said = c.sh("server1", f"{script} {options} 2>&1", timeout=600, check=False)
    expect(not check or len(re.findall(r"unreachable=0 +failed=0", said)) == 2, said[-3000:])
    return sum(map(int, re.findall(r"changed=(\d+)", said))), said


def test_ansible_role(c):
    """From blank nodes to a pair that survives a power cut. The second run changes nothing."""
    _blank_nodes(c)
    expect(_play(c, "--check")[0] > 0, "the check sees nothing to do")
    _play(c)
    active = c.where("haproxy")
    c.wait_served(active)
    before = c.duet("server1", "history").stdout, c.unit_start(active)
    for options in ("", "--check"):
        changes, said = _play(c, options)
        expect(changes == 0, said)
    expect(_play(c, "--check -e ip=10.77.0.101")[0] == 1, "the check misses a change")
    said = _play(c, "-e map=server1:Nowhere", check=False)[1]
    expect("failed=1" in said and "Nowhere" in said, said[-2000:])
    expect((c.duet("server1", "history").stdout, c.unit_start(active)) == before, "something has changed")
    c.nodes[active].crash()
    c.wait_served(c.other(active), 60)
    c.wait_online(60)


def test_ha_cluster_exporter(c):
    """The exporter's Pacemaker collector reports resources, roles, constraints and failures."""
    c.fresh("automation")
    c.ready("server1")
    c.install("server1", debs.make(c.build_dir).files["duet-pcs"])
    c.duet("server1", "resource create state ocf:heartbeat:Stateful promotable --wait=30")
    c.duet("server1", "constraint location hagroup prefers server1=50")
    c.sh("server1", "systemctl kill -s KILL haproxy; systemctl restart ha_cluster_exporter")
    wanted = [r'scrape_success\{collector="pacemaker"\} 1', r"pacemaker_stonith_enabled 1",
              r'nodes\{node="server4",status="online".*\} 1', r'location_constraints\{.*resource="hagroup".*\} 50',
              r'resources\{.*node="server1",resource="haproxy",role="started",status="active"\} 1',
              r'resources\{.*resource="state",role="promoted",status="active"\} 1',
              r'fail_count\{node="server1",resource="haproxy"\} 1', r"config_last_change 1\."]

    def metrics():
        return c.sh("server1", "curl -s http://127.0.0.1:9664/metrics | grep ^ha_cluster", check=False)
    c.wait(lambda: metrics() and c.failed_actions() and c.where("haproxy"), 30, "the exporter answers", 1)
    c.wait_served("server1")
    c.duet("server1", "status wait 30")
    text = metrics()
    missing = [pattern for pattern in wanted if not re.search(pattern, text)]
    expect(not missing, f"{missing} are not in\n{text}")


test_ansible_role.own_lab = test_ha_cluster_exporter.own_lab = True
