# SPDX-License-Identifier: Apache-2.0
"""A freshly installed machine replaces a node, and `duet doctor` says why a node does not join.
Also a corosync.conf that cannot be used."""

import json

from harness import links, replacement
from harness.runner import expect

CONF = "/etc/corosync/corosync.conf"
CAUSES = ("foreign ring", "another corosync key", "another corosync configuration", "is blocked")


def refused(c, words, reason, node="server1"):
    """Checks that the command fails, names the reason and suggests a fix."""
    done = c.duet(node, words, check=False)
    expect(done.returncode != 0 and reason in done.stderr and "Fix:" in done.stderr, f"{words}: {done}")


def token(c):
    """The option that pairs with server4."""
    return "--token=" + c.duet("server4", "token").stdout.strip()


def remedy(c, cause, node="server1"):
    """Checks that doctor names this cause and no other, and returns the suggested fix."""
    checks = json.loads(c.duet(node, "doctor corosync --output-format=json", check=False).stdout)["checks"]
    found = [(known, check["fix"]) for check in checks for known in CAUSES if known in check["text"]]
    expect([known for known, _ in found] == [cause], f"not only '{cause}': {checks}")
    return found[0][1]


def follow(c, fix):
    """Runs doctor's command, after which server4 joins."""
    expect(fix.startswith("on server1: "), fix)
    c.sh("server1", fix.removeprefix("on server1: "), timeout=120)
    c.wait_online()


def test_one_command_replaces_a_dead_node(c):
    """The survivor's haproxy runs on, and the new machine can fence and take over. A member cannot be replaced."""
    c.ready("server4")
    c.pair()
    refused(c, "cluster node add server4", "still a member")
    refused(c, "cluster node replace server1", "cannot replace itself")
    c.duet("server1", "stonith fence server4 --off --yes")
    c.wait_served("server1")
    replacement.reinstall(c, "server4")
    served, kills = c.unit_start("server1"), c.fencings()
    c.wait(lambda: "node replace server4 --token" in c.duet("server1", "doctor corosync", check=False).stdout, 10,
           "doctor's advice, once corosync has missed the old machine", 1)
    done = c.duet("server1", f"cluster node replace server4 {token(c)}")
    print(done.stderr + done.stdout, flush=True)
    expect(c.is_online("server4"), "the command has not waited")
    c.wait_settled()
    units = c.sh("server4", "systemctl is-enabled corosync duetd haproxy; systemctl is-active haproxy", check=False)
    expect(units.split() == ["enabled", "enabled", "disabled", "inactive"], units)
    expect((c.unit_start("server1"), c.fencings(), c.failed_actions()) == (served, kills, []), "the service suffered")
    c.duet("server4", "pcsd status")
    c.server1.crash()
    c.wait_served("server4")


def test_the_old_machine_must_be_off(c):
    """No command admits a new machine while the lost node is unfenced, or stops a ring that is in use."""
    c.ready("server1")
    c.duet("server1", "stonith disable vmfence --yes")
    replacement.reinstall(c, "server4")
    c.wait(lambda: c.node_state("server4").get("state") == "unclean", 20, "server4 unclean")
    ring, code = c.unit_start("server4", "corosync"), token(c)
    for words in (f"add server4 {code} --start --force", f"replace server4 {code}", "replace server4 --dry-run"):
        refused(c, f"cluster node {words}", "not known to be off")
    c.duet("server1", f"cluster auth server4 {code}")
    refused(c, "cluster sync", "not known to be off")
    c.sh("server4", f"cp {CONF} /root/packaged")
    c.server4.write(CONF, c.sh("server1", f"cat {CONF}") + "\n")  # as configuration management would
    refused(c, "cluster sync", "not known to be off")
    c.sh("server4", f"cp /root/packaged {CONF}; test ! -e /etc/corosync/authkey")
    expect(c.unit_start("server4", "corosync") == ring, "a refused command has stopped corosync")
    c.duet("server1", "stonith confirm server4 --yes")
    c.duet("server1", "stonith enable vmfence --force")

    for edit in ("s/cluster_name: debian/cluster_name: other/", f"s/127.0.0.1/{c.server4.spec.address}/"):
        # Only the running corosync shows that the ring is not the packaged one.
        c.sh("server4", f"sed -i '{edit}' {CONF}; systemctl restart corosync; cp /root/packaged {CONF}")
        before = c.unit_start("server4", "corosync haproxy")
        refused(c, "cluster node replace server4 --force --yes", "runs cluster")
        expect(c.unit_start("server4", "corosync haproxy") == before, "another ring was stopped")
        expect("duet cluster destroy" in remedy(c, "foreign ring"), "no advice for a ring that is in use")
    c.sh("server4", "systemctl restart corosync")
    follow(c, remedy(c, "foreign ring"))


def test_doctor_tells_the_causes_apart(c):
    """Another key, another configuration and a closed port each get their own finding, and the commands work."""
    c.ready("server1")
    c.pair()
    served, kills = c.unit_start("server1"), c.fencings()
    for cause, fault in (("another corosync key", "head -c 256 /dev/urandom >/etc/corosync/authkey"),
                         ("another corosync configuration", f"sed -i s/aes256/aes128/ {CONF}"),
                         ("another corosync configuration", f"sed -i '/linknumber/a mcastport: 5500' {CONF}")):
        c.sh("server4", f"duet cluster stop && {fault} && duet cluster start")
        expect(remedy(c, cause) == remedy(c, cause, "server4"), "the nodes give different advice")
        c.duet("server1", "cluster sync")  # the files are equal now, but corosync has not read them
        follow(c, remedy(c, cause))
    c.duet("server4", "cluster stop")
    with links.dropping(c, "udp dport 5405"):
        c.sh("server4", f"echo '# a comment' >>{CONF}; duet cluster start")
        expect("firewall-cmd" in remedy(c, "is blocked"), "no command for the firewall")
    c.wait_online()
    expect((c.unit_start("server1"), c.fencings()) == (served, kills), "the service suffered")


def test_unusable_corosync_conf(c):
    """An empty corosync.conf and one of corosync 1 are named as such, and the advised command repairs them."""
    c.ready("server1")
    c.pair()
    c.duet("server4", "cluster stop")
    old = "compatibility: whitetank\ntotem {\nversion: 2\ninterface {\nringnumber: 0\nbindnetaddr: 10.77.0.0\n}\n}\n"
    for text, reason in (("", "is empty"), (old, "corosync 1")):
        c.server4.write(CONF, text)
        for words in ("cluster config", "cluster start", "cluster start --all", "cluster sync", "quorum config"):
            refused(c, words, reason, "server4")
        expect(reason in c.duet("server4", "doctor", check=False).stdout, "doctor does not name the cause")
    c.sh("server1", "duet cluster sync && duet cluster start server4")
    c.wait_online()
