# SPDX-License-Identifier: Apache-2.0
"""The same faults under a real keepalived and, after `duet cluster take-over`, under Duet: the addresses and routes
are on the same nodes, and each node's last notify call names the same state."""

import contextlib
import time

from harness import links
from harness.keepalived_pair import Pair, active_active_conf, gateway_conf, haproxy_conf
from harness.runner import expect
from lab.settings import LabError

# Seconds without a change after which a picture counts as final. Both programs need up to 4 s to notice a silent peer.
QUIET = 8


def _faults(pair, stop, start):
    """Causes one fault after the other, and yields its name. The last one leaves the pair as it was."""
    c = pair.c
    c.sh("server1", "systemctl stop haproxy")
    yield "the service ends"
    c.sh("server1", "systemctl start haproxy")
    yield "the service is back"
    for name in c.nodes:
        c.nodes[name].crash()
        yield f"power cut of {name}"
        pair.boot(name)
        yield f"{name} is back"
    port = c.server1.unplug()
    yield "a cable is pulled"
    c.server1.plug(port)
    yield "the cable is back"
    with links.dropping(c, "meta length > 0"):
        yield "the network splits"
    yield "the split heals"
    c.sh("server1", stop)
    yield "the cluster software is stopped"
    c.sh("server1", start)
    yield "the cluster software is started"
    c.server4.crash()
    c.server1.crash()
    pair.boot("server4")
    yield "both are off, and one boots"
    pair.boot("server1")
    yield "the other one boots"


def _final_picture(pair):
    last, since, end = None, 0, time.monotonic() + 120
    while time.monotonic() < end:
        if (now := pair.picture()) != last:
            last, since = now, time.monotonic()
        if time.monotonic() - since > QUIET:
            return last
        time.sleep(0.3)
    raise AssertionError(f"the pair does not come to rest: {last}")


def _compare(pair):
    c = pair.c
    pair.up()
    wanted = {"nothing": _final_picture(pair)}
    wanted |= {fault: _final_picture(pair)
               for fault in _faults(pair, "systemctl stop keepalived", "systemctl start keepalived")}
    expect(len({str(picture) for picture in wanted.values()}) >= 6, f"the faults have had little effect: {wanted}")
    c.duet("server1", "cluster take-over --yes", timeout=300)
    expect(_final_picture(pair) == wanted["nothing"], f"after the take-over: {pair.picture()}")
    differences = []
    for fault in _faults(pair, "duet cluster stop --force", "duet cluster start"):
        with contextlib.suppress(LabError, AssertionError):
            c.wait(lambda fault=fault: pair.picture() == wanted[fault], 30, fault, 0.3)
        if (seen := _final_picture(pair)) != wanted[fault]:
            differences.append(f"{fault}:\n  keepalived: {wanted[fault]}\n  Duet:       {seen}")
    expect(not differences, "\n".join(["Duet differs after", *differences]))


def test_haproxy_pair(c):
    """One address, and a tracking script with a weight."""
    _compare(Pair(c, haproxy_conf))


def test_active_active_pair(c):
    """Two addresses with opposite priorities, and a tracking script without a weight."""
    _compare(Pair(c, active_active_conf))


def test_gateway(c):
    """A sync group over two networks, with a route."""
    _compare(Pair(c, gateway_conf, outside=True))


for _test in (test_haproxy_pair, test_active_active_pair, test_gateway):
    _test.own_lab = _test.long = True
