# SPDX-License-Identifier: Apache-2.0
"""A node is gone: power cut, cable, hang, cut between the nodes. The survivor fences first, then serves."""

import json
import time
from concurrent.futures import ThreadPoolExecutor

from harness import checkers
from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost


def rejoined(c, node):
    """The node comes back by itself or is switched on, joins, and nothing moves or is fenced meanwhile."""
    other = c.other(node)
    served = c.unit_start(other)
    if not c.nodes[node].is_on():
        c.nodes[node].start()
    with Watch(c) as watch:
        c.nodes[node].wait_booted(40)
        c.wait_online(40)
        seen = watch.stop(3)
    seen.check_exclusive()
    expect(c.unit_start(other) == served, f"{other}'s haproxy was restarted by the return of {node}")
    expect(not seen.fence or not [line for _, line in seen.fence if "virDomainDestroy" in line], "somebody was fenced")
    seen.check_undisturbed()


def told_by(c, survivor, gap):
    """`duet events` of the survivor has the steps in order, with times that fit what the client saw."""
    c.wait_started("haproxy", survivor, 10)  # it serves before systemd reports that
    told = json.loads(c.duet(survivor, "events --output-format=json").stdout)
    story = [event for event in told["events"] if event["number"] in told["fail_over"]["events"]]
    texts = [f"{event['node']} {event['subject']} {event['text']}" for event in story]
    steps = ("server1  lost: ", "server1  is to be fenced: ", "server1 vmfence powered off",
             "server1 vmfence fenced: verified off", "server1  known to be down", f"{survivor} VIP started",
             f"{survivor} haproxy started")
    places = [next((i for i, text in enumerate(texts) if text.startswith(step)), None) for step in steps]
    expect(None not in places and places == sorted(places), f"steps at {places} of {texts}")
    times = [event["time"] for event in story]
    expect(times == sorted(times), f"times are not in order: {times}")
    expect(story[places[2]]["took_ms"] > 0 and story[places[5]]["took_ms"] > 0, f"steps without a duration: {story}")
    expect(told["fail_over"]["served"], "events does not know that the service is back")
    # The begin is known up to the time that an idle corosync holds its token (0.56 s of a token time of 3 s).
    figure("power cut: 'served after' of duet events, off by",
           abs(told["fail_over"]["served_after_ms"] / 1000 - gap), 1)
    expect("\nService restored after " in c.duet(survivor, "events").stdout, "events does not end with the sum")


def _cut_power(c, longer):
    """Power cut of the active node: fenced first, then served. What was seen, until `longer` s after corosync's
    detection; the moments of the cut, of that detection, and at which server4 took the address."""
    c.ready("server1")
    before = c.fencings()
    with Watch(c) as watch:
        cut = c.server1.crash()
        watch.wait_served(30)
        c.wait_served("server4", 5)
        detected = c.lost_member("server4", cut, within=30)
        seen = watch.stop(longer)
    seen.check_exclusive()
    fenced = seen.fenced("Node1")
    got = [moment for moment in seen.held("server4") if moment > cut]
    expect(fenced, f"the fence host was not asked to switch Node1 off: {seen.fence[-5:]}")
    expect(got and fenced[0] <= got[0], "server4 took the address before Node1 was fenced")
    expect(c.fencings()["Node4"] == before["Node4"], "Node4 was fenced")
    return seen, cut, detected, got[0]


def test_power_cut_that_the_host_tells(c):
    """Power cut of the active node, told by its host: served before corosync has seen it; then nothing moves again."""
    c.ready("server1")
    c.pair()
    # The token is far longer than a takeover on a busy machine. A node that booted again would cut the detection short.
    c.duet("server1", "cluster config update totem token=12000")
    c.duet("server1", "property set stonith-action=off")
    seen, cut, detected, got = _cut_power(c, 4)
    expect(got < detected, f"served {got - cut:.3f} s after the cut, corosync saw it after {detected - cut:.3f} s")
    figure("power cut told by the host: corosync's detection", detected - cut)
    figure("power cut told by the host: outage in all", seen.gap(), 2)
    stayed = all(picture["server4"] == "1" for moment, picture in seen.pictures if moment > got)
    expect(stayed, "the address moved again when corosync had seen it")
    expect("reported by its host" in c.duet("server4", "events").stdout, "events does not tell who said it")
    rejoined(c, "server1")
    c.duet("server1", "property unset stonith-action")
    c.duet("server1", "cluster config update totem token=3000")
    checkers.expect_judged(c, ("S1a", "S1b", "S4", "S7", "S9", "S16", "S20"))  # of duetd, duet-execd and observer


def test_power_cut_that_the_device_confirms(c):
    """Without the host's word, the overdue heartbeat makes the survivor ask the device, and it serves within 2 s."""
    c.ready("server1")
    c.duet("server1", "stonith update vmfence notice=no")
    try:
        seen, cut, detected, got = _cut_power(c, 1)
        expect(got < detected, f"served {got - cut:.3f} s after the cut, corosync saw it after {detected - cut:.3f} s")
        figure("power cut found by a query: outage in all", seen.gap(), 2)
        told_by(c, "server4", seen.gap())
        rejoined(c, "server1")
    finally:
        c.duet("server4", "stonith update vmfence notice=yes")


def test_power_cut_of_the_active_node(c):
    """The same without the host's word and without queries: 0.5 s at most above corosync's own detection."""
    c.ready("server1")
    c.duet("server1", "stonith update vmfence notice=no")
    c.duet("server1", "property set power-state-check=false priority-fencing-delay=10min")  # it must not wait
    try:
        _cut_that_nobody_tells(c)
    finally:
        c.duet("server4", "stonith update vmfence notice=yes")
        c.duet("server4", "property unset power-state-check priority-fencing-delay")


def _cut_that_nobody_tells(c):
    seen, cut, detected, _ = _cut_power(c, 1)
    first = seen.outage()[1]
    figure("power cut: corosync's detection", detected - cut)
    figure("power cut: outage in all", seen.gap())
    figure("power cut: served after corosync's detection", first - detected, 0.5)
    told_by(c, "server4", seen.gap())
    rejoined(c, "server1")


def test_power_cut_of_the_passive_node(c):
    """Power cut of the passive node: fenced, and the service does not notice."""
    c.ready("server1")
    served = c.unit_start("server1")
    with Watch(c) as watch:
        c.server4.crash()
        c.wait(lambda: c.node_state("server4", "server1").get("state") == "offline", 30, "server4 known to be off")
        seen = watch.stop(1)
    seen.check_exclusive()
    expect(c.unit_start("server1") == served, "haproxy was restarted")
    seen.check_undisturbed()
    expect(seen.fenced("Node4"), "Node4 was not fenced")
    rejoined(c, "server4")


def test_second_level(c):
    """The device of the first level does not answer: the node is fenced by that of the second, as the history tells."""
    c.ready("server1")
    c.duet("server1", "stonith create deaf fence_xvm ipport=1299 timeout=2 pcmk_host_map=server4:Node4 --no-proof")
    c.duet("server1", "stonith level add 1 server4 deaf")
    c.duet("server1", "stonith level add 2 server4 vmfence")
    before = c.boots()
    try:
        done = c.duet("server1", "stonith fence server4", timeout=60)
        expect("Node: server4 fenced" in done.stdout, f"stonith fence says {done.stdout}{done.stderr}")
        expect(c.boots()["server4"] != before["server4"], "server4 was not restarted")
        history = c.duet("server1", "stonith history show server4").stdout.splitlines()
        expect("(vmfence)" in history[0] + history[-1], f"the history does not name the device: {history}")
    finally:
        c.duet("server1", "stonith level clear")
        c.duet("server1", "stonith delete deaf")
    rejoined(c, "server4")


def _gone(c, what, harm, delay, outage):
    """The active node vanishes but keeps its power: exactly one node is fenced, and the other one serves."""
    c.wait_heartbeats()
    before = c.boots()
    fencings = c.fencings()
    with Watch(c) as watch:
        began = c.now()
        harm()
        c.wait_served("server4", 40)
        seen = watch.stop(2)
    seen.check_exclusive()
    after, count = c.boots(), c.fencings()
    expect(after["server4"] == before["server4"], "the winner's node was restarted")
    expect(after["server1"] != before["server1"], "server1 was not fenced")
    expect(count["Node1"] == fencings["Node1"] + 1 and count["Node4"] == fencings["Node4"],
           f"fencings before {fencings}, after {count}: exactly one of Node1 expected")
    got = [moment for moment in seen.held("server4") if moment > began]
    expect(seen.fenced("Node1")[0] <= got[0], "server4 took the address before Node1 was off")
    waited = c.dispatched("server4", began) - c.lost_member("server4", began)
    figure(f"{what}: fencing dispatched after detection (delay of {delay} s)", waited, max(delay * 1.2, 0.2))
    if delay:
        expect(waited >= delay * 0.9, f"the idle node fenced after {waited:.3f} s: it must wait {delay} s")
    else:
        # The host's notice and its turn each end the wait, and either can come first.
        reasons = ("paused or unplugged", "has given this node the turn: not waiting")
        expect(any(c.first_line("server4", "duetd", one, began) for one in reasons), "server4 waited for its turn")
    figure(f"{what}: outage in all", seen.gap(), outage)
    rejoined(c, "server1")


def test_cable_of_the_active_node(c):
    """The active node's network is unplugged: it is fenced, the other one serves; never both hold the address."""
    c.ready("server1")
    _gone(c, "unplugged", c.server1.unplug, 0, 3.8)


def test_active_node_frozen(c):
    """The active node hangs: it is fenced, the other one serves."""
    c.ready("server1")
    _gone(c, "frozen", c.server1.freeze, 0, 3.8)


def _without_turns(c, harm):
    """A fence daemon that has just started gives no turn for longer than corosync needs to report the loss."""
    def restart_and_harm():
        fencehost.stop(c.journal)
        fencehost.start(c.lab.settings, c.journal)
        harm()
    return restart_and_harm


def test_silence_that_the_host_cannot_see(c):
    """The active node runs and its port is up, but it sends nothing: without a turn, the other one lets it go first."""
    c.ready("server1")
    mute = "table inet mute { chain out { type filter hook output priority 0; oifname eth0 drop; }; }"
    _gone(c, "silent", _without_turns(c, lambda: c.server1.run(["nft", mute])), 0.8, 5)


def test_frozen_without_proof_of_a_common_host(c):
    """A survivor that does not hear the host's notices, and gets no turn, waits the whole delay."""
    c.ready("server1")
    c.duet("server1", "stonith update vmfence notice=no")
    try:
        _gone(c, "frozen, no notices", _without_turns(c, c.server1.freeze), 5, 10)
    finally:
        c.duet("server4", "stonith update vmfence notice=yes")


def test_cut_between_the_nodes(c):
    """Both nodes live and reach the fence host: the one that runs the group wins, one node is fenced, no gap."""
    c.ready("server1")
    before, fencings = c.boots(), c.fencings()
    served = c.unit_start("server1")
    with Watch(c) as watch:
        c.lab.cut_nodes(True)
        try:
            c.wait(lambda: c.boots()["server4"] != before["server4"], 30, "server4 fenced")
        finally:
            c.lab.cut_nodes(False)
        seen = watch.stop(8)
    seen.check_exclusive()
    count = c.fencings()
    expect(c.boots()["server1"] == before["server1"], "server1 was fenced, too")
    expect(count["Node4"] == fencings["Node4"] + 1 and count["Node1"] == fencings["Node1"], f"fencings: {count}")
    expect(c.unit_start("server1") == served, "haproxy was restarted on the winner")
    seen.check_undisturbed()
    c.wait_online(40)


def test_no_wait_for_a_peer_that_is_cut_off(c):
    """The common host sees the pulled cable or the freeze, also behind a firewall that admits only port 1229. The
    container is suspended before it is destroyed, so it gets no SIGTERM."""
    c.ready("server1")
    c.server4.run(["nft", "add table inet wall; add chain inet wall in { type filter hook input priority 0; }; "
                   "add rule inet wall in ip saddr 10.77.0.1 tcp dport != { 80, 1229 } tcp flags == syn drop"])
    skipped = "journalctl -b -u duetd | grep -c 'paused or unplugged' || true"
    try:
        for fault in (c.server1.unplug, c.server1.freeze):
            c.ready("server1")
            before = int(c.sh("server4", skipped))
            c.server1.run(["systemd-run", "sh", "-c", "trap ': >/var/tmp/sigterm' TERM; sleep 600 & wait"])
            fault()
            c.wait_served("server4", 30)
            expect(int(c.sh("server4", skipped)) > before, f"server4 waited for its turn after {fault.__name__}")
            c.server1.wait_booted()
            c.wait_online(60)
            expect("sigterm" not in c.sh("server1", "ls /var/tmp"), "the container was asked to end")
    finally:
        c.server4.run(["nft", "delete table inet wall"], check=False)


def test_no_fence_loop(c):
    """The cut stays: the fenced node boots, is not quorate, starts nothing and fences nobody; healed, it joins."""
    _cut_that_stays(c, 30)


def test_no_fence_loop_in_half_an_hour(c):
    """The cut stays for 30 minutes: exactly one fencing. The story r03-fence-loop-in-half-an-hour simulates it."""
    _cut_that_stays(c, 1800)


test_no_fence_loop_in_half_an_hour.long = test_no_fence_loop_in_half_an_hour.on_demand = True


def _cut_that_stays(c, seconds):
    c.ready("server1")
    before, fencings = c.boots(), c.fencings()
    with Watch(c) as watch:
        c.lab.cut_nodes(True)
        try:
            c.wait(lambda: c.boots()["server4"] not in (None, before["server4"]), 40, "server4 fenced and on again")
            c.server4.wait_booted(30)
            time.sleep(seconds)
            count = c.fencings()
            expect(count["Node1"] + count["Node4"] == fencings["Node1"] + fencings["Node4"] + 1, f"fencings: {count}")
            expect(not c.status("server4")["quorate"], "the node that booted alone says that it is quorate")
        finally:
            c.lab.cut_nodes(False)
        c.wait_online(40)
        seen = watch.stop(2)
    expect(seen.both == 0, f"both nodes held the address in {seen.both} samples")
    expect(all(picture["server1"] == "1" for _, picture in seen.pictures), "the address left server1")
    expect(c.boots()["server1"] == before["server1"], "server1 was fenced")
    expect(sum(c.fencings().values()) == sum(fencings.values()) + 1, f"fencings: {c.fencings()}")
    figure(f"cut of {seconds} s: longest time without an answer", seen.gap())
    expect(not seen.lost(), f"{len(seen.lost())} of {len(seen.requests)} requests failed")
    figure(f"cut of {seconds} s: longest time between two samples of the address", seen.longest_pause)
    if seconds < 60:  # in half an hour, any machine has a bad moment
        seen.check_exclusive()
        seen.check_undisturbed()


def test_both_lose_power(c):
    """Both nodes lose power and return: the group runs again on one of them, nobody fences anybody who is well."""
    c.ready("server1")
    fencings = c.fencings()
    with ThreadPoolExecutor() as pool:  # together, or the second node has time to fence the first
        list(pool.map(lambda node: node.crash(), c.nodes.values()))
    c.wait(lambda: not any(node.is_on() for node in c.nodes.values()), 5, "both off")
    with Watch(c) as watch:
        for node in c.nodes.values():
            c.wait(lambda node=node: node.power() == "shut off", 20, "libvirt saw it")
            node.start()
        boots = c.boots()
        c.wait(lambda: c.where("haproxy"), 40, "haproxy started")
        seen = watch.stop(3)
    seen.check_exclusive()
    c.wait_online(20)
    # Each has the other's new boot in its first hello, which is evidence enough (E4).
    expect(c.fencings() == fencings, f"fencings before {fencings}, after {c.fencings()}")
    expect(c.boots() == boots, "a node was restarted")


# The last one of this file: the warning about the stalls stays for ten minutes.
def test_pauses_fence_nobody(c):
    """Either node stalls for 2 s or more, again and again, while both are busy: nobody is fenced, nothing moves."""
    c.ready("server1")
    boots, served = c.boots(), c.unit_start("server1")
    for node in c.nodes.values():
        node.run(["systemd-run", "--unit=busy", "--property=RuntimeMaxSec=60", "sha256sum", "/dev/zero"])
    try:
        for node, seconds in zip([*c.nodes.values()] * 4, [2] * 6 + [2.5] * 2):
            node.stall(seconds)
            time.sleep(1.3)  # the node runs this long between the stalls
    finally:
        for node in c.nodes.values():
            node.sh("systemctl stop busy", check=False)
    c.wait_online()
    expect(c.boots() == boots and c.unit_start("server1") == served, "a node was fenced, or haproxy was restarted")
    expect("was overdue, but" in c.sh("server1", "journalctl -b -u duetd"), "no pause was long enough to be noticed")


test_pauses_fence_nobody.alone = True  # the longest pause ends only 0.5 s before corosync's token timeout
