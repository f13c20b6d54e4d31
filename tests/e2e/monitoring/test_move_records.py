# SPDX-License-Identifier: Apache-2.0
"""One record for each move, the compact status, and one report of both nodes."""

import json

from harness.runner import expect, figure
from harness.watch import Watch
from lab.settings import VIP

ATTRD = "/usr/libexec/duet/tools/attrd_updater"


def _moves(c, node):
    return json.loads(c.duet(node, "events --output-format=json").stdout)["moves"]


def _expect_move(c, cause, words, harm, repair):
    """`harm` and `repair` are scripts for the active node; without a `harm`, its cable is pulled."""
    active = c.where("haproxy")
    other, count = c.other(active), len(_moves(c, active))
    with Watch(c) as watch:
        c.sh(active, harm) if harm else c.nodes[active].unplug()
        c.wait_served(other)
        gap = watch.stop(1).gap()
    if repair:
        c.sh(active, repair)
    c.wait_settled(60)
    c.wait(lambda: _moves(c, active) == _moves(c, other), 5, "the same records on both nodes", 0.3)
    (move,) = _moves(c, other)[count:]
    expect((move["from"], move["to"], move["cause"]) == (active, other, cause) and words in move["reason"], str(move))
    figure("record of a move and client differ by", abs(move["away_ms"] / 1000 - gap), 1.5)
    told = {c.duet(node, "why --last-move VIP").stdout for node in c.nodes}
    expect(len(told) == 1 and f"{cause}: {move['reason']}" in told.pop(), str(told))


def test_each_cause(c):
    """Both nodes name the true cause of each move, also a node that was off, and after a restart of both."""
    c.ready("server1")
    c.pair()
    c.duet("server1", "constraint location hagroup rule score=-INFINITY pingd eq 0")
    c.duet("server1", "resource meta haproxy migration-threshold=1")
    _expect_move(c, "command", "node standby", "duet node standby", "duet node unstandby")
    _expect_move(c, "reboot", "server4", "duet cluster stop", "duet cluster start")
    _expect_move(c, "rule", "pingd is 0", f"{ATTRD} -n pingd -U 0", f"{ATTRD} -n pingd -D")
    _expect_move(c, "failure", "haproxy", "systemctl kill --signal=KILL haproxy", "duet resource cleanup")
    _expect_move(c, "fencing", "server1 was fenced", None, None)
    compact = c.duet("server1", "status --compact").stdout
    expect(f"hagroup  Started  server4  {VIP}  ready" in compact and "server1 was fenced" in compact, compact)
    before = _moves(c, "server1")
    c.duet("server1", "cluster stop --all")
    c.duet("server1", "cluster start --all --wait=60")
    expect(_moves(c, "server4")[:len(before)] == before, "the records have not survived")


def test_one_report_has_both_nodes(c):
    """It has the other node's service log without its secret, in several parts, and says if that node is missing."""
    c.ready("server4")
    c.pair()
    c.sh("server4", "echo zzmark passwd=canary | systemd-cat -t IPaddr2; systemctl reload haproxy;"
                    "head -c 700000 /dev/urandom | base64 -w 1000 | systemd-cat -t IPaddr2; journalctl --sync")
    c.duet("server1", "report /root/both.tar.gz")
    log = c.sh("server1", "tar -xOf /root/both.tar.gz duet-report/server4/services.txt")
    expect("zzmark" in log and "canary" not in log and "Reloading haproxy" in log and len(log) > 900000, log[-2000:])
    c.sh("server4", "systemctl stop duet-admind")
    said = c.duet("server1", "report /root/one.tar.gz").stderr
    c.sh("server4", "systemctl start duet-admind")
    names = c.sh("server1", "tar -tf /root/one.tar.gz")
    expect("server4 is not included" in said and "server1/journal.txt" in names, said + names)
