# SPDX-License-Identifier: Apache-2.0
"""Live migration of a QEMU guest by Debian's VirtualDomain, and reloads by Debian's agents."""

from harness.runner import expect
from lab.machine import QEMU_CONF

GUEST = """<domain type='qemu'>
  <name>guest</name>
  <memory unit='MiB'>16</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <devices><controller type='usb' model='none'/><memballoon model='none'/></devices>
</domain>
"""
# libvirtd listens without authentication, because the lab's network has no other users.
LISTEN = """echo 'auth_tcp = "none"' >>/etc/libvirt/libvirtd.conf
echo "host_uuid_source = \\"machine-id\\"" >>/etc/libvirt/libvirtd.conf
systemctl stop libvirtd.service 'libvirtd*.socket'
systemctl start libvirtd-tcp.socket libvirtd.socket libvirtd.service"""


def _guests(c):
    """Maps each node that runs the guest to whether the guest arrived there by migration."""
    found = {node: c.sh(node, "pgrep -af '^[^ ]*qemu-system.*guest=guest'", check=False) for node in c.nodes}
    return {node: " -incoming " in line for node, line in found.items() if line}


def _steps(c, resource):
    lines = c.duet("server1", "events -n 200").stdout.splitlines()
    words = ("migrated away", "migrated here", "migrate_to failed", "started", "stopped", "reloaded")
    return [word for line in lines if f" {resource} " in line for word in words if word in line]


def test_live_migration(c):
    """The guest moves without a boot, also when its node leaves. If it cannot be sent, it is stopped and started."""
    for name, node in c.nodes.items():
        node.write("/etc/libvirt/qemu.conf", QEMU_CONF)
        node.write("/etc/guest.xml", GUEST)
        c.sh(name, LISTEN)
    c.ready("server1")
    c.duet("server1", "resource defaults resource-stickiness=100")
    c.duet("server1", "resource create guest ocf:heartbeat:VirtualDomain config=/etc/guest.xml "
                      "hypervisor=qemu:///system migration_transport=tcp force_stop=true "
                      "meta allow-migrate=true --wait=60")
    first = c.where("guest")
    second = c.other(first)
    expect(_guests(c) == {first: False}, f"guests: {_guests(c)}")
    expect(f"Migrate guest {second}" in c.duet(first, "resource move guest --dry-run").stdout, "not in the preview")
    c.duet(first, "resource move guest --wait=60")
    expect(_guests(c) == {second: True}, f"guests: {_guests(c)}")
    expect(_steps(c, "guest") == ["started", "migrated away", "migrated here", "stopped"], _steps(c, "guest"))

    c.sh(second, "systemctl stop duetd", timeout=120)
    expect(_guests(c) == {first: True}, f"guests: {_guests(c)}")
    c.sh(second, "systemctl start duetd")
    c.wait_online()
    expect(not c.failed_actions(), c.text_status(first))

    c.sh(second, "nft 'table inet shut { chain in { type filter hook input priority 0; tcp dport 16509 reject; }; }'")
    c.duet(first, "resource move guest --wait=60", check=False)
    c.wait_started("guest", second)
    expect(_guests(c) == {second: False}, f"guests: {_guests(c)}")
    expect([one["action"] for one in c.failed_actions()] == ["migrate_to"], c.text_status(first))


def test_reload(c):
    """A parameter that the agent can reload restarts nothing; any other restarts the resource and what follows it."""
    c.ready("server1")
    c.duet("server1", "resource create first ocf:heartbeat:Dummy fake=a --group pair --wait=30")
    c.duet("server1", "resource create second ocf:heartbeat:Dummy --group pair --wait=30")
    c.duet("server1", "resource update first fake=b --wait=30")
    c.duet("server1", "resource refresh first")
    c.duet("server1", "status wait 30")
    expect((_steps(c, "first"), _steps(c, "second")) == (["started", "reloaded"], ["started"]), _steps(c, "first"))
    c.duet("server1", "resource update first state=/run/other.state --wait=30")
    c.duet("server1", "status wait 30")
    expect(_steps(c, "first")[2:] == _steps(c, "second")[1:] == ["stopped", "started"], _steps(c, "first"))
    expect(not c.failed_actions(), c.text_status("server1"))


test_live_migration.recipe = "hypervisor"
