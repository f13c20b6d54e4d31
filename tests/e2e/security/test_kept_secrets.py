# SPDX-License-Identifier: Apache-2.0
"""What agents are given: secrets that outlast a full file and the loss of the cluster, and unusual attributes."""

import json

from harness.runner import expect

SECRETS = "/etc/cluster/duet-secrets"
AGENT = """#!/bin/sh
case $1 in
  meta-data) echo '<resource-agent name="Echo"><parameters><parameter name="passwd"><content type="string"/></parameter>
    </parameters><actions><action name="monitor" interval="1s" timeout="60s"/></actions></resource-agent>' ;;
  start) touch /run/echo.state ;;
  stop) rm -f /run/echo.state ;;
  monitor) printf %s "$OCF_RESKEY_passwd" >/run/echo.passwd; [ -e /run/echo.state ] || exit 7 ;;
esac
"""


def _prepare(c):
    c.ready("server1")
    c.pair()
    for node in c.nodes.values():
        c.sh(node.name, "mkdir -p /usr/lib/ocf/resource.d/labtest")
        node.write("/usr/lib/ocf/resource.d/labtest/Echo", AGENT, 0o755)
    c.sh("server1", "echo the-password | duet resource create echo ocf:labtest:Echo passwd=- clone")


def _check_agents_get(c, password):
    for node in c.nodes:
        c.sh(node, "rm -f /run/echo.passwd")
        c.wait(lambda node=node: c.sh(node, "cat /run/echo.passwd", check=False) == password, 30, f"{node}'s monitor")


def _fill(c, node):
    """Puts newer lines that nothing names in front of the node's secrets, up to the last 40 bytes."""
    kept = c.sh(node, f"cat {SECRETS}") + "\n"
    count, rest = divmod(64 * 1024 - len(kept), 541)
    lines = [f"secret:{n:032x} {'x' * 500}\n" for n in range(count)]
    if rest > 41:
        lines.append(f"secret:{count:032x} {'x' * (rest - 41)}\n")
    c.nodes[node].write(SECRETS, "".join(lines) + kept, 0o600)


def test_a_full_file_keeps_what_is_in_use(c):
    """A full file keeps the secrets in use and in the history, and a stopped node gets a new one when it starts."""
    _prepare(c)
    c.duet("server1", "cluster stop server4")
    for node in c.nodes:
        _fill(c, node)
    for number in (1, 2):
        c.sh("server1", f"printf '%0500d\\n' {number} | duet resource update echo passwd=-")
    for node in c.nodes:
        expect(" the-password" in c.sh(node, f"cat {SECRETS}"), f"{node} has dropped the first password")
    c.duet("server1", "cluster start server4")
    c.wait_online()
    _check_agents_get(c, f"{2:0500d}")
    c.duet("server1", "resource delete echo-clone")


def test_a_backup_brings_back_a_secret_that_the_nodes_have_lost(c):
    """The documented backup restores a password on both nodes, and its JSON file does not hold it."""
    _prepare(c)
    back_up = ("mkdir -p -m 700 /root/saved && cd /root/saved && duet config backup cluster.json && "
               "cp -au --backup=numbered /etc/cluster .")
    c.sh("server1", back_up)
    expect("the-password" not in c.sh("server1", "cat /root/saved/cluster.json"), "the backup holds the password")
    c.duet("server1", "resource delete echo-clone")
    for node in c.nodes:
        c.sh(node, f": >{SECRETS}")
    c.sh("server1", back_up)  # a nightly job must not spoil the last good backup
    c.duet("server1", "config restore /root/saved/cluster.json.duet-previous --yes")
    _check_agents_get(c, "the-password")
    c.duet("server1", "resource delete echo-clone")


def test_agents_run_with_all_that_a_change_accepts(c):
    """Odd names and 500 attributes of 1 MB reach a running agent, and what would not is refused."""
    _prepare(c)
    config = json.loads(c.duet("server1", "export").stdout)
    echo = next(one for one in config["resources"] if one["id"] == "echo")

    def apply(length):
        echo["meta"] = {f"team/{n}": "x" * length for n in range(250)}
        config["clones"][0]["meta"] = {f"$({n})": "x" for n in range(250)}
        c.server1.write("/root/large.json", json.dumps(config), 0o600)
        return c.duet("server1", "apply -f /root/large.json --quiet", check=False)

    accepted = apply(4000)
    expect(accepted.returncode == 0, accepted.stderr)
    _check_agents_get(c, "the-password")
    refused = apply(8192)
    expect(refused.returncode == 64 and "its agent could not be run" in refused.stderr, refused.stderr)
    c.duet("server1", "resource delete echo-clone")
