# SPDX-License-Identifier: Apache-2.0
"""Files that an administrator or another tool wrote: corosync.conf, exports for `apply`, backups."""

import contextlib
import shlex

from harness.runner import expect

CONF = "/etc/corosync/corosync.conf"


@contextlib.contextmanager
def _edited_conf(c, script):
    """Stops the cluster and edits corosync.conf with sed on both nodes; restores both afterwards."""
    c.pair()
    c.duet("server1", "cluster stop --all --yes")
    try:
        for node in c.nodes:
            c.sh(node, f"cp {CONF} /root/corosync.good; sed -i -E {shlex.quote(script)} {CONF}")
        yield
    finally:
        c.duet("server1", "cluster stop server1 server4 --yes", check=False)
        for node in c.nodes:
            c.sh(node, f"systemctl stop duetd corosync; cp /root/corosync.good {CONF}; systemctl reset-failed")
        c.ready("server1")


def test_conf_of_another_tool(c):
    """The cluster starts with secauth instead of the crypto options and unnamed nodes, or with only link 3."""
    c.ready("server1")
    for script in (r"/crypto_hash|^\s*name:/d; s/crypto_cipher.*/secauth: on/",
                   "s/ring0_addr/ring3_addr/; s/linknumber: 0/linknumber: 3/"):
        with _edited_conf(c, script):
            c.duet("server1", "cluster start --all --wait=40")
            c.wait_settled()
            expect(c.where("haproxy") in ("server1", "server4"), f"the group does not run after: {script}")


def test_backup_without_corosync(c):
    """duetd answers from its store while corosync does not start."""
    c.ready("server1")
    exported = c.duet("server4", "export").stdout
    with _edited_conf(c, "$a totem {"):
        c.sh("server4", "systemctl start duetd", check=False)
        c.duet("server4", "config backup /root/nightly.json")
        expect(c.sh("server4", "cat /root/nightly.json") == exported.strip(), "the backup is not the configuration")


def test_apply_tries_devices(c):
    """A host map with the machines swapped is refused, in a dry run too."""
    c.ready("server1")
    c.sh("server1", "duet export | sed 's/Node1/Node0/; s/Node4/Node1/; s/Node0/Node4/' >/root/swapped.json")
    for words in ("apply -f /root/swapped.json", "apply -f /root/swapped.json --dry-run"):
        done = c.duet("server1", words, check=False)
        expect(done.returncode == 1 and "map says" in done.stderr, f"{words}: {done.returncode} {done.stderr}")
