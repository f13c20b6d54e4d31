# SPDX-License-Identifier: Apache-2.0
"""The examples for Redis, MariaDB and RabbitMQ through a switchover, a power cut and a rejoin, checked by querying
the servers themselves."""

import shlex
from pathlib import Path

from harness.runner import ROOT, expect
from lab.settings import VIP

PASSWORD = "Lab4711"


def _set_up(c, name):
    c.pair()
    c.duet("server1", "stonith create vmfence fence_xvm 'pcmk_host_map=server1:Node1;server4:Node4'")
    for number, (node, script) in enumerate([("server1", "prepare"), ("server4", "prepare"), ("server1", "cluster")]):
        text = Path(ROOT, "examples", f"{name}-pair", f"{script}.sh").read_text()
        c.nodes[node].run(["sh", "-c", text], timeout=180,
                          env={"password": PASSWORD, "id": str(number + 1), "ip": VIP, "nodes": " ".join(c.nodes)})


def _wait_healthy(c, timeout=120):
    for node in c.nodes:
        c.wait(lambda: c.duet(node, "status --check", check=False).returncode == 0, timeout, "Health: OK", 2)
    expect(not c.failed_actions(), c.text_status("server1"))


def _power_cut(c, node):
    """Cuts the node's power, and waits until fencing has powered it on and it has rejoined."""
    c.nodes[node].crash()
    c.wait(c.nodes[node].is_on, 60, "the fencing", 0.5)
    c.wait_online(120)


def _replicate(c, is_primary, write, read, switch_over):
    """After each step there is one primary, it has the address, and both nodes have all that was written."""
    written = []

    def settle():
        _wait_healthy(c)
        primaries = [node for node in c.nodes if is_primary(node)]
        expect(len(primaries) == 1 and VIP in c.sh(primaries[0], "ip address"), f"primaries: {primaries}")
        written.append(str(len(written)))
        write(primaries[0], written[-1])
        c.wait(lambda: all(read(node).split() == written for node in c.nodes), 60, f"both have {written}", 1)
        return primaries[0]
    first = settle()
    switch_over(first)
    expect(settle() == c.other(first), "no switchover")
    _power_cut(c, c.other(first))
    expect(settle() == first, "the survivor is not the primary")


def test_redis(c):
    """Redis keeps its keys."""
    _set_up(c, "redis")

    def ask(node, words):
        return c.sh(node, f"REDISCLI_AUTH={PASSWORD} redis-cli {words}", check=False)
    _replicate(c, lambda node: ask(node, "role").startswith("master"), lambda node, row: ask(node, f"rpush rows {row}"),
               lambda node: ask(node, "lrange rows 0 -1"),
               lambda node: c.duet(node, "resource move redis-clone --promoted --wait=80"))


def test_mariadb(c):
    """MariaDB keeps its rows."""
    _set_up(c, "mariadb")

    def ask(node, sql):
        return c.sh(node, f"mariadb -Nse {shlex.quote(sql)}", check=False)

    def is_primary(node):
        return ask(node, "select @@read_only") == "0"

    def switch_over(node):
        c.duet(node, "node standby")
        c.wait(lambda: is_primary(c.other(node)), 90, "the replica is promoted", 1)
        c.duet(node, "node unstandby")
    insert = "create database if not exists d; create table if not exists d.t (n int); insert into d.t values ({})"
    _replicate(c, is_primary, lambda node, row: ask(node, insert.format(row)),
               lambda node: ask(node, "select n from d.t order by n"), switch_over)


def test_rabbitmq(c):
    """RabbitMQ stays one cluster, whose queue keeps its messages while each node is erased once."""
    _set_up(c, "rabbitmq")
    publish = ("import pika; channel = pika.BlockingConnection().channel(); channel.confirm_delivery(); "
               "print(channel.queue_declare('q', durable=True).method.message_count); "
               "channel.basic_publish('', 'q', 'x', pika.BasicProperties(delivery_mode=2))")

    def settle(earlier):
        _wait_healthy(c, 400)
        found = [int(c.sh(node, f"python3 -c {shlex.quote(publish)}")) for node in c.nodes]
        expect(found == [earlier, earlier + 1], f"messages that the nodes found: {found}")
    settle(0)
    c.duet("server1", "node standby --wait=200", timeout=220)
    c.duet("server1", "node unstandby")
    settle(2)
    _power_cut(c, "server4")
    settle(4)


for _test in (test_redis, test_mariadb, test_rabbitmq):
    _test.fresh = _test.slow = True
    _test.recipe = "servers"
