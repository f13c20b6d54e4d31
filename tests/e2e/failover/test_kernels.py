# SPDX-License-Identifier: Apache-2.0
"""What containers cannot show: kernels that crash. Two emulated machines with Debian's kernel, systemd and libvirt's
QEMU driver; corosync's token is 10 s there, because such a machine stands still for over 3 s when the host is busy.
A panic (also without a panic device, and with kdump), the network taken down from inside, and a shut-down."""

import functools
import time

from harness import checkers, race
from harness.lives import Lives
from harness.runner import expect, figure
from harness.watch import Watch
from lab import fencehost
from lab.crash_setups import DEVICE, KDUMP, KDUMP_NOTIFIERS, NO_DEVICE, in_turn


def taken_over(c, fault, victim="server1"):
    """`fault` befalls `victim`, which serves: fenced once; then the other one serves, and nobody else is fenced."""
    c.ready(victim)
    heir, node = c.other(victim), c.nodes[victim]
    own, others = node.spec.domain, c.nodes[heir].spec.domain
    before, boot = c.fencings(), node.boot_id()
    with Lives(c) as lives:
        with Watch(c) as watch:
            fault()
            c.wait_served(heir, 90)
            seen = watch.stop(5)
        node.wait_booted()
        c.wait_online(120)
        lives.check_exclusive()
        told = lives.heard()
    seen.check_exclusive()
    fenced = seen.fenced(own)
    got = [moment for moment in seen.held(heir) if fenced and moment > fenced[0]]
    expect(fenced and got, f"{heir} took the address before {own} was fenced: {seen.fence[-5:]} {seen.pictures[-5:]}")
    expect(seen.first_served_after(fenced[0]), f"{heir} served nothing: {seen.requests[-5:]}")
    once_each = [life.node for life in told] == [victim, heir]
    expect(once_each and told[1].first > fenced[0], f"{own} fenced at {fenced}, lives: {told}")
    after = c.fencings()
    expect(after[own] <= before[own] + 1 and after[others] == before[others], f"fenced: {before}, {after}")
    expect(node.boot_id() != boot, f"{victim} was not started again")
    expect(c.where("haproxy", heir) == heir, "its return moved the service")
    checkers.expect_judged(c, ("S1b", "S4", "S7", "S9", "S16", "S20"))
    return seen


def test_panic_of_the_active_machine(c):
    """The tutorial's crash, `echo c >/proc/sysrq-trigger`: fenced and rebooted, the other machine serves."""
    seen = taken_over(c, c.server1.panic)
    figure("kernel panic (token 10 s): outage in all", seen.gap())


def test_panic_device_and_kdump(c):
    """A crashed machine is taken over with any setup. It stops by itself only with a panic device and without kdump;
    otherwise doctor says why, and the machine is powered off first, without the fencing delay."""
    c.ready("server1")
    c.pair()
    for setup in in_turn(c.server1, [DEVICE, NO_DEVICE, KDUMP, KDUMP_NOTIFIERS]):
        said = c.duet("server1", "doctor fence -v", check=False, timeout=300).stdout
        finding = "has a panic device" if setup.device else "virt-xml Node1 --add-device --panic model=isa"
        expect(finding in said and ("kdump keeps" in said) == setup.kdump, f"{setup.name}: {said}")
        race.wait_for_turns(c)
        began = c.now()
        seen = taken_over(c, c.server1.panic)
        said = c.sh("server4", f"journalctl -u duetd --since @{began:.3f}")
        expect(setup == DEVICE or race.TURN in said, f"{setup.name}: {said}")
        fenced = next(line for _, line in seen.fence if fencehost.seen_off(line) == "Node1")
        expect(("was running" in fenced) == (setup != DEVICE), f"{setup.name}: {fenced}")
        figure(f"kernel panic, {setup.name} (token 10 s): outage in all", seen.gap())


def test_drill_with_a_panic(c):
    """`duet crash-test --method=sysrq` does the same, and tells it."""
    c.ready("server1")
    c.pair()
    told = []
    taken_over(c, lambda: told.append(c.duet("server4", "crash-test server1 --method=sysrq --yes", timeout=600).stdout))
    expect("PASS  service back after" in told[0] and "fenced: server1" in told[0], told[0])


def test_network_taken_down_inside(c):
    """The tutorial's other crash: the active machine takes its own network down."""
    seen = taken_over(c, lambda: c.sh("server1", "systemd-run --on-active=1 ip link set eth0 down"))
    figure("network taken down inside (token 10 s): outage in all", seen.gap())


def shut_down(c, victim):
    """`poweroff` of the active machine: its resources move first, nobody is fenced."""
    c.ready(victim)
    before, heir = c.fencings(), c.other(victim)
    with Lives(c) as lives, Watch(c) as watch:
        c.sh(victim, "systemctl poweroff --no-block")
        c.wait(lambda: c.nodes[victim].power() == "shut off", 90, f"{victim} off", 0.5)
        c.wait_served(heir, 60)
        seen = watch.stop(2)
        lives.check_exclusive()
    seen.check_exclusive()
    expect(c.fencings() == before, f"somebody was fenced: {seen.fence}")
    figure("poweroff of the active machine: outage", seen.gap())


def unharmed(c, victim, fault, undo):
    """`fault` befalls `victim`, which serves, and is undone: nobody is fenced, and the service does not notice."""
    c.ready(victim)
    before, served = c.fencings(), c.unit_start(victim)
    with Lives(c) as lives, Watch(c) as watch:
        fault()
        try:
            time.sleep(15)  # more than corosync's token and a monitor of each resource
        finally:
            undo()
        seen = watch.stop(15)
        told = lives.heard()
    seen.check_exclusive()
    expect([life.node for life in told] == [victim], f"lives: {told}")
    expect(c.fencings() == before, f"somebody was fenced: {seen.fence}")
    expect(c.unit_start(victim) == served, "haproxy was restarted")
    c.wait_online(120)


def step_clock(c, victim):
    """The active machine's clock goes forward by an hour and back again."""
    unharmed(c, victim, lambda: c.sh(victim, "date -s '+1 hour'"), lambda: c.sh(victim, "date -s '-1 hour'"))


def fill_disk(c, victim):
    """The active machine's disk is full to the last block, for a while."""
    fill = "fallocate -l $(df --output=avail -B1 / | tail -1) /filler; dd if=/dev/zero of=/filler2 bs=64k 2>&1; true"
    unharmed(c, victim, lambda: expect("No space left" in c.sh(victim, fill), "the disk is not full"),
             lambda: c.sh(victim, "rm -f /filler /filler2"))


def test_clock_steps_by_an_hour(c):
    """The active machine's clock goes forward by an hour and back again: nothing happens."""
    step_clock(c, "server1")


def test_disk_full(c):
    """The active machine's disk is full: its services go on, and nobody is fenced for it."""
    fill_disk(c, "server1")


def test_shut_down(c):
    """`poweroff` of the active machine moves its resources; nobody is fenced."""
    shut_down(c, "server1")


def test_paused_for_a_job_of_the_host(c):
    """Either machine is paused for longer than the token: the host holds the power-off, and the node rejoins."""
    c.ready("server1")
    before, served = c.fencings(), [c.unit_start(name) for name in c.nodes]
    for victim in c.nodes:
        other = c.other(victim)
        with c.nodes[victim].paused_for_job():
            c.wait(lambda: "the host holds the power-off" in c.duet(other, "status", check=False).stdout, 60, "a hold")
        c.wait_online(120)
        time.sleep(12)  # until the host would carry out a request again
        expect(c.fencings() == before, f"somebody was fenced after the pause of {victim}: {c.fencings()}")
        expect([c.unit_start(name) for name in c.nodes] == served, "haproxy was started again")


FAULTS = {
    "kernel panic": lambda c, victim: c.nodes[victim].panic(),
    "power cut": lambda c, victim: c.nodes[victim].cut_power(),
    "network taken down inside": lambda c, victim: c.sh(victim, "systemd-run --on-active=1 ip link set eth0 down"),
    "cable pulled": lambda c, victim: c.nodes[victim].unplug(),
    "suspended": lambda c, victim: c.nodes[victim].freeze(),
    "corosync hangs": lambda c, victim: c.sh(victim, "kill -STOP $(pidof corosync)"),
}


def test_every_fault_in_both_directions(c):
    """Each fault three times on either machine: exactly one fencing, never both active, no second interruption."""
    for victim in [*c.nodes] * 3:
        for name, fault in FAULTS.items():
            seen = taken_over(c, functools.partial(fault, c, victim), victim)
            figure(f"{name} (token 10 s): outage in all", seen.gap())
        for harmless in (shut_down, step_clock, fill_disk):
            harmless(c, victim)


def test_panic_with_and_without_notice(c):
    """The host's word of a panic makes the outage a quarter of what it is with corosync's default detection alone."""
    gaps = {}
    c.ready("server1")
    c.pair()
    c.duet("server1", "cluster config update totem consensus=12000")
    c.duet("server1", "property set power-state-check=false")
    try:
        for notice in ("no", "yes"):
            c.ready("server1")
            c.duet("server1", f"stonith update vmfence notice={notice}")
            gaps[notice] = sorted(taken_over(c, c.server1.panic).gap() for _ in range(3))
            for gap in gaps[notice]:
                figure(f"kernel panic, notice={notice} (token 10 s): outage in all", gap)
    finally:
        c.duet("server4", "property unset power-state-check")
        c.duet("server4", "cluster config update totem consensus=1000")
    expect(gaps["yes"][1] <= 0.25 * gaps["no"][1], f"with and without notice: {gaps}")


for _test in (test_panic_of_the_active_machine, test_drill_with_a_panic, test_network_taken_down_inside, test_shut_down,
              test_clock_steps_by_an_hour, test_disk_full, test_every_fault_in_both_directions,
              test_panic_with_and_without_notice, test_paused_for_a_job_of_the_host, test_panic_device_and_kdump):
    _test.vm = True
test_every_fault_in_both_directions.long = test_panic_with_and_without_notice.long = True
