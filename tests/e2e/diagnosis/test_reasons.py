# SPDX-License-Identifier: Apache-2.0
"""The reasons in `status`, `why` and `--wait`: a service's own error, a slow stop, and a rule that bans a node."""

import re

from harness.runner import expect

CONFIG = "/etc/haproxy/haproxy.cfg"
ATTRD = "/usr/libexec/duet/tools/attrd_updater"


def _said(c, node, command, pattern):
    """Waits until the command's output matches; returns that output."""
    outputs = []

    def matches():
        outputs.append(c.duet(node, command, check=False).stdout)
        return re.search(pattern, outputs[-1])

    c.wait(matches, 20, f"'{pattern}' in the output of {command} on {node}", 0.3)
    return outputs[-1]


def test_haproxy_names_its_error(c):
    """Both nodes quote haproxy's line about the unknown keyword once, with its one backslash."""
    c.ready("server1")
    c.sh("server1", f"cp -p {CONFIG} /root/haproxy.good")
    try:
        c.server1.write("/root/haproxy.typo", "\nbackend typo\n    'bl\\ance' roundrobin\n")
        c.sh("server1", f"cat /root/haproxy.typo >>{CONFIG}; systemctl stop haproxy", check=False)
        c.wait_served("server4")
        for node in c.nodes:
            for command in ("status", "why haproxy"):
                text = _said(c, node, command, r"\[ALERT\].*unknown keyword 'bl\\ance'")
                expect(text.count("[ALERT]") == 1 and "Fatal errors" not in text, text)
    finally:
        c.sh("server1", f"cp -p /root/haproxy.good {CONFIG}")
    c.duet("server1", "resource cleanup")
    c.wait_settled(90)


def test_slow_stop_announces_its_fencing(c):
    """During a slow stop, both nodes say how long is left, and announce a fencing only while fencing is enabled."""
    c.ready("server1")
    boots = c.boots()
    c.duet("server1", "resource create slow ocf:labtest:Puppet op stop timeout=90s --wait=20")
    active = c.where("slow")
    c.sh(active, "echo 20 >/run/puppet/slow/stop.delay")
    outlook = rf"times out in [78]\ds, then {active} is fenced"
    waited = c.duet(c.other(active), "resource disable slow --wait=5", check=False)
    expect(re.search(outlook, waited.stderr), waited.stderr)
    for node in c.nodes:
        for command in ("status", "why slow"):
            _said(c, node, command, outlook)
    c.duet("server1", "property set stonith-enabled=false")
    _said(c, "server1", "why slow", "then it counts as failed")
    c.duet("server1", "property set stonith-enabled=true")
    expect("times out" not in _said(c, "server1", "why slow", "slow is stopped"), "the countdown outlives the stop")
    c.duet("server1", "resource delete slow")
    expect(c.boots() == boots, "a node was fenced")


def test_a_rule_at_work_is_not_to_be_deleted(c):
    """When a ping rule moves a resource, `why` shows the attribute's value and advises repairing the connection."""
    c.ready("server1")
    # The base nodes lack ocf:pacemaker:ping, so the test agent takes its name, and the test writes the attribute.
    for node in c.nodes:
        c.sh(node, "cd /usr/lib/ocf/resource.d && install -D labtest/Puppet site/ping")
    c.duet("server1", "resource create reach ocf:site:ping host_list=127.0.0.1 --force")
    c.duet("server1", "resource create app ocf:labtest:Puppet --wait=20")
    c.duet("server1", "constraint location app rule score=-INFINITY pingd lt 1")
    active = c.where("app")
    try:
        c.sh(active, f"{ATTRD} -n pingd -U 0")
        c.wait_started("app", c.other(active))
        text = _said(c, "server1", "why app", "pingd is 0")
        expect(f"restore the connection from {active} to 127.0.0.1" in text and "delete" not in text, text)
    finally:
        c.sh(active, f"{ATTRD} -n pingd -D")
    for rid in ("app", "reach"):
        c.duet("server1", f"resource delete {rid}")


def test_a_failed_start_is_named_by_the_command(c):
    """A restart that ends on the other node warns, and a group's move names the member that cannot start."""
    c.ready("server1")
    c.duet("server1", "resource create last ocf:labtest:Puppet --group hagroup --wait=20")
    c.sh("server1", "echo 1 >/run/puppet/last/start.exit")
    restart = c.duet("server1", "resource restart last").stderr
    c.duet("server1", "resource cleanup")
    c.wait_settled()
    move = c.duet("server1", "resource move hagroup server1 --wait=20", check=False).stderr
    c.duet("server1", "resource delete last")
    expect("last has failed on server1" in restart and re.search("Why: .*start.*server1", move), restart + move)
