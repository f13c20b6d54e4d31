# SPDX-License-Identifier: Apache-2.0
"""What public set-up scripts and roles do around the start of a cluster, with the package duet-pcs.
`destroy` and `enable` before the set-up, a change right after each kind of start, and pacemaker.service."""

from harness import checkers
from harness.runner import expect
from lab import debs

START_FORMS = (
    (("server1", "pcs cluster start --all"),),
    (("server4", "pcs cluster start"), ("server1", "pcs cluster start")),
    (("server1", "pcs cluster start"), ("server1", "pcs cluster start server4")),
    (("server4", "systemctl start pacemaker"), ("server1", "systemctl start pacemaker")),
)
FIRST_CHANGES = """
pcs property set stonith-enabled=false
pcs resource create marker{0} ocf:heartbeat:Dummy
"""
FIRST_PUSH = """set -e
pcs cluster setup TestCluster server1 server4 --start
pcs cluster cib /root/work.xml
pcs -f /root/work.xml property set stonith-enabled=false
pcs cluster cib-push /root/work.xml
"""


def _install_names(c):
    for node in c.nodes:
        c.install(node, debs.make(c.build_dir).files["duet-pcs"])


def _expect_units(c, question, answer, units="pacemaker duetd", node="server1"):
    said = c.sh(node, f"systemctl {question} {units}", check=False).split()
    expect(set(said) == {answer}, f"{node}: systemctl {question} {units}: {said}")


def _reboot(c):
    for node in c.nodes:
        c.sh(node, "systemctl --no-block poweroff")
    for node in c.nodes.values():
        c.wait(lambda node=node: not node.is_on(), 60, f"{node.name} is off")
        node.start()
    for node in c.nodes.values():
        node.wait_booted()


def _destroy(c):
    c.duet("server1", "cluster destroy --all --yes")
    checkers.forget_cluster(c)


def test_before_the_set_up(c):
    """Stock machines are enabled and booted: Debian's sample ring is not adopted, and the set-up keeps them enabled."""
    _install_names(c)
    c.sh("server1", "pcs cluster enable")
    c.sh("server4", "systemctl enable --now pacemaker")
    _reboot(c)
    for node in c.nodes:
        c.wait(lambda node=node: "sample ring" in c.duet(node, "config", check=False).stderr, 30, "duetd waits", 0.5)
    c.sh("server4", "pcs cluster destroy </dev/null && test ! -e /etc/corosync/corosync.conf")
    _expect_units(c, "is-enabled", "disabled", "pacemaker duetd corosync", "server4")
    c.sh("server4", "pcs cluster destroy </dev/null && pcs cluster enable")
    code = c.duet("server4", "token").stdout.strip()
    c.sh("server1", f"pcs cluster auth server4 --token={code} && pcs cluster setup TestCluster server1 server4")
    for node in c.nodes:
        _expect_units(c, "is-enabled", "enabled", node=node)
    _reboot(c)
    c.wait_online(60)
    expect(c.server1.run(["pcs", "cluster", "destroy"], check=False).returncode == 107, "a member was not asked")


def test_change_right_after_the_start(c):
    """Each way to start a new and a stopped cluster lets the script's next line change it."""
    _install_names(c)
    c.pair()
    c.sh("server1", FIRST_CHANGES.format("") + "pcs status wait 30")
    for number, lines in enumerate(2 * START_FORMS):
        if number < len(START_FORMS):
            _destroy(c)
            c.duet("server1", "cluster setup TestCluster server1 server4")
        else:
            c.duet("server1", "cluster stop --all")
        for node, line in lines[:-1]:
            c.sh(node, line)
        node, line = lines[-1]
        done = c.nodes[node].run(["sh", "-ec", line + FIRST_CHANGES.format(number)], check=False)
        expect(done.returncode == 0 and "stonith confirm" not in done.stderr, f"{lines}: {done.stderr}")
        c.wait(lambda number=number: c.where(f"marker{number}", "server4"), 30, "the new resource runs")
    _destroy(c)
    c.sh("server1", FIRST_PUSH)


def test_pacemaker_unit(c):
    """The unit controls the cluster and follows it. Neither it nor its package disturbs a running duetd."""
    c.ready("server1")
    c.duet("server1", "cluster enable")
    served, boots = c.unit_start("server1"), c.boots()
    _install_names(c)
    _expect_units(c, "is-active", "active")
    for line, answer in (("true", "enabled"), ("systemctl disable pacemaker", "disabled"),
                         ("systemctl enable pacemaker", "enabled"), ("pcs cluster disable", "disabled"),
                         ("pcs cluster enable", "enabled")):
        c.sh("server1", line)
        _expect_units(c, "is-enabled", answer)
    for verb in ("mask", "unmask"):
        findings = c.sh("server1", f"systemctl {verb} pacemaker && duet doctor foreign -v")
        expect("pacemaker.service is not running" in findings, findings)
    c.pair()
    c.refused("cluster hand-back --yes", "no Pacemaker to hand back to")
    for line in ("systemctl reload duetd", "systemctl kill -s KILL duetd", "dpkg -i /root/duet-pcs_*.deb"):
        c.sh("server1", line)
        c.wait_settled()
        _expect_units(c, "is-active", "active")
    c.sh("server1", "dpkg --purge duet-pcs && ! systemctl is-active pacemaker && systemctl is-enabled duetd")
    c.wait_settled()
    expect(c.unit_start("server1") == served and c.runs_haproxy("server1"), "haproxy was restarted or moved")

    _install_names(c)
    for stop, start in (("systemctl stop pacemaker", "systemctl start pacemaker"),
                        ("pcs cluster stop", "pcs cluster start"), ("systemctl stop duetd", "systemctl start duetd")):
        node = c.where("haproxy")
        c.sh(node, f"{stop} && ! systemctl is-active haproxy")
        _expect_units(c, "is-active", "inactive", node=node)
        c.wait_served(c.other(node))
        c.sh(node, f"{start} && systemctl is-active pacemaker")
        c.wait_settled()
    for units in ("pacemaker", "corosync", "pacemaker corosync"):
        before = c.unit_start("server1", "duetd")
        c.sh("server1", f"systemctl restart {units}")
        c.wait_settled()
        _expect_units(c, "is-active", "active")
        expect(c.unit_start("server1", "duetd") != before, f"restart {units} has left duetd alone")
    expect(c.boots() == boots, "a node was fenced")


test_before_the_set_up.machines = test_before_the_set_up.stock = True
test_change_right_after_the_start.fresh = test_pacemaker_unit.fresh = True
