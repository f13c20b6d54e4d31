# SPDX-License-Identifier: Apache-2.0
"""Orderly moves: standby and back, move, ban, disable; the order of stops and starts.
Also maintenance, and the clean stop of a node."""

from harness.runner import expect, figure
from harness.watch import Watch


def unit_times(c, node, since):
    """{what: time} of haproxy's jobs in the node's journal since a moment: stopped, starting, started."""
    found = {}
    script = f"journalctl -o short-unix -q --no-pager _PID=1 --since=@{since - 1:.0f}"
    for line in c.sh(node, script).splitlines():
        if not line or float(line.split()[0]) < since:
            continue
        for word, key in (("Stopped ", "stopped"), ("Starting ", "starting"), ("Started ", "started")):
            if f": {word}" in line and "haproxy" in line:
                found[key] = float(line.split()[0])
    return found


def test_standby_moves_in_order(c):
    """Standby of the active node: gap 0.8 s at most; haproxy stops before the address, and starts after it."""
    c.ready("server1")
    boots = c.boots()
    with Watch(c) as watch:
        began = c.now()
        c.duet("server1", "node standby server1")
        c.wait_served("server4", 15)
        seen = watch.stop(1)
    seen.check_exclusive()
    expect(c.boots() == boots, "a node was fenced")
    one, four = unit_times(c, "server1", began), unit_times(c, "server4", began)
    lost = next(moment for moment, picture in seen.pictures if moment > began and picture["server1"] == "0")
    got = next(moment for moment in seen.held("server4") if moment > began)
    expect(one["stopped"] <= lost, f"the address went {one['stopped'] - lost:.3f} s before haproxy was stopped")
    expect(lost <= got, "server4 got the address before server1 gave it up")
    early = got - four["starting"]
    # The sampler learns of a change in its next round, and dates it at the end of that round.
    expect(early <= 2 * seen.longest_pause, f"haproxy began {early:.3f} s before the address was there")
    state = c.node_state("server1", "server4")
    expect(state["standby"] and state["state"] in ("online", "standby"), f"server1 is not shown as standby: {state}")
    expect("standby" in c.duet("server4", "status").stdout, "the text does not say standby")
    figure("gap: standby of the active node", seen.gap(), 0.8)


def test_unstandby_moves_nothing_with_stickiness(c):
    """After unstandby the group stays where it is, with resource-stickiness set."""
    c.ready("server1")
    c.duet("server1", "resource defaults update resource-stickiness=100")
    c.duet("server4", "node standby server1")
    c.wait_served("server4", 15)
    before = c.unit_start("server4")
    with Watch(c) as watch:
        c.duet("server4", "node unstandby server1")
        c.wait(lambda: not c.node_state("server1")["standby"], 5, "server1 no longer standby")
        seen = watch.stop(3)
    expect(c.unit_start("server4") == before, "haproxy was restarted")
    seen.check_undisturbed()
    expect(len(seen.pictures) == 1, f"the address moved: {seen.pictures}")


def test_move_and_back(c):
    """`resource move` goes there once and leaves no constraint; --wait tells where it runs."""
    c.ready("server1")
    with Watch(c) as watch:
        done = c.duet("server1", "resource move hagroup server4 --wait=30")
        c.wait_served("server4", 5)
        seen = watch.stop(0.5)
    seen.check_exclusive()
    expect("server4" in done.stdout + done.stderr, f"move --wait says: {done.stdout}{done.stderr}")
    left = c.duet("server1", "constraint config").stdout
    expect("cli-" not in left and "server4" not in left, f"move left a constraint: {left}")
    figure("gap: resource move", seen.gap(), 0.8)
    c.duet("server4", "resource move hagroup --wait=30")
    c.wait_served("server1", 5)


def test_ban_and_clear(c):
    """`resource ban` drives the group away and shows in status; `clear` takes the ban back."""
    c.ready("server1")
    c.duet("server1", "resource ban hagroup server1")
    c.wait_served("server4", 15)
    expect(c.status("server4")["bans"], "the status shows no ban")
    c.duet("server4", "resource clear hagroup")
    c.wait(lambda: not c.status("server1")["bans"], 5, "ban gone")


def test_ban_for_a_time(c):
    """`resource ban lifetime=` ends by itself on both nodes, and history names who ended it."""
    c.ready("server1")
    banned = c.now()
    c.duet("server1", "resource ban hagroup server1 lifetime=8s")
    c.wait_served("server4", 6)
    expect(c.status("server1")["bans"], "the ban ended too early")
    for node in ("server1", "server4"):
        c.wait(lambda node=node: not c.status(node)["bans"], 20, f"ban gone, as {node} sees it")
    expect(c.now() - banned >= 8, f"the ban of 8 s ended after {c.now() - banned:.1f} s")
    expect("duetd@server" in c.duet("server4", "history").stdout, "history does not say that the cluster ended it")


def test_disable_and_enable(c):
    """`resource disable` stops a member of the group, --wait ends when that is done; enable starts it."""
    c.ready("server1")
    c.duet("server4", "resource disable haproxy --wait=20")
    expect(c.sh("server1", "systemctl is-active haproxy", check=False) != "active", "haproxy still runs")
    expect(c.where("VIP") == "server1", "VIP does not run any more")
    expect("(disabled)" in c.duet("server1", "status").stdout, "status does not say disabled")
    c.duet("server4", "resource enable haproxy --wait=20")
    expect(c.where("haproxy", "server4") == "server1", "haproxy does not run again")


def test_maintenance_leaves_services_alone(c):
    """In maintenance mode nothing is recovered; afterwards the state is looked at first, then recovered."""
    c.ready("server1")
    c.duet("server1", "property set maintenance-mode=true")
    c.sh("server1", "systemctl stop haproxy")
    c.wait(lambda: c.try_status("server1")["options"]["maintenance_mode"], 5, "maintenance shown")
    import time  # pylint: disable=import-outside-toplevel
    time.sleep(2)  # long enough for a wrong recovery
    active = c.sh("server1", "systemctl is-active haproxy", check=False)
    expect(active != "active", "haproxy was started in maintenance")
    c.duet("server1", "property set maintenance-mode=false")
    c.wait(lambda: c.sh("server1", "systemctl is-active haproxy", check=False) == "active", 15, "haproxy active again")


def test_a_repair_in_maintenance_costs_no_fencing(c):
    """A monitor with on-fail=fence fails while the resource is unmanaged, and the resource is repaired by hand."""
    c.ready("server1")
    before = c.boots(), c.fencings()
    c.duet("server1", "resource create job ocf:labtest:Puppet op monitor interval=1s on-fail=fence --group hagroup "
                      "--wait=20")
    c.duet("server1", "resource unmanage job")
    c.sh("server1", "echo 1 >/run/puppet/job/monitor.exit")
    c.wait(c.failed_actions, 10, "the monitor has failed")
    c.sh("server1", "rm /run/puppet/job/monitor.exit")
    c.duet("server1", "resource manage job")
    c.wait_settled()
    expect(c.where("job") == "server1" and (c.boots(), c.fencings()) == before, c.text_status("server4"))


def test_a_repair_in_maintenance_beside_a_returning_peer(c):
    """The same for a clone and the whole cluster's maintenance, during which the peer is fenced and returns."""
    c.ready("server1")
    c.duet("server1", "resource create job ocf:labtest:Puppet op monitor interval=1s on-fail=fence clone --wait=20")
    c.duet("server1", "resource unmanage job-clone")
    c.sh("server1", "echo 1 >/run/puppet/job/monitor.exit")
    c.wait(c.failed_actions, 10, "the monitor has failed")
    c.duet("server1", "property set maintenance-mode=true")
    c.duet("server1", "resource manage job-clone")
    c.duet("server1", "stonith fence server4 --off --yes")
    c.sh("server1", "rm /run/puppet/job/monitor.exit")
    c.server4.start()
    c.server4.wait_booted()
    c.wait_online(40)
    before = c.boots(), c.fencings()
    c.duet("server4", "property set maintenance-mode=false")
    c.wait(lambda: c.sh("server4", "ls /run/puppet/job/running", check=False), 20, "the instance on server4")
    c.wait_settled()
    expect((c.boots(), c.fencings()) == before, c.text_status("server4"))


def test_clean_stop_of_a_node(c):
    """`systemctl stop duetd` on the active node is a clean leave: the group moves, nobody is fenced."""
    c.ready("server1")
    boots, fencings = c.boots(), c.fencings()
    with Watch(c) as watch:
        c.sh("server1", "systemctl stop duetd", timeout=60)
        c.wait_served("server4", 15)
        seen = watch.stop(4)
    seen.check_exclusive()
    expect(c.boots() == boots and c.fencings() == fencings, "a node was fenced after a clean leave")
    expect("OFFLINE: [ server1 ]" in c.duet("server4", "status").stdout, "server1 is not shown as offline")
    figure("gap: clean stop of the active node", seen.gap(), 1.0)
    c.sh("server1", "systemctl start duetd")
    c.wait_online(20)
    expect(c.where("haproxy", "server4"), "haproxy does not run after the return")


def _machine_ends(c, command):
    """The active machine ends by itself: the group moves first, as by standby, and nobody is fenced."""
    c.ready("server1")
    fencings, boot = c.fencings(), c.boots()["server1"]
    with Watch(c) as watch:
        c.sh("server1", f"systemctl --no-block {command}")
        c.wait_served("server4", 15)
        c.wait(lambda: c.boots()["server1"] != boot, 30, "server1 has gone down")
        if command == "reboot":
            c.server1.wait_booted()
            c.wait_online()
        seen = watch.stop(4)  # longer than corosync's token time: nobody misses it
    seen.check_exclusive()
    figure(f"gap: {command} of the active node", seen.gap(), 0.8)
    expect(c.fencings() == fencings, f"fencings before {fencings}, after {c.fencings()}")


def test_reboot_of_the_active_machine(c):
    """`reboot` on the active node is a clean leave; it joins again, and the group stays where it went."""
    _machine_ends(c, "reboot")
    expect(c.where("haproxy", "server4") == "server4", "the group went back")


def test_poweroff_of_the_active_machine(c):
    """`poweroff` on the active node is a clean leave."""
    _machine_ends(c, "poweroff")
    expect("OFFLINE: [ server1 ]" in c.duet("server4", "status").stdout, "server1 is not shown as offline")
