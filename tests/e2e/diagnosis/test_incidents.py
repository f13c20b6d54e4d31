# SPDX-License-Identifier: Apache-2.0
"""A table of incidents. In each, status, why, doctor, page, metrics and report agree with what was injected.

server1 suffers the fault. Each row is examined twice: during the incident, and on server1 after its return."""

import contextlib
import html
import json
import re
import time
from dataclasses import dataclass, replace

from harness import links
from harness.runner import expect
from lab import fencehost, web
from lab.settings import VIP

KEY = "/etc/cluster/fence_xvm.key"
SILENT_HOST = "No host called back"
FENCED = "server1 was fenced"
# What doctor can claim. A row names the claims that are true of it, and the others must be absent.
CLAIMS = {
    "silent node": r"server1 does not answer .* it may be off",
    "stopped": r"the cluster is not running on",
    "silent host": r"no host answered",
    "peer reaches host": r"the other node did",
    "key": r"key differs",
    "admin port": r"firewall (does not allow|may drop|drops|refuses)",
    "corosync port": r"udp 5405 is blocked",
}


@dataclass(frozen=True)
class Truth:
    """What an observer must say."""
    health: str = "OK"
    server1: str = "online"
    device_works: bool = True
    claims: tuple = ()
    cause: str = ""  # in status, why, page and report
    fenced: bool = False


@contextlib.contextmanager
def _dead_node(c):
    c.server1.crash()
    yield


@contextlib.contextmanager
def _pulled_cable(c):
    c.server1.unplug()
    yield


@contextlib.contextmanager
def _frozen_node(c):
    c.server1.freeze()
    yield


@contextlib.contextmanager
def _killed_corosync(c):
    c.sh("server1", "systemctl kill -s KILL corosync", check=False)  # the fencing may end this command
    yield


@contextlib.contextmanager
def _stopped_node(c):
    c.duet("server1", "cluster stop")
    yield
    c.duet("server1", "cluster start")


@contextlib.contextmanager
def _dead_host(c):
    fencehost.stop(c.journal)
    yield
    fencehost.start(c.lab.settings, c.journal)


@contextlib.contextmanager
def _wrong_key(c):
    c.sh("server1", f"cp -a {KEY} /root/key; head -c 512 /dev/urandom >{KEY}")
    yield
    c.sh("server1", f"mv /root/key {KEY}")


def _blocked_fence_port(c):
    return links.dropping(c, "ip saddr 10.77.0.11 udp dport 1229", "prerouting")


def _blocked_admin_port(c):
    return links.dropping(c, "tcp dport 2224")


@contextlib.contextmanager
def _blocked_corosync_port(c):
    with links.dropping(c, links.LINKS[0]):
        yield
    c.wait_online(60)


OFF = Truth("WARNING", "OFFLINE", claims=("silent node",), fenced=True)
NO_DEVICE = Truth("WARNING", device_works=False, claims=("silent host",), cause=SILENT_HOST)
UNFENCED = Truth("DOWN", "UNCLEAN", device_works=False, cause="could not be fenced")

# name: (faults, what server4 says meanwhile, whether server1 has been fenced when it returns)
LOSSES = {
    "dead_node": ([_dead_node], OFF, True),
    "pulled_cable": ([_pulled_cable], OFF, True),
    "frozen_node": ([_frozen_node], OFF, True),
    "killed_corosync": ([_killed_corosync], OFF, True),
    "stopped_node": ([_stopped_node], Truth("WARNING", "OFFLINE", claims=("stopped",)), False),
    "dead_node_and_host": ([_dead_host, _dead_node], replace(UNFENCED, claims=("silent node", "silent host")), True),
    "pulled_cable_and_dead_host": ([_dead_host, _pulled_cable],
                                   replace(UNFENCED, claims=("silent node", "silent host")), True),
    "blocked_corosync_port": ([_dead_host, _blocked_corosync_port],
                              replace(UNFENCED, claims=("corosync port", "silent host")), False),
}
# name: (fault, what both nodes say). The fault lasts while server1 reboots.
LASTING = {
    "dead_host": (_dead_host, NO_DEVICE),
    "wrong_key": (_wrong_key, replace(NO_DEVICE, claims=("silent host", "peer reaches host", "key"))),
    "blocked_fence_port": (_blocked_fence_port, replace(NO_DEVICE, claims=("silent host", "peer reaches host"))),
    "blocked_admin_port": (_blocked_admin_port, Truth(claims=("admin port",))),
}


def _get(c, node, path):
    return c.sh(node, f"curl -s -m 10 http://127.0.0.1:{web.PORT}{path}", check=False)


def _section(page, name):
    markup = page.partition(f' id="{name}">')[2].partition("</section>")[0]
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", markup)).split())


def _says(where, text, *patterns, wanted=True):
    for pattern in patterns:
        found = re.search(pattern, " ".join(text.split())) is not None
        expect(found == wanted, f"{where} {'lacks' if wanted else 'says'} '{pattern}':\n{text}")


def _metrics_of(truth):
    node = 'ha_cluster_pacemaker_nodes{node="server1",status="%s",type="member"} %d'
    return {f'duet_health{{state="{truth.health.lower()}"}} 1',
            f'duet_fence_device_healthy{{device="vmfence"}} {truth.device_works:d}',
            node % ("online", truth.server1 == "online"), node % ("unclean", truth.server1 == "UNCLEAN")}


def _examine(c, node, truth):
    def duet(words):
        return c.duet(node, words, check=False).stdout

    def reported(name):
        return c.sh(node, f"tar -xzOf /root/report.tar.gz duet-report/{node}/{name}")

    metrics = _metrics_of(truth)
    c.wait(lambda: metrics <= set(_get(c, node, "/metrics").splitlines()) and truth.cause in duet("why health"), 60,
           f"{metrics} and '{truth.cause}' on {node}", 0.5)
    c.duet(node, "report --this-node --overwrite /root/report.tar.gz")
    for where, text in (("doctor", duet("doctor")), ("the report's doctor", reported("doctor.txt"))):
        for claim, pattern in CLAIMS.items():
            _says(f"{where} on {node}", text, pattern, wanted=claim in truth.claims)
    health = f"Health: {truth.health}"
    device = "Started" if truth.device_works else "FAILED"
    for where, text in (("status", duet("status --full")), ("the report's status", reported("status.txt"))):
        _says(where, text, health, truth.cause, rf"Node server1 \(\d+\): {truth.server1}", rf"fence_xvm\): {device}")
        _says(where, text, "Hint:", wanted=False)
    why = duet("why health") + duet("why server1") + duet("why vmfence")
    _says("why", why, health, truth.cause, f"Node server1 is {truth.server1}", f"vmfence: {device}")
    for where, text in (("why", why), ("the report's history", reported("fencing.txt"))):
        _says(where, text, r"of server1 by server4 \(vmfence\) successful", wanted=truth.fenced)
    page = _get(c, node, "/")
    _says("the page", _section(page, "health"), health, truth.cause)
    _says("the page", _section(page, "devices"), f"vmfence: {device}")
    tone = "down" if truth.server1 != "online" else "ok" if truth.device_works else "warning"
    _says("the page", page, f'"State"><span class="pill {tone}">{truth.server1}')
    if truth.fenced:
        _says("the page", _section(page, "incidents"), rf"^Incidents \S+ \S+ {FENCED}")
        _says("status", duet("status"), rf"Last Failover: \* \S+ {FENCED}")
    if truth.server1 == "UNCLEAN":
        _says("the page", _section(page, "overview"), "hagroup UNKNOWN server1")
    else:
        holder, = (name for name, one in c.nodes.items()
                   if one.is_on() and c.sh(name, f"ip -o address show to {VIP}"))
        _says("the page", _section(page, "overview"), f"hagroup Started {holder}")
        _says("why", duet("why hagroup"), f"haproxy is running on {holder}")
    expect(metrics <= set(_get(c, node, "/metrics").splitlines()), f"{metrics} did not last")


def _prepare(c, active):
    c.ready(active)
    c.pair()
    web.enable(c.lab)
    c.duet(active, "property set stonith-action=off")
    c.duet(active, "stonith update vmfence timeout=3 op monitor interval=5s")
    c.duet(active, "stonith history cleanup")
    c.wait_settled()


def _power_on(c):
    c.server1.start()
    c.server1.wait_booted()
    c.wait_online(60)


def _loss(faults, truth, fenced):
    def test(c):
        """server4 tells the truth about the loss of server1, and so does server1 after its return."""
        _prepare(c, "server1")
        began = time.monotonic()
        with contextlib.ExitStack() as stack:
            for fault in faults:
                stack.enter_context(fault(c))
            if truth.server1 == "OFFLINE":
                c.wait_served("server4", 60)
            _examine(c, "server4", truth)
        if fenced:
            c.wait_served("server4", 90)
            _power_on(c)
        c.wait_settled(60)
        _examine(c, "server1", Truth(fenced=fenced))
        if fenced:
            least = time.monotonic() - began
            since = re.search(r"^server4 .* (\d+)(s|min)$", c.duet("server1", "status --compact").stdout, re.M)
            expect(since and (since[2] == "min" or int(since[1]) >= least - 1), f"{since}, but it joined before")
    return test


def _lasting(fault, truth):
    def test(c):
        """server4 tells the truth about the fault, and so does server1 when it has booted with it."""
        _prepare(c, "server4")
        with fault(c):
            _examine(c, "server4", truth)
            c.duet("server1", "cluster stop")
            c.server1.crash()
            _power_on(c)
            _examine(c, "server1", truth)
        c.wait_settled(60)
    return test


globals().update({f"test_{name}": _loss(*row) for name, row in LOSSES.items()})
globals().update({f"test_{name}": _lasting(*row) for name, row in LASTING.items()})


def test_report_has_the_newest_lines(c):
    """Of a service that has logged more than a report holds, the report has the newest lines, oldest first."""
    c.ready("server1")
    c.sh("server1", "seq -f 'request %g' 6000 | systemd-cat -t IPaddr2")
    c.wait(lambda: "request 6000" in c.sh("server1", "journalctl -t IPaddr2 -n 20"), 30, "all is logged", 0.5)
    c.duet("server1", "report --this-node --overwrite /root/report.tar.gz")
    text = c.sh("server1", "tar -xzOf /root/report.tar.gz duet-report/server1/services.txt")
    numbers = [int(number) for number in re.findall(r"request (\d+)", text)]
    expect(numbers[-4000:] == list(range(2001, 6001)), f"the report ends with {numbers[-5:]}")


def test_a_new_duetd_knows_of_the_outage(c):
    """While server1 is lost and unfenced, each answer of server4 has the outage, also the first one of a new duetd."""
    _prepare(c, "server1")
    with _dead_host(c):
        c.server1.crash()
        c.wait(lambda: "UNCLEAN" in c.duet("server4", "status", check=False).stdout, 30, "the loss is noticed", 0.5)
        c.sh("server4", "mkdir -p /run/told; systemctl kill -s KILL duetd; for n in $(seq 100); do sleep 0.01;"
                        " duet events --output-format=json >/run/told/$n 2>/dev/null || rm /run/told/$n; done")
        told = c.sh("server4", "for one in /run/told/*; do tr -d '\\n' <$one; echo; done; rm -r /run/told")
        newest = [json.loads(line)["incidents"][:1] for line in told.splitlines()]
        states = [[one["state"] for incident in found for one in incident["services"]] for found in newest]
        expect(len(states) > 3 and all(one == ["down"] for one in states), f"the answers had {states}")
    c.wait_served("server4", 90)
    _power_on(c)
    c.wait_settled(60)


def test_history_outlasts_a_power_cut(c):
    """Each node has fenced the other once. After a power cut of both, each lists exactly these two fencings."""
    _prepare(c, "server1")
    for name in c.nodes:
        c.duet(c.other(name), f"stonith fence {name} --off --yes")
        c.ready(c.other(name))
    with _dead_host(c):
        for node in c.nodes.values():
            node.crash()
    c.ready("server1")
    for name in c.nodes:
        history = c.duet(name, "stonith history").stdout
        expect(re.findall(r"of (\w+) by .* successful", history) == list(c.nodes), f"{name}: {history}")


def test_a_power_cut_of_both_is_an_incident(c):
    """The first start can be ordered before the second node's join is complete."""
    c.ready("server1")
    time.sleep(6)  # a power cut loses the events of the last 5 s
    with _dead_host(c):
        for node in c.nodes.values():
            node.crash()
    c.ready()
    for name in c.nodes:
        c.wait(lambda: "the cluster was down" in c.duet(name, "events --incidents -n 1").stdout, 5, "the incident", 0.3)


def test_one_incident_whole(c):
    """A delete and a stop of the whole cluster are no incidents. A failover is printed with both nodes' steps."""
    def incidents(name):
        return [one["text"] for one in json.loads(c.duet(name, "events --output-format=json").stdout)["incidents"]]

    c.ready("server1")
    c.pair()
    c.server1.crash()
    c.wait_served("server4", 60)
    _power_on(c)
    c.wait_settled(60)
    before = incidents("server4")
    _says("the account", c.duet("server1", "events --incident=1").stdout, f"Summary: {FENCED}",
          r"Steps as seen by server4: .* fenced: verified off .* haproxy started")
    c.duet("server1", "resource create brief ocf:heartbeat:Dummy --wait=30")
    c.duet("server1", "resource delete brief --yes")
    c.duet("server1", "cluster stop --all")
    c.duet("server1", "cluster start --all")
    c.wait_online(60)
    c.wait_settled(60)
    time.sleep(3)  # a node writes an awaited record after 1.5 s
    for name in c.nodes:
        expect(incidents(name)[:1] == before[:1], f"{name} has {incidents(name)[:3]} after {before[:1]}")
