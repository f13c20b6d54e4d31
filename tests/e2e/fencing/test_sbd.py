# SPDX-License-Identifier: Apache-2.0
"""examples/production-pair on virtual machines with a host each: Debian's sbd and fence_sbd, softdog, and three iSCSI
disks. sbd resets the kernel that it runs on, so none of this may ever run in a container.
A host that dies or is cut off, a split, lost disks, and a takeover from Pacemaker."""

import contextlib
import json
import pathlib
import time

from harness import checkers, iscsi, links
from harness.lives import Lives
from harness.runner import ROOT, expect, figure
from lab import debs

EXAMPLE = pathlib.Path(ROOT, "examples/production-pair")
MSGWAIT = 25  # seconds, as in the example; a node that sbd resets is gone within this time
SHORT_MSGWAIT = 20  # twice the watchdog's timeout, as sbd(8) advises
LIFE = "resource create life ocf:labtest:Life"
PACEMAKER_RESOURCES = """<resources>
  <primitive id="disk" class="stonith" type="fence_sbd">
    <instance_attributes id="disk-set"><nvpair id="disk-devices" name="devices" value="{disks}"/></instance_attributes>
    <operations><op id="disk-monitor" name="monitor" interval="10min" timeout="80s"/></operations>
  </primitive>
  <primitive id="life" class="ocf" provider="labtest" type="Life">
    <operations><op id="life-monitor" name="monitor" interval="30s"/></operations>
  </primitive>
</resources>"""


def _boot_ids(c):
    return {name: node.boot_id() for name, node in c.nodes.items()}


def _disks(c):
    """Returns the device paths of the disks, in the order of iscsi.targets()."""
    return [f"/dev/disk/by-path/ip-{one.address}:3260-iscsi-iqn.2026-01.invalid.duet:sbd-{one.address}-lun-1"
            for one in iscsi.targets(c)]


def _run_example(c, node, script, **variables):
    portals = " ".join(target.address for target in iscsi.targets(c))
    c.nodes[node].run(["sh", "-c", (EXAMPLE / script).read_text()], timeout=600, env={"portals": portals, **variables})


def _without_sbd(c):
    """Checks what is refused, or not started, until sbd runs."""
    first, second, _ = (f"device={disk}" for disk in _disks(c))
    c.refused("stonith sbd device setup device=/dev/vda --force", "is in use")
    c.sh("server1", "mke2fs -q /dev/vdc")
    c.refused(f"stonith sbd device setup {first} {second} device=/dev/vdc --force", "holds data")
    c.refused(f"stonith sbd enable {first} watchdog=/dev/watchdog7", "no watchdog")
    c.refused(f"stonith sbd enable {first}", "not initialised")
    expect("/dev/watchdog0" in c.duet("server1", "stonith sbd watchdog list").stdout, "softdog is not listed")
    c.refused("stonith create disk fence_sbd", "the daemon is not running")
    c.duet("server1", "stonith create disk fence_sbd --no-proof")
    c.duet("server1", LIFE)
    c.wait(lambda: "cannot use sbd" in c.duet("server1", "why life", check=False).stdout, 20, "nothing may start")
    expect(c.where("life") is None, "it was started without sbd")
    c.duet("server1", "resource delete life")
    c.duet("server1", "stonith delete disk --yes")


def _attach_disks(c):
    for target in iscsi.targets(c):
        target.run((EXAMPLE / "disk.sh").read_text(), address=target.address,
                   nodes=" ".join(node.spec.address for node in c.nodes.values()))
    for name, node in c.nodes.items():
        node.write("/etc/iscsi/initiatorname.iscsi", f"InitiatorName=iqn.2026-01.invalid.duet:{name}\n")
        _run_example(c, name, "prepare.sh", watchdog="softdog")


def _wait_reset(c, node, since):
    c.wait(lambda: _last_reset(c, node) > since, 20, f"{node} has reset")


def _reset_by_watchdog_test(c, node):
    c.refused("stonith sbd watchdog test --yes", "duet cluster stop")
    c.duet(node, "cluster stop")
    expect(c.duet(node, "stonith sbd watchdog test", check=False).returncode == 107, "no confirmation is needed")
    began = c.now()
    c.sh(node, "systemd-run -q duet stonith sbd watchdog test --yes")
    _wait_reset(c, node, began)
    c.nodes[node].wait_booted()
    c.wait_online(60)
    c.sh(node, "modprobe softdog")


def _set_up(c):
    """The steps of docs/start/two-hosts.md."""
    c.pair()
    c.duet("server1", "resource op defaults timeout=80s")
    _attach_disks(c)
    _reset_by_watchdog_test(c, "server4")
    links.add_addresses(c)
    _without_sbd(c)
    for name in c.nodes:  # the script is idempotent
        _run_example(c, name, "cluster.sh", map="server1:Node1;server4:Node4",
                     link=" ".join(f"{name}={address}" for name, address in links.SECOND.items()))
    c.duet("server1", LIFE)
    for name in c.nodes:
        c.sh(name, "sync")


def _ready(c):
    """Both nodes are healthy; returns the one that has the resource, and the other."""
    for host in c.lab.hosts().values():
        host.repair(c.journal)
    for target in iscsi.targets(c):
        if not target.is_running():
            target.start()
    for node in c.nodes.values():
        node.wait_booted()
    c.wait_online(120)
    if c.resource("life") is None:
        _set_up(c)
    active = c.wait(lambda: c.where("life"), 60, "the resource runs")
    c.wait_settled(60)
    return active, c.other(active)


def _leave_only_sbd(c):
    c.duet("server1", "stonith level clear")
    c.duet("server1", "stonith disable vmfence")


@contextlib.contextmanager
def _late_corosync(c, node):
    """The drop-in of sbd.md. Without it, a fast machine is back within msgwait, which cancels its fencing."""
    drop_in = "/etc/systemd/system/corosync.service.d/late.conf"
    c.nodes[node].write(drop_in, f"[Service]\nExecStartPre=/bin/sleep {MSGWAIT}\n")
    c.sh(node, "systemctl daemon-reload; sync")
    yield
    _ready(c)
    c.sh(node, f"rm {drop_in}; systemctl daemon-reload; sync")


def _host_of(c, node):
    return c.lab.hosts()[c.nodes[node].spec.host]


def _taken_over(c, lives, victim):
    """Waits until the other node runs the resource; returns the resource's period of activity on each node."""
    heir = c.other(victim)
    c.wait(lambda: any(life.node == heir for life in lives.heard()), 45, f"the resource lives on {heir}")
    time.sleep(2)  # a victim that was still running would report in this time
    lives.check_exclusive()
    told = lives.heard()
    expect([life.node for life in told] == [victim, heir], f"lives: {told}")
    return told


def _last_reset(c, node):
    """When the node's host last saw it reset (wall clock); 0 if never."""
    events = [json.loads(line) for path in checkers.files(c) for line in pathlib.Path(path).read_text().splitlines()]
    offset = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME)
    return max((event["t"] + offset for event in events
                if event["kind"] == "power_off" and event["node"] == c.nodes[node].spec.nodeid), default=0)


def _reset_before_takeover(c, victim, what, cut):
    """`cut` is a context manager that cuts the victim off and leaves it running."""
    heir = c.other(victim)
    boot = c.nodes[heir].boot_id()
    with Lives(c) as lives:
        c.wait(lives.heard, 5, "the resource is heard")
        with cut:
            began = c.now()
            _, after = _taken_over(c, lives, victim)
    reset = _last_reset(c, victim)
    expect(began + 5 < reset < after.first, f"cut at {began}, reset at {reset}, takeover at {after.first}")
    expect(c.nodes[heir].boot_id() == boot, f"{heir} was reset, too")
    figure(f"{what}: outage", after.first - began)
    figure(f"{what}: from the reset to the takeover", after.first - reset)


def test_set_up(c):
    """Nothing starts before sbd runs. Then doctor passes, each disk is shown, and none can be initialised again."""
    _ready(c)
    disks = _disks(c)
    fence = c.duet("server1", "doctor fence -v", timeout=300).stdout
    expect(all(f"sbd reads {disk}" in fence for disk in disks) and "run on different hosts" in fence, fence)
    c.duet("server4", "simulate --host-down server1")
    status = c.duet("server4", "stonith sbd status --full").stdout
    expect(status.count(f"msgwait {MSGWAIT} s") == 6 and status.count("YES | YES | YES") == 2, status)
    expect(";".join(disks) in c.duet("server4", "stonith sbd config").stdout, "the disks are not shown")
    c.refused(f"stonith sbd device setup device={disks[0]} --force", "may be using")
    c.duet("server1", "cluster stop", timeout=150)
    c.sh("server4", "systemctl stop duet-admind.socket duet-admind")
    c.refused(f"stonith sbd device setup device={disks[0]} --force", "server4 does not answer")
    c.sh("server4", "systemctl start duet-admind.socket duet-admind")
    c.duet("server1", "cluster start --wait=120", timeout=200)
    c.refused(f"stonith update disk devices={disks[0]}", "other disks")
    c.refused(f"property set stonith-timeout={MSGWAIT}", "does not exceed msgwait")
    c.duet("server1", f"stonith sbd device message {disks[0]} server4 test")


def test_read_only_and_replaced_disk(c):
    """A read-only disk is reported. An empty replacement inherits the other disks' timeouts, and no node resets."""
    _ready(c)
    boots, disk = _boot_ids(c), _disks(c)[-1]
    c.sh("server1", f"blockdev --setro {disk}")
    said = c.duet("server1", "doctor fence", check=False, timeout=300).stdout
    c.sh("server1", f"blockdev --setrw {disk}")
    expect(f"{disk} is read-only" in said, said)
    iscsi.targets(c)[-1].run("dd if=/dev/zero of=/var/lib/duet-sbd.img bs=1M count=8 conv=notrunc,fsync")
    c.wait(lambda: c.duet("server1", "stonith sbd status").stdout.count("FAILED") == 2, 20, "the disk is lost")
    c.duet("server1", f"stonith sbd device setup device={disk}")
    c.wait(lambda: c.duet("server1", "stonith sbd status").stdout.count(f"msgwait {MSGWAIT} s") == 6, 20, "it is read")
    c.wait_settled(60)
    expect(_boot_ids(c) == boots, "a node was reset")


def _agent_overhead(c, node):
    """Returns the overhead of a fence_sbd call in seconds. Python and six runs of sbd take an emulated processor
    several seconds, and a fencing has as much to do before it writes its message."""
    began = c.now()
    c.nodes[node].run(["fence_sbd", "--action=status", f"--plug={node}", "--devices=" + ",".join(_disks(c)[1:])])
    return c.now() - began


def test_host_dies(c):
    """The active node, its fence device and one disk lose power. At the usual token, the resource is back within
    msgwait + 10 s and the time that the agent needs to start."""
    victim, heir = _ready(c)
    boot = c.nodes[heir].boot_id()
    overhead = _agent_overhead(c, heir)
    c.duet(heir, "cluster config update totem token=3000 consensus=300")
    with Lives(c) as lives:
        time.sleep(5)  # duetd asks corosync for the token every 5 s
        _host_of(c, victim).cut_power()
        before, after = _taken_over(c, lives, victim)
    _ready(c)
    c.duet(heir, "cluster config update totem token=10000 consensus=1000")
    expect(c.nodes[heir].boot_id() == boot, f"{heir} was reset")
    figure("fence_sbd on an emulated processor: a status query", overhead)
    figure(f"power cut of the active node's host (msgwait {MSGWAIT} s): outage", after.first - before.last,
           MSGWAIT + 10 + overhead)


def test_host_is_cut_off(c):
    """The active node is left with one disk, so it cannot read its message. Its watchdog resets it in time."""
    victim, _ = _ready(c)
    _reset_before_takeover(c, victim, "host cut off", _host_of(c, victim).unplugged())


def test_split_with_sbd_alone(c):
    """Losing one link fences no node. With both lost, the node that has the lower priority reads its message, and
    resets before its resource starts elsewhere."""
    victim, heir = _ready(c)
    boots = _boot_ids(c)
    with links.dropping(c, links.LINKS[0]):
        time.sleep(MSGWAIT)
        expect(c.is_online(victim, heir) and _boot_ids(c) == boots, "one link was not enough")
    _leave_only_sbd(c)
    c.duet(heir, "resource create anchor ocf:labtest:Puppet meta priority=10 --disabled")
    c.duet(heir, f"constraint location anchor avoids {victim}")
    c.duet(heir, "resource enable anchor --wait=120", timeout=150)
    c.wait_heartbeats()
    _reset_before_takeover(c, victim, "both links cut, sbd alone", links.dropping(c, "udp dport 5405-5412"))
    c.duet(heir, "resource delete anchor")


def test_cluster_is_stopped_after_corosync_has_died(c):
    """`cluster stop` ends sbd but not the resource. The node resets before its peer considers it fenced."""
    victim, _ = _ready(c)
    _leave_only_sbd(c)
    with Lives(c) as lives:
        c.wait(lives.heard, 5, "the resource is heard")
        c.sh(victim, "sync; systemd-run -q sh -c 'pkill -KILL -x corosync; duet cluster stop --force'")
        c.wait(lambda: len(lives.heard()) == 2, 45, "the resource is started again")
        time.sleep(2)  # a victim that was still running would report in this time
        lives.check_exclusive()


def test_cluster_kill(c):
    """sbd outlives `cluster kill`, so it resets the node before the takeover."""
    victim, _ = _ready(c)
    _leave_only_sbd(c)
    with _late_corosync(c, victim), Lives(c) as lives:
        c.wait(lives.heard, 5, "the resource is heard")
        began = c.now()
        c.sh(victim, "systemd-run -q duet cluster kill --yes")
        _, after = _taken_over(c, lives, victim)
    expect(began < _last_reset(c, victim) < after.first, f"{victim} did not reset before the takeover")


def test_crash_test(c):
    """A crash test waits for a fencing through sbd, and passes."""
    victim, heir = _ready(c)
    _leave_only_sbd(c)
    # On an emulated processor, each query of doctor can take over a minute if it coincides with the device's monitor.
    timeouts = " ".join(f"pcmk_{action}_timeout=180" for action in ("monitor", "list", "status"))
    c.duet(heir, f"stonith update disk {timeouts} --no-proof")
    c.wait_settled(60)
    c.wait(lambda: "not yet" not in c.duet(heir, "status --full").stdout, 30, "both nodes have checked the device", 3)
    with _late_corosync(c, victim), Lives(c) as lives:
        c.wait(lives.heard, 5, "the resource is heard")
        said = c.duet(heir, f"crash-test {victim} --method=freeze --yes", timeout=600).stdout
        _taken_over(c, lives, victim)
    expect("PASS" in said and f"fenced: {victim}" in said, said)


def test_lost_disk_upgrade_and_reboot(c):
    """With one of three disks lost, an upgrade of both nodes and a reboot of the active one reset no node."""
    active, other = _ready(c)
    boots, fencings = _boot_ids(c), c.duet(other, "stonith history").stdout
    with Lives(c) as lives:
        iscsi.targets(c)[-1].stop()
        for name in c.nodes:
            warning = f"{name} may soon be unable to use sbd: {_disks(c)[-1]}"
            c.wait(lambda: warning in c.duet(other, "status", check=False).stdout, 20, "the warning")
        time.sleep(MSGWAIT)
        for name in c.nodes:
            c.install(name, debs.make(c.build_dir).files["duet"])
            c.wait_online(60)
        expect(_boot_ids(c) == boots and len(lives.heard()) == 1, f"a reset or a restart: {lives.heard()}")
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
    iscsi.targets(c)[-1].start()
    c.wait_settled(60)


def test_two_disks_are_lost(c):
    """Both nodes reset and start nothing. When the disks are back, the resource restarts automatically."""
    _ready(c)
    began = c.now()
    for target in iscsi.targets(c)[1:]:
        target.stop()
    for name in c.nodes:
        _wait_reset(c, name, began)
    with Lives(c) as lives:
        for name in c.nodes:
            c.wait(lambda: c.sh(name, "systemctl is-active sbd", check=False) == "activating", 75, "sbd waits")
        time.sleep(MSGWAIT)
        expect(not lives.heard(), f"started with one disk: {lives.heard()}")
        _ready(c)
        lives.check_exclusive()


def test_removal(c):
    """The steps of docs/reference/sbd.md stop sbd on both nodes, and neither node resets."""
    _ready(c)
    boots = _boot_ids(c)
    c.refused("stonith sbd disable", "disk")
    c.duet("server1", "stonith enable vmfence")
    with Lives(c) as lives:
        for words in ("stonith level clear", "stonith delete disk", "stonith sbd disable"):
            c.duet("server1", words)
        for name in c.nodes:
            c.duet(name, "cluster stop", timeout=150)
            c.duet(name, "cluster start --wait=120", timeout=200)
            expect(not c.sh(name, "pgrep -x sbd", check=False), f"sbd still runs on {name}")
        time.sleep(MSGWAIT)
        lives.check_exclusive()
    c.wait_settled(60)
    expect(c.where("life") and _boot_ids(c) == boots, "the resource is stopped, or a node was reset")


def _pacemaker_with_sbd(c):
    """Sets up Pacemaker with the settings of `pcs stonith sbd enable`. Returns the node that has the resource."""
    agent = {"/usr/lib/ocf/resource.d/labtest/Life": (pathlib.Path(ROOT, "tests/e2e/agents/Life"), 0o755)}
    c.lab.up(c.journal, "vm-sbd-pacemaker", c.build_dir, enable=False, two_hosts=True,
             files=agent | checkers.node_files(c.lab.settings))
    checkers.observe(c)
    for target in iscsi.targets(c):
        target.start()
    _attach_disks(c)
    c.sh("server1", f"sbd -d {' -d '.join(_disks(c))} -1 10 -4 {SHORT_MSGWAIT} create", timeout=120)
    for name, node in c.nodes.items():
        node.write("/etc/default/sbd", f'SBD_DELAY_START=no\nSBD_DEVICE="{";".join(_disks(c))}"\nSBD_OPTS="-n {name}"\n'
                                       "SBD_PACEMAKER=yes\nSBD_STARTMODE=always\nSBD_WATCHDOG_DEV=/dev/watchdog\n")
        node.sh("systemctl start trace-ports && systemctl restart duet-execd", timeout=120)  # no duetd has pulled it in
        node.sh("systemctl enable sbd corosync pacemaker && systemctl start pacemaker", timeout=300)
    c.wait(lambda: "Online: [ server1 server4 ]" in c.sh("server1", "crm_mon -1", check=False), 60, "Pacemaker is up")
    c.server1.run(["cibadmin", "--replace", "--scope", "resources", "--xml-text",
                   PACEMAKER_RESOURCES.format(disks=",".join(_disks(c)))], timeout=120)
    c.sh("server1", "crm_attribute -t rsc_defaults -n resource-stickiness -v 100; "
                    "crm_attribute -t op_defaults -n timeout -v 80s; crm_resource --wait", timeout=300)
    c.pair()
    return c.sh("server1", "crm_resource -Q --locate -r life")


def test_takeover_from_pacemaker(c):
    """The takeover is refused while only Pacemaker keeps sbd from resetting the nodes. Takeover and hand-back reset
    and restart nothing. In between, the sbd that was started for Pacemaker resets a node that is cut off."""
    active = _pacemaker_with_sbd(c)
    boots = _boot_ids(c)
    with Lives(c) as lives:
        for target in iscsi.targets(c)[1:]:
            target.stop()
        time.sleep(MSGWAIT)
        c.refused("cluster take-over --force", "would reset when Pacemaker stops")
        for target in iscsi.targets(c)[1:]:
            target.start()
        for name in c.nodes:
            c.wait(lambda: c.sh(name, "pgrep -cf '^sbd: watcher: /dev.* slot'") == "3", 30, "sbd reads all disks")
        c.duet("server1", "cluster take-over --yes", timeout=600)
        c.wait_settled(60)
        time.sleep(MSGWAIT)
        expect(_boot_ids(c) == boots and len(lives.heard()) == 1, f"a reset or a restart: {lives.heard()}")
    c.sh(active, "sync")
    _reset_before_takeover(c, active, "host cut off after a takeover", _host_of(c, active).unplugged())
    _ready(c)
    boots = _boot_ids(c)
    with Lives(c) as lives:
        c.duet("server1", "cluster hand-back --yes", timeout=600)
        time.sleep(MSGWAIT)
        expect(_boot_ids(c) == boots and len(lives.heard()) == 1, f"a reset or a restart: {lives.heard()}")


for _test in (test_set_up, test_host_dies, test_host_is_cut_off, test_split_with_sbd_alone,
              test_cluster_is_stopped_after_corosync_has_died, test_lost_disk_upgrade_and_reboot,
              test_cluster_kill, test_crash_test, test_removal,
              test_two_disks_are_lost, test_read_only_and_replaced_disk, test_takeover_from_pacemaker):
    _test.vm, _test.two_hosts, _test.recipe = True, True, "vm-sbd"
test_takeover_from_pacemaker.own_lab = True
