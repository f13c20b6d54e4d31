# SPDX-License-Identifier: Apache-2.0
"""The haproxy pair heals itself: failed starts are retried, and the address stays beside an instance that answers.
Also a group without order."""

import contextlib
import re
import time

from harness.runner import expect
from harness.watch import Watch
from lab.settings import VIP

CONFIG = "/etc/haproxy/haproxy.cfg"
PORTS = "sed -i '/^ *bind /s/:{}$/:{}/' " + CONFIG + "; systemctl try-restart haproxy"


def _holders(c):
    return [name for name in c.nodes if c.sh(name, f"ip -o address show to {VIP}")]


def _wait_page(c, name, timeout=30):
    c.wait(lambda: _holders(c) == [name], timeout, f"only {name} has the address", 0.3)
    with Watch(c) as watch:
        watch.wait_served(10)


def _wait_said(c, words, command="status", node="server1"):
    c.wait(lambda: words in c.duet(node, command, check=False).stdout, 30, f"{command} says '{words}'", 0.3)


@contextlib.contextmanager
def _restored(c):
    """Afterwards haproxy has its file back, and the next test creates the tutorial's group again."""
    c.ready("server1")
    for name in c.nodes:
        c.sh(name, f"cp -p {CONFIG} /root/healing.cfg")
    yield
    for name in c.nodes:
        c.sh(name, f"cp -p /root/healing.cfg {CONFIG}")
    for words in ("resource delete VIP haproxy --yes", "stonith delete vmfence --yes"):
        c.duet("server1", words)


def _on_both(c, score):
    c.sh("server1", "set -e; duet resource meta haproxy check-start-period= ready-files= check-kill-after=;"
                    "duet resource ungroup hagroup; duet resource clone haproxy;"
                    f"duet constraint colocation add VIP with haproxy-clone {score}")
    c.wait_settled()


def test_service_returns_without_a_cleanup(c):
    """A name is missing on both nodes, and returns on the one without the address. The property turns retries off."""
    with _restored(c):
        for name in c.nodes:
            c.sh(name, f"printf '\\nbackend late\\n    server one late.test:80\\n' >>{CONFIG}")
        c.sh("server1", "systemctl kill -s KILL haproxy")
        for name in c.nodes:
            _wait_said(c, "next retry on", node=name)
        _wait_said(c, "its failed start is tried again", "events")
        c.duet("server1", "property set retry-failed-starts=false")
        _wait_said(c, "Nothing will change", "why hagroup")
        repaired = c.other(c.wait(lambda: c.where("VIP"), 10, "the address runs"))
        c.sh(repaired, "cp /etc/hosts /root/hosts; echo '10.77.0.2 late.test' >>/etc/hosts")
        time.sleep(12)  # longer than the pause before a retry
        expect(not c.runs_haproxy(repaired), "a retry although they are turned off")
        c.duet("server1", "property unset retry-failed-starts")
        c.wait_served(repaired, 45)
        _wait_page(c, repaired)
        expect("next retry" not in c.text_status(repaired), c.text_status(repaired))
        c.sh(repaired, "cat /root/hosts >/etc/hosts")


def test_address_follows_the_instance_that_answers(c):
    """A mute instance gets no address and loses one, unless both are mute. A hung one delays nothing by its stop."""
    with _restored(c):
        _on_both(c, "INFINITY")
        c.duet("server1", "constraint order haproxy-clone then VIP")
        c.sh("server4", PORTS.format(80, 81))
        _wait_said(c, "WARNING - haproxy does not answer on server4")
        done = c.duet("server1", "node standby server1 --safe", check=False)
        reason = re.search("haproxy (does not answer|has not passed its check) on server4", done.stderr)
        expect(done.returncode == 107 and reason, str(done))
        c.refused("resource move VIP server4 --safe", "but haproxy")
        c.sh("server1", PORTS.format(80, 81))
        _wait_said(c, "DOWN - haproxy does not answer on server1")
        expect(_holders(c) == ["server1"], "the address has moved although neither instance answers")
        c.sh("server4", PORTS.format(81, 80))
        _wait_page(c, "server4", 15)
        c.sh("server1", PORTS.format(81, 80))
        c.wait_settled()
        drop_in = "/run/systemd/system/haproxy.service.d/slow.conf"
        c.server4.write(drop_in, "[Service]\nExecStop=/bin/sleep 15\n")
        c.sh("server4", "systemctl daemon-reload; systemctl kill -s STOP haproxy")
        _wait_page(c, "server1", 12)
        c.sh("server4", f"rm {drop_in}; systemctl daemon-reload")


def test_address_stays_while_the_preferred_instance_fails(c):
    """failure-timeout has the start repeated on the preferred node; the address returns only when one succeeds."""
    with _restored(c):
        _on_both(c, "2")
        c.sh("server1", "set -e; duet resource meta VIP resource-stickiness=0;"
                        "duet resource meta haproxy failure-timeout=3s check-url=;"
                        "duet constraint location VIP prefers server1=101 server4=100;"
                        f"echo '  blance roundrobin' >>{CONFIG}; systemctl kill -s KILL haproxy")
        _wait_page(c, "server4")
        changes = c.sh("server4", "timeout 12 ip -o monitor address", check=False)
        expect(VIP not in changes, changes)
        c.sh("server1", f"sed -i /blance/d {CONFIG}")
        _wait_page(c, "server1")


def test_addresses_without_order(c):
    """A group of addresses with ordered=false loses only the deleted one, and follows a standby and a power cut."""
    def held(name):
        return c.sh(name, "ip -o address show to 10.77.0.192/26").count("inet ")

    c.ready("server1")
    c.sh("server1", "set -e; for n in $(seq 201 240); do duet resource create ip$n ocf:duet:IPaddr2 ip=10.77.0.$n "
                    "cidr_netmask=24 --group many; done; duet resource meta many ordered=false;"
                    "duet constraint colocation add many with hagroup", timeout=240)
    c.wait(lambda: held("server1") == 40, 60, "all addresses are on server1", 0.3)
    c.wait_settled()
    stops = "journalctl -q -u duet-execd | grep -c 'stop of ip240'"
    before = c.sh("server1", stops, check=False)
    c.sh("server1", "ip address del 10.77.0.201/24 dev eth0")
    c.wait(lambda: held("server1") == 40, 30, "the deleted address is back", 0.3)
    expect(c.sh("server1", stops, check=False) == before, "a later member was restarted too")
    c.duet("server1", "resource cleanup")
    c.duet("server1", "node standby server1 --wait=60")
    expect((held("server1"), held("server4")) == (0, 40), "the addresses have not all moved")
    c.duet("server1", "node unstandby server1 --wait=60")
    expect(not c.failed_actions(), "an agent has failed beside the others")
    expect("the longest gap between the peer's heartbeats was" in c.duet("server1", "doctor --output-format json",
                                                                         check=False).stdout, "doctor names no gap")
    c.server4.crash()
    c.wait(lambda: held("server1") == 40, 60, "server1 has taken all addresses over", 0.3)
