# SPDX-License-Identifier: Apache-2.0
"""Each node has a host of its own, which can fail together with the node and its fence daemon.
Setup and keys, a host without power or cable, a second level, and slow controllers."""

import json
import shlex
import time

from harness import bmc, links, outage, race
from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost
from lab.settings import VIP


def _run_offers(c, words, new=False):
    """Runs each command that the node prints on its host. Yields after each."""
    for offer in json.loads(c.duet("server1", f"{words} --output-format=json").stdout)["offers"]:
        host = c.lab.hosts()[offer["host"]]
        done = fencehost.set_up(host.settings, c.journal, shlex.split(offer["command"])[1:], new)
        expect(done.returncode == 0, f"{host.name}: exit {done.returncode}\n{done.stdout}{done.stderr}")
        yield


def _fingerprints(c):
    return {c.duet(name, "stonith key show-digest").stdout for name in c.nodes}


def test_init_and_keys(c):
    """`duet init` and the key commands set up a pair on two hosts. While the key is replaced, both hosts answer both
    nodes after every step, and in the end neither host has the old key."""
    for name in c.nodes:
        c.sh(name, "rm /etc/cluster/fence_xvm.key")
    c.duet("server1", f"init TestCluster server4 --token={c.duet('server4', 'token').stdout.strip()}")
    list(_run_offers(c, "stonith key distribute hv1 hv4 --fence-map=server1:Node1;server4:Node4", new=True))
    c.duet("server1", f"init TestCluster server4 --fence-map=server1:Node1;server4:Node4 --vip={VIP}/24 "
                      "--service=haproxy")
    c.wait(lambda: c.where("haproxy"), 20, "haproxy started")
    c.wait_settled()
    c.refused("stonith key rotate hv1", "the nodes run on two hosts")

    old, changed = _fingerprints(c), []
    c.sh("server1", "cp -p /etc/cluster/fence_xvm.key /root/old.key")
    for _ in _run_offers(c, "stonith key rotate hv1 hv4"):
        c.duet("server1", "stonith test")
        changed.append(_fingerprints(c) != old)
    expect(changed == [False, True, True] and len(_fingerprints(c)) == 1, f"the nodes' key after each step: {changed}")
    answered = c.sh("server1", "fence_xvm -o list -t 2 -k /root/old.key", check=False)
    expect(answered == "", f"a host still accepts the old key: {answered}")


test_init_and_keys.machines = True


def test_a_dead_host_blocks_as_predicted(c):
    """With the hosts as the only fence devices, doctor and simulate predict that a host failure needs an operator.
    The prediction holds, and the pair recovers when the host is back."""
    c.ready("server1")
    c.pair()
    said = c.duet("server4", "doctor fence -v").stdout
    expect("run on different hosts" in said and "until 'duet stonith confirm server1'" in said, said)
    predicted = c.duet("server4", "simulate --host-down server1", check=False)
    expect(predicted.returncode == 1 and "cannot be fenced" in predicted.stdout, predicted.stdout + predicted.stderr)
    host = c.lab.hosts()["hv1"]
    host.cut_power()
    c.wait(lambda: any(one.get("attempts", 0) > 1 for one in c.status("server4")["fencing"]["pending"]), 40,
           "two failed attempts", 0.5)
    expect(c.sh("server4", f"ip -o address show to {VIP}") == "", "server4 took the address")
    host.power_on(c.journal)
    c.wait(lambda: c.where("haproxy", "server4"), 60, "haproxy started", 0.5)
    c.ready("server1")


def test_a_silent_host_shows_in_the_health(c):
    """One host's fence daemon ends while the other still answers: the node that depends on it says so."""
    c.ready("server1")
    fencehost.stop(c.journal, c.server1.host)
    c.wait(lambda: c.status("server1")["health"]["state"] == "warning", 45, "a warning", 1)
    health = json.dumps(c.status("server1")["health"])
    expect("knows no domain" in health and "Node1" in health, health)
    fencehost.start(c.lab.settings, c.journal)
    c.wait_settled(45)


def _with_second_level(c):
    """Adds IPMI as the second fencing level. Call within bmc.controllers()."""
    for name in c.nodes:
        bmc.create_device(c, name)
        c.duet("server1", f"stonith level add 1 {name} vmfence")
        c.duet("server1", f"stonith level add 2 {name} ipmi-{name}")
    c.wait_settled()


def _lose_host(c, what, active, harm, limit):
    """Calls `harm` with the host of the active node, and checks the failover."""
    c.ready(active)
    c.wait_heartbeats()
    survivor = c.other(active)
    boot = c.boots()[survivor]
    with Watch(c) as watch:
        began = c.now()
        harm(c.lab.hosts()[c.nodes[active].spec.host])
        c.wait(lambda: c.where("haproxy", survivor) == survivor, 60, f"haproxy on {survivor}", 0.5)
        seen = watch.stop(1)
    seen.check_exclusive()
    figure(f"{what}: served after", seen.first_served_after(began + 1) - began, limit)
    history = c.duet(survivor, "stonith history").stdout
    expect(f"(ipmi-{active}) successful" in history and c.boots()[survivor] == boot, history)


def test_the_second_level_takes_over(c):
    """A host loses its power or its cable with the active node, which is then fenced through the second level. If no
    host answers at all, the first level costs seconds and not fence_xvm's timeout of 30 s."""
    c.ready("server1")
    c.pair()
    bmc.install_agents(c)
    with bmc.controllers(c):
        _with_second_level(c)
        _lose_host(c, "power cut of a host", "server1", lambda host: host.cut_power(), 12)
        _lose_host(c, "cable of a host", "server4", lambda host: host.unplug(), 15)
        # The unplugged node has ordered a power-off too. For 20 s, the checkers take any power cut for its effect.
        time.sleep(20)

        def silence(host):
            fencehost.stop(c.journal, c.server4.host)
            host.cut_power()
        _lose_host(c, "power cut of a host, and no host answers", "server1", silence, 12)


test_the_second_level_takes_over.fresh = True


def test_races_with_slow_controllers(c):
    """Controllers that need 2 s and fail once: exactly one node is powered off in each split. With one that needs 4 s,
    crash-test names a longer delay, and both nodes adopt one. doctor warns if the administrator sets less."""
    c.ready("server1")
    bmc.install_agents(c)
    with bmc.controllers(c):
        race.use_controllers(c)
        for number in (1, 2):
            c.ready("server1")
            result = race.run_with_controllers(c, "server1", number)
            print("      " + result.line(number), flush=True)
            expect(not result.faults, "; ".join(result.faults))
        c.ready("server1")
        c.duet("server1", "stonith update ipmi-server4 power_timeout=20")
        c.wait_settled()
        bmc.behave(c, "server4", 4)
        done = c.duet("server1", "crash-test server4 --method=freeze --yes --output-format=json", timeout=180)
        safe = json.loads(done.stdout)["drills"][0]["shortest_safe_delay_ms"] // 1000
        expect(8 <= safe <= 20, f"the shortest safe delay is {safe} s")
        race.wait_for_learnt_delay(c)
        c.duet("server1", "property set priority-fencing-delay=5s")
        for name in c.nodes:
            said = c.duet(name, "doctor fence", check=False)
            expect(said.returncode == 1 and f"priority-fencing-delay={safe}s" in said.stdout, said.stdout)
        c.duet("server1", f"property set priority-fencing-delay={safe}s")
        c.duet("server4", "doctor fence")


def test_switch_outage(c):
    """ipmitool repeats its requests during a switch outage. None is pending when the network returns, so the
    nodes rejoin, and neither is powered off."""
    c.ready("server1")
    bmc.install_agents(c)
    with bmc.controllers(c):
        race.use_controllers(c, impatient=False)
        c.ready("server1")
        _, faults = outage.run(c, outage.HARMLESS_SECONDS)
        expect(not faults, "; ".join(faults))
        for name in c.nodes:
            events = c.duet(name, "events").stdout
            expect("answers neither the power-off nor a status query" in events, f"{name} ended no order:\n{events}")


def test_outage_during_an_order(c):
    """A stop fails, and ipmitool repeats its request to a controller that is out of reach. When the switch fails too,
    that order ends before the other node's slot. After the outage only the node with the failed stop is fenced."""
    c.ready("server1")
    bmc.install_agents(c)
    with bmc.controllers(c):
        race.use_controllers(c, impatient=False)
        c.ready("server1")
        boots = c.boots()
        c.sh("server1", r"sed -i '1a [ $1 = stop ] && exit 1' /usr/lib/ocf/resource.d/heartbeat/IPaddr2")
        c.sh("server4", "nft 'table ip cut { chain in { type filter hook input priority 0; "
                        f"udp sport {bmc.PORTS['server1']} drop; }}; }}'")
        c.duet("server4", "node standby server1")
        c.wait(lambda: "power-off requested through ipmi-server1" in c.text_status("server4"), 20, "the order")
        with links.dropping(c, "ip protocol udp", hook="prerouting"):
            began = c.now()
            c.sh("server4", "nft delete table ip cut")
            time.sleep(max(0, c.lost_member("server4", began, within=30) + 5 - c.now()))  # the order has 5 s to end
            events = c.duet("server4", "events").stdout
            expect("answers neither the power-off nor a status query" in events, f"the order goes on:\n{events}")
            time.sleep(max(0, began + outage.HARMLESS_SECONDS - c.now()))
        c.wait_served("server4", 60)
        expect("off" in bmc.orders(c, "server1") and c.boots()["server4"] == boots["server4"], "the wrong node is off")


test_races_with_slow_controllers.fresh = test_switch_outage.fresh = test_outage_during_an_order.fresh = True

for test in (test_init_and_keys, test_a_dead_host_blocks_as_predicted, test_a_silent_host_shows_in_the_health,
             test_the_second_level_takes_over, test_races_with_slow_controllers, test_switch_outage,
             test_outage_during_an_order):
    test.two_hosts = test.slow = True


def test_one_host_is_named(c):
    """On one host, doctor and simulate say that both nodes die with it."""
    c.ready("server1")
    c.pair()
    for words in ("doctor fence", "simulate --host-down server4"):
        said = c.duet("server1", words, check=False).stdout
        expect("server1 and server4 both run on the host 10.77.0.1:" in said, f"{words}: {said}")


test_one_host_is_named.slow = True
