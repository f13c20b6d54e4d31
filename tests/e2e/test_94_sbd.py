# SPDX-License-Identifier: Apache-2.0
"""docs/sbd.md on virtual machines: Debian's sbd and fence_sbd, softdog, and three shared disks. sbd resets the kernel
that it runs on, so none of this may ever run in a container."""

import time

from harness.cluster import DEVICE
from harness.lives import Lives
from harness.runner import expect, figure
from lab import debs, fencehost
from lab.machine import SHARED_DISKS

DISKS = " ".join(f"device=/dev/{name}" for name in SHARED_DISKS)
WATCHDOG, MSGWAIT = 10, 20  # seconds; twice sbd's defaults, because an emulated machine can stand still for seconds
LIFE = "resource create life ocf:labtest:Life"


def _refused(c, words, reason):
    done = c.duet("server1", words, check=False)
    expect(done.returncode != 0 and reason in done.stderr, f"{words}: exit {done.returncode}\n{done.stderr}")


def _health(c, node):
    return c.duet(node, "status", check=False).stdout


def _boot_ids(c):
    return {name: node.boot_id() for name, node in c.nodes.items()}


def _set_up(c):
    """The steps of the page, with what each of them refuses."""
    c.pair()
    c.duet("server1", "resource op defaults timeout=80s")
    _refused(c, "stonith sbd device setup device=/dev/vda --force", "is in use")
    c.sh("server1", "mke2fs -q /dev/vdc")
    _refused(c, f"stonith sbd device setup {DISKS.rsplit(' ', 1)[0]} device=/dev/vdc --force", "holds data")
    _refused(c, f"stonith sbd enable {DISKS} --no-watchdog-validation", "not initialised")
    c.duet("server1", f"stonith sbd device setup {DISKS} watchdog-timeout={WATCHDOG}")
    _refused(c, f"stonith sbd enable {DISKS}", "no watchdog")
    for name in c.nodes:
        c.sh(name, "echo softdog >/etc/modules-load.d/watchdog.conf; modprobe softdog")
    expect("/dev/watchdog0" in c.duet("server1", "stonith sbd watchdog list").stdout, "softdog is not listed")
    c.duet("server1", f"stonith sbd enable {DISKS}")
    _refused(c, "stonith create disk fence_sbd", "the daemon is not running")
    c.duet("server1", "stonith create disk fence_sbd --no-proof")
    c.duet("server1", LIFE)
    c.wait(lambda: "cannot use sbd" in c.duet("server1", "why life", check=False).stdout, 20, "nothing may start")
    expect(c.where("life") is None, "it was started without sbd")
    for name in c.nodes:
        c.duet(name, "cluster stop", timeout=180)
        c.duet(name, "cluster start", timeout=180)
        c.wait_online(60)
    c.wait_settled(60)
    for name in c.nodes:
        c.sh(name, "sync")


def _ready(c):
    """Both nodes are healthy; returns the one that has the resource, and the other."""
    for node in c.nodes.values():
        node.wait_booted()
    c.wait_online(120)
    if c.resource("life") is None:
        _set_up(c)
    active = c.wait(lambda: c.where("life"), 60, "the resource runs")
    c.wait_settled(60)
    return active, c.other(active)


def _taken_over(c, lives, victim):
    """Waits until the other node has the resource; returns the two lives."""
    heir = c.other(victim)
    c.wait(lambda: any(life.node == heir for life in lives.heard()), 45, f"the resource lives on {heir}")
    time.sleep(2)  # a victim that still ran would be heard
    lives.check_exclusive()
    told = lives.heard()
    expect([life.node for life in told] == [victim, heir], f"lives: {told}")
    return told


def test_set_up(c):
    """Nothing starts before sbd runs. Then doctor is content, each disk is shown, and none can be initialised again."""
    _ready(c)
    fence = c.duet("server1", "doctor fence -v", timeout=300).stdout
    expect(all(f"sbd reads /dev/{name}" in fence for name in SHARED_DISKS), fence)
    status = c.duet("server4", "stonith sbd status --full").stdout
    expect(status.count(f"msgwait {MSGWAIT} s") == 6 and status.count("YES | YES | YES") == 2, status)
    expect("/dev/vdd;/dev/vde;/dev/vdf" in c.duet("server4", "stonith sbd config").stdout, "the disks are not shown")
    _refused(c, "stonith sbd device setup device=/dev/vdd --force", "may be using")
    _refused(c, "stonith update disk devices=/dev/vdd", "other disks")
    _refused(c, f"property set stonith-timeout={MSGWAIT}", "does not exceed msgwait")
    c.duet("server1", "stonith sbd device message /dev/vdd server4 test")


def test_machine_dies_without_a_power_device(c):
    """The resource is back within msgwait + 10 s at the usual token, although a disk dies with the machine."""
    victim, heir = _ready(c)
    boot = c.nodes[heir].boot_id()
    c.duet(heir, "cluster config update totem token=3000 consensus=300")
    with Lives(c) as lives:
        time.sleep(1)
        c.nodes[heir].stall_disk(SHARED_DISKS[0])
        c.nodes[victim].cut_power()
        before, after = _taken_over(c, lives, victim)
    c.nodes[heir].stall_disk(SHARED_DISKS[0], False)
    c.nodes[victim].start()
    _ready(c)
    c.duet(heir, "cluster config update totem token=10000 consensus=1000")
    expect(c.nodes[heir].boot_id() == boot, f"{heir} was reset")
    figure(f"power cut with sbd alone (msgwait {MSGWAIT} s): outage", after.first - before.last, MSGWAIT + 10)


def _cut_off(c, victim, disks):
    """The victim loses its peer and these disks, and stays audible."""
    boots = _boot_ids(c)
    with Lives(c) as lives:
        c.lab.cut_nodes(True)
        cut = c.now()
        for name in disks:
            c.nodes[victim].stall_disk(name)
        try:
            before, after = _taken_over(c, lives, victim)
        finally:
            c.lab.cut_nodes(False)
            for name in disks:
                c.nodes[victim].stall_disk(name, False)
    expect(before.last > cut + 5, f"{victim} did not live on after the cut at {cut}: {before}")
    c.nodes[victim].wait_booted()
    c.wait_online(120)
    expect([name for name, boot in _boot_ids(c).items() if boot != boots[name]] == [victim], "not only it has reset")
    return after.first - before.last


def test_cut_off_behind_a_dead_power_device(c):
    """The second level resets a node that is alive, before its resource starts elsewhere."""
    victim, heir = _ready(c)
    c.duet(heir, DEVICE.replace(" op ", f" timeout=2 pcmk_delay_base={heir}:90s op "))
    for name in c.nodes:
        c.duet(heir, f"stonith level add 1 {name} vmfence")
        c.duet(heir, f"stonith level add 2 {name} disk")
    fencehost.stop(c.journal)
    try:
        margin = _cut_off(c, victim, ())
    finally:
        fencehost.start(c.lab.settings, c.journal)
    c.duet(heir, "stonith level clear")
    c.duet(heir, "stonith delete vmfence")
    figure("cut off, reset by its message: from the reset to the takeover", margin)


def test_cut_off_from_peer_and_disks(c):
    """A node that cannot read its message has been reset by its watchdog before the takeover."""
    victim, _ = _ready(c)
    figure("cut off, reset by its watchdog: from the reset to the takeover", _cut_off(c, victim, SHARED_DISKS))


def test_lost_disk_upgrade_and_reboot(c):
    """With one of three disks lost, an upgrade of both nodes and a reboot of the active one reset nobody."""
    active, other = _ready(c)
    boots, fencings = _boot_ids(c), c.duet(other, "stonith history").stdout
    lost = SHARED_DISKS[-1]
    with Lives(c) as lives:
        for node in c.nodes.values():
            node.stall_disk(lost)
        for name in c.nodes:
            c.wait(lambda: f"{name} may soon be unable to use sbd: /dev/{lost}" in _health(c, other), 20, "the warning")
        time.sleep(MSGWAIT)
        for name in c.nodes:
            c.install(name, debs.make(c.build_dir).files["duet"])
            c.wait_online(60)
        expect(_boot_ids(c) == boots and len(lives.heard()) == 1, f"a reset or a restart: {lives.heard()}")
        for node in c.nodes.values():
            node.stall_disk(lost, False)
            node.remove_disk(lost)
        c.sh(active, "systemctl reboot --no-block")
        _taken_over(c, lives, active)
        c.wait(lambda: not c.is_online(active, other), 30, f"{active} has left")
        c.wait(lambda: c.is_online(active, other), 120, f"{active} is back")
        c.duet(other, f"resource move life {active} --wait=120", timeout=150)
        lives.check_exclusive()
    ended = c.sh(active, "journalctl -q -b -1 -n 30 -o cat")
    expect("Journal stopped" in ended, f"the reboot was cut short:\n{ended}")
    expect(c.nodes[other].boot_id() == boots[other], f"{other} was reset")
    expect(c.duet(other, "stonith history").stdout == fencings, "somebody was fenced")


for _test in (test_set_up, test_machine_dies_without_a_power_device, test_cut_off_behind_a_dead_power_device,
              test_cut_off_from_peer_and_disks, test_lost_disk_upgrade_and_reboot):
    _test.vm, _test.recipe = True, "vm-sbd"
