# SPDX-License-Identifier: Apache-2.0
"""A network that carries no multicast: fence_virt and the TCP listener of duet-virtd."""

from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost, network, procs
from lab.settings import HOST_IP

NO_MULTICAST = ("table bridge unicast { chain drop_all { type filter hook prerouting priority 0; "
                "ip daddr 224.0.0.0/4 drop; ip6 daddr ff00::/8 drop; }; "
                "chain drop_own { type filter hook output priority 0; ip daddr 224.0.0.0/4 drop; }; }")
DEVICE = f'stonith create tcpfence fence_virt ipaddr={HOST_IP} pcmk_host_map="server1:Node1;server4:Node4" notice=yes'


def test_failover_through_fence_virt(c):
    """With multicast blocked, fence_xvm gets no answer. Through fence_virt a frozen node is powered off without a
    delay, and the host's notice of a power cut arrives."""
    c.ready("server1")
    procs.run(network.inside(c.lab.settings, ["nft", NO_MULTICAST]))
    said = c.sh("server4", "fence_xvm -t 2 -o monitor 2>&1", check=False)
    expect("No host called back" in said, f"multicast still works: {said}")
    refused = c.duet("server1", DEVICE, check=False)
    expect("--listener=tcp" in refused.stderr, f"the host has no TCP listener yet: {refused}")
    fencehost.stop(c.journal)
    fencehost.start(c.lab.settings, c.journal, "tcp")
    c.duet("server1", DEVICE)
    c.duet("server1", "stonith delete vmfence")
    c.duet("server4", "stonith test")
    c.wait_settled()

    fencings = c.fencings()
    with Watch(c) as watch:
        began = c.now()
        c.server1.freeze()
        c.wait_served("server4", 40)
        seen = watch.stop(1)
    seen.check_exclusive()
    expect(c.fencings() == {**fencings, "Node1": fencings["Node1"] + 1}, f"fencings: {c.fencings()}")
    taken = [moment for moment in seen.held("server4") if moment > began]
    expect(seen.fenced("Node1")[0] <= taken[0], "server4 took the address before Node1 was off")
    expect("paused or unplugged" in c.sh("server4", "journalctl -b -u duetd"), "the host's notices did not arrive")
    figure("frozen, fenced over TCP: outage in all", seen.gap(), 10)
    c.server1.wait_booted(40)
    c.wait_online(60)
    c.wait_settled()

    with Watch(c) as watch:
        c.server4.crash()
        c.wait_served("server1", 40)
        watch.stop(1).check_exclusive()
    expect("reported by its host" in c.sh("server1", "journalctl -b -u duetd"), "no notice of the power cut")
