# SPDX-License-Identifier: Apache-2.0
"""The turn from the host: a takeover without the fencing delay, on two hosts and on one, and when the slots apply."""

from harness import race
from harness.race import TURN
from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost, network


def _lose(c, what, harm, limit):
    """Harms server1, which is active. Returns what server4 has logged about it."""
    began = c.now()
    with Watch(c) as watch:
        harm(c.server1)
        c.wait(lambda: c.where("haproxy", "server4") == "server4", 30, "haproxy on server4", 0.2)
        seen = watch.stop(1)
    seen.check_exclusive()
    figure(f"{what}: outage", seen.gap(), limit)
    return c.sh("server4", f"journalctl -u duetd --since @{began:.3f}")


def _take_network_down(node):
    node.sh("ip link set eth0 down")


def test_a_lost_node_is_fenced_without_the_delay(c):
    """On two hosts, the survivor gets the turn from the host of an active node that is frozen or without network.
    In a split the active node takes the turn first, and stays."""
    for what, harm in (("frozen", lambda node: node.freeze()), ("network down inside", _take_network_down)):
        c.ready("server1")
        race.wait_for_turns(c)
        said = _lose(c, f"two hosts, {what}", harm, 4.4)
        expect(TURN in said, said)
    c.ready("server1")
    race.wait_for_turns(c)
    c.pair()
    said = c.duet("server4", "doctor fence -v", check=False).stdout
    expect(said.count("gives the turn to fence") == 2, said)
    result = race.run(c, "server1")
    expect(not result.faults, "; ".join(result.faults))


def test_the_slots_apply_without_turns(c):
    """A delay that is set, and a host that is silent, end the promise; `duet why` names the reason. The takeover then
    waits for its slot."""
    c.ready("server1")
    race.wait_for_turns(c)

    def told(words):
        c.wait(lambda: words in c.duet("server4", "why server1", check=False).stdout, 20, words, 0.5)
    fencehost.stop(c.journal, c.server1.host)
    told("its host has not answered")
    fencehost.start(c.lab.settings, c.journal)
    race.wait_for_turns(c)
    c.duet("server1", "property set priority-fencing-delay=3s")
    told("priority-fencing-delay is set")
    said = _lose(c, "two hosts, frozen, a delay of 3 s", lambda node: node.freeze(), 7.5)
    expect(TURN not in said and "preferred survivor: waiting 3s" in said, said)


def test_fence_virt_with_a_device_for_each_host(c):
    """Turns work through the TCP listener, too."""
    c.ready("server1")
    for node in c.nodes.values():
        fencehost.stop(c.journal, node.host)
    fencehost.start(c.lab.settings, c.journal, "tcp")
    for name, node in c.nodes.items():
        c.duet("server1", f"stonith create {node.spec.host} fence_virt ipaddr={node.spec.host_address} "
                          f"pcmk_host_map={name}:{node.spec.domain}")
    c.duet("server1", "stonith delete vmfence")
    c.wait_settled()
    race.wait_for_turns(c)
    said = _lose(c, "two hosts, fence_virt, frozen", lambda node: node.freeze(), 4.4)
    expect(TURN in said, said)


test_fence_virt_with_a_device_for_each_host.fresh = True
for test in (test_a_lost_node_is_fenced_without_the_delay, test_the_slots_apply_without_turns,
             test_fence_virt_with_a_device_for_each_host):
    test.two_hosts = True


def test_one_host(c):
    """On one host, the turn spares the short wait after a fault that the host cannot see."""
    c.ready("server1")
    race.wait_for_turns(c)
    routine = c.sh("server1", "journalctl -u duet-execd")
    expect("status: done, exit code 6" not in routine, f"the questions for the turn fill the journal: {routine}")
    try:
        said = _lose(c, "one host, dropped packets", lambda node: network.drop_all(node.host, node.port()), 4)
    finally:
        network.stop_dropping(c.server1.host)
    expect(TURN in said, said)
