# SPDX-License-Identifier: Apache-2.0
"""Each node has a host of its own, which can fail together with the node and its fence daemon.
Setup and keys, a host without power or cable, a second level, and slow controllers."""

import json
import shlex
import time

from harness import bmc, links, outage, race
from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost, web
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


def _hosts(c, node):
    """The address of each node's host, as far as `node` knows it."""
    return {one["name"]: one.get("host", {}).get("address") for one in c.status(node)["nodes"]}


def _silence_of_hv1(c):
    """Waits until both nodes know both hosts. Returns the words for the silence of server1's."""
    c.wait(lambda: all(_hosts(c, "server1").values()) and _hosts(c, "server1") == _hosts(c, "server4"), 20,
           "both nodes know both hosts", 0.3)
    hosts = _hosts(c, "server4")
    expect(hosts["server1"] != hosts["server4"], f"one host: {hosts}")
    listed = c.duet("server4", "stonith status").stdout + c.duet("server4", "doctor fence -v").stdout
    for name, address in hosts.items():
        expect(f"{name} runs on {address}" in listed and f"{name} runs on the host {address}" in listed, listed)
    return f"the host {hosts['server1']} of server1 does not answer"


def _expect_named(c, node, silence):
    for words in ("status", "status --check", "why health", "why server1", "why vmfence", "stonith status",
                  "stonith test", "doctor", "doctor fence"):
        done = c.duet(node, words, check=False)
        said = done.stdout + done.stderr
        lines = said.splitlines() if words == "stonith test" else said.splitlines()[:2]
        expect(any(silence in line for line in lines), f"{words} on {node} does not begin with the host:\n{said}")
        blame = [word for word in ("knows no domain", "has no VM", "pcmk_host_map", "<hidden") if word in said]
        expect(not blame, f"{words} on {node} says {blame}:\n{said}")


def test_a_dead_host_calls_for_a_person(c):
    """The active node's host dies. Every output names it, also after a restart of duetd. Alerts, the page and the
    check say what a person must do, and that ends the wait."""
    c.ready("server1")
    c.pair()
    web.enable(c.lab)
    silence = _silence_of_hv1(c)
    for node in c.nodes.values():
        node.write("/usr/local/bin/tell", '#!/bin/sh\necho "$DUET_alert_text" >>"$HOME/told"\n', 0o755)
    c.duet("server1", "alert create id=tell path=/usr/local/bin/tell")
    c.duet("server1", "alert test")
    call = (f"{silence}; hagroup waits for an administrator, because server1 could not be fenced; make sure that "
            "server1 is off, and not just cut off with its host; then: duet stonith confirm server1")

    def is_critical():
        done = c.duet("server4", "status --check", check=False)
        return done.returncode == 2 and done.stdout.startswith(f"DUET CRITICAL - {call} |")

    def told():
        return c.sh("server4", "cat /var/lib/duet-alert/told")
    c.lab.hosts()["hv1"].cut_power()
    c.wait(is_critical, 40, "the check is CRITICAL", 0.5)
    c.wait(lambda: f"health is DOWN: {call}" in told(), 20, "the alert", 0.5)
    expect(f"fencing failed: {call.replace('; ', '; retrying; ', 1)}" in told() and "<hidden" not in told(), told())
    for path, words in (("/healthz", f"DUET CRITICAL - {call}"), ("/", f"<p>Action is needed: {call}</p>")):
        page = c.sh("server4", f"curl -s -m 10 http://127.0.0.1:{web.PORT}{path}")
        expect(words in page and "knows no domain" not in page, f"{path}: {page}")
    _expect_named(c, "server4", silence)

    before = c.sh("server4", "systemctl show -P MainPID duetd")
    c.sh("server4", "systemctl kill -s KILL duetd")
    c.wait(lambda: c.sh("server4", "systemctl show -P MainPID duetd") not in ("0", before), 20, "a new duetd", 0.3)
    c.wait(is_critical, 90, "the new duetd names the host", 0.5)

    said = c.duet("server4", "stonith confirm server1 --yes").stderr
    expect(silence in said and "knows no domain" not in said, said)
    c.wait_served("server4", 30)
    said = c.duet("server4", "events").stdout + c.duet("server4", "stonith history").stdout
    expect("cancelled: an administrator has confirmed" in said and "an administrator later confirmed" in said, said)
    expect("the cause is gone" not in said and "a later attempt" not in said, said)
    expect(c.duet("server4", "status --check", check=False).returncode == 1, c.text_status("server4"))


test_a_dead_host_calls_for_a_person.fresh = True


def test_the_survivor_boots_beside_a_dead_host(c):
    """A node that starts alone names the dead host, and calls for a person once a fencing has failed."""
    c.ready("server1")
    silence = _silence_of_hv1(c)
    c.lab.hosts()["hv1"].cut_power()
    c.server4.crash()
    c.server4.start()
    c.wait(lambda: c.try_status("server4"), 60, "a status on server4", 0.5)
    c.wait(lambda: silence in c.duet("server4", "status --check", check=False).stdout, 30, "the host is named", 0.5)
    expect(c.duet("server4", "stonith fence server1 --yes", check=False).returncode != 0, "the fencing has succeeded")
    said = c.duet("server4", "events").stdout
    failure = next(line for line in said.splitlines() if "fencing failed" in line)
    expect("retrying" not in failure, said)
    done = c.duet("server4", "status --check", check=False)
    expect(done.returncode == 2 and "duet stonith confirm server1" in done.stdout, done.stdout)


test_the_survivor_boots_beside_a_dead_host.fresh = True


def test_a_silent_host_shows_in_the_health(c):
    """One host's fence daemon ends while the other still answers: both nodes name the silent one."""
    c.ready("server1")
    c.pair()
    silence = _silence_of_hv1(c)
    fencehost.stop(c.journal, c.server1.host)
    c.wait(lambda: c.status("server1")["health"]["state"] == "warning", 45, "a warning", 1)
    health = json.dumps(c.status("server1")["health"])
    expect("fence_host_silent" in health, health)
    for name in c.nodes:
        _expect_named(c, name, silence)
    advice = c.duet("server1", "stonith test", check=False).stderr
    expect("--domains=" in advice and f"{VIP}:" not in advice, advice)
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
             test_outage_during_an_order, test_a_dead_host_calls_for_a_person,
             test_the_survivor_boots_beside_a_dead_host):
    test.two_hosts = test.slow = True


def test_one_host_is_named(c):
    """On one host, doctor and simulate say that both nodes die with it."""
    c.ready("server1")
    c.pair()
    for words in ("doctor fence", "simulate --host-down server4"):
        said = c.duet("server1", words, check=False).stdout
        expect("server1 and server4 both run on the host 10.77.0.1:" in said, f"{words}: {said}")


test_one_host_is_named.slow = True
