# SPDX-License-Identifier: Apache-2.0
"""examples/lvm-pair on virtual machines with two shared disks: Apache and the kernel's NFS server, each on a volume
group with a system ID. A third machine is the NFS client.
LVM drifts, and the services fail over under their clients."""

import contextlib
import http.client
import itertools
import pathlib
import shlex
import threading
import time

from harness import shared_disk
from harness.lives import Lives
from harness.runner import expect
from harness.shared_disk import Records, expect_warning, on_both, run_example
from lab import guest, network
from lab.settings import HOST_IP, VIP

RECIPE = "vm-storage"
NFS_IP = "10.77.0.101"
PORTS = {"web": 7702, "nfs": 7703}
# This script reports each active logical volume to the lab's host, in the format that harness/lives.py reads.
VOLUME_WATCH = f"""#!/bin/bash
exec {{silent}}<> <(:) {{web}}>/dev/udp/{HOST_IP}/{PORTS["web"]} {{nfs}}>/dev/udp/{HOST_IP}/{PORTS["nfs"]} 2>/dev/null
read -r boot </proc/sys/kernel/random/boot_id
while :; do
    for volume in /sys/block/dm-*; do
        IFS=- read -r group _ <$volume/dm/name && read -r serial <$volume/diskseq &&
            echo "$HOSTNAME $boot-$serial" >&"${{!group}}"
    done
    read -rt 0.3 -u "$silent"
done
"""
# Ten shell agents on one emulated processor cannot keep their usual intervals and timeouts.
PATIENT_PCS = 'pcs() { command pcs "$@" op start timeout=4m stop timeout=4m monitor interval=5m timeout=4m --wait; }\n'
RECORD_PROGRAM = """#!/bin/sh
echo "http $QUERY_STRING" >>/var/www/html/records && sync /var/www/html/records && printf 'Status: 201\\n\\n'
"""


def _set_up(c):
    shared_disk.prepare(c, "lvmlocks lvmlockd dlm")
    shared_disk.add_fence_device(c)
    for node in c.nodes.values():
        node.write("/usr/local/sbin/volume-watch", VOLUME_WATCH, 0o755)
        node.write("/usr/lib/cgi-bin/record", RECORD_PROGRAM, 0o755)
        node.write("/etc/systemd/system/volume-watch.service",
                   "[Unit]\nAfter=lab-network.service\n[Service]\nExecStart=/usr/local/sbin/volume-watch\n"
                   "[Install]\nWantedBy=multi-user.target\n")
    on_both(c, "ln -s ../mods-available/cgi.load /etc/apache2/mods-enabled; systemctl enable --now volume-watch\n"
               f"echo {NFS_IP} files >>/etc/hosts\n" + shared_disk.example("lvm-pair/prepare.sh"))
    run_example(c, "lvm-pair/volume.sh", disk="/dev/vdd", group="web")
    run_example(c, "lvm-pair/volume.sh", disk="/dev/vde", group="nfs", directory="export")
    c.duet("server1", "node standby server4")
    run_example(c, "lvm-pair/web.sh", PATIENT_PCS, ip=VIP)
    run_example(c, "lvm-pair/nfs.sh", PATIENT_PCS, ip=NFS_IP, clients="10.77.0.0/24")
    _wait_served(c, "server1")
    c.sh("server1", "install -o www-data /dev/null /var/www/html/records; sync")
    c.duet("server1", "node unstandby server4")


def _wait_served(c, node):
    c.wait(lambda: c.where("nfs-notify", node) == node == c.where("web-server", node), 150,
           f"both groups on {node}", 10)


def _ready(c):
    """Returns the active node and the idle one."""
    if not shared_disk.is_prepared(c):
        _set_up(c)
    c.wait_settled(90)
    active = c.where("web-server")
    return active, c.other(active)


@contextlib.contextmanager
def _web_client(c, records):
    ended = threading.Event()

    def write():
        with network.entered(f"/run/netns/{c.lab.settings.netns}"):
            for number in itertools.takewhile(lambda _: not ended.wait(2), itertools.count()):
                with contextlib.suppress(OSError, http.client.HTTPException), \
                        contextlib.closing(http.client.HTTPConnection(VIP, timeout=10)) as server:
                    server.request("POST", f"/cgi-bin/record?{number}")
                    if server.getresponse().status == 201:
                        records.known.append(f"http {number}")

    thread = threading.Thread(target=write)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def test_drift(c):
    """The health names a volume group that activates itself, a missing or shared system ID, and a missing disk."""
    active, idle = _ready(c)
    expect_warning(c, active, "vgchange --setautoactivation y web", "vgchange --setautoactivation n web",
                   "web activates itself at boot")
    source = "sed -i 's/^\\tsystem_id_source = .*/\\tsystem_id_source = {}/' /etc/lvm/lvm.conf".format
    expect_warning(c, idle, source('"none"'), source('"uname"'), "LVM has no system ID here")
    expect_warning(c, idle, f"echo {active} >/id; " + source('"file" system_id_file = "\\/id"'), source('"uname"'),
                   f"has this node's system ID {active}")
    driver = f"echo {c.sh(idle, 'basename $(readlink /sys/block/vde/device)')} >/sys/bus/virtio/drivers/virtio_blk"
    expect_warning(c, idle, f"{driver}/unbind", f"{driver}/bind", "does not see the volume group nfs")
    c.wait_settled(60)


def test_changes_by_hand(c):
    """The health names a renamed volume, a read-only disk and a volume on the idle node. A clone is refused."""
    active, idle = _ready(c)
    expect_warning(c, active, "lvrename web data new", "lvrename web new data", "/dev/web/data no longer exists")
    expect_warning(c, idle, "blockdev --setro /dev/vdd", "blockdev --setrw /dev/vdd", "group web is read-only")
    expect_warning(c, idle, "dmsetup create web-old --table '0 8 error'", "dmsetup remove /dev/mapper/web-old",
                   "web-old is active on both nodes")
    refused = c.duet(active, "resource clone web", check=False)
    expect(refused.returncode == 1 and "volume group web on both nodes" in refused.stderr, refused.stderr)
    c.wait_settled(60)


def test_backup_from_a_snapshot(c):
    """While a snapshot is mounted, a safe standby is refused."""
    active, _ = _ready(c)
    c.sh(active, "lvcreate -s -l 100%FREE -n copy web/data && mount -o ro /dev/web/copy /mnt", timeout=120)
    refused = c.duet(active, f"node standby {active} --safe --no-strict", check=False, timeout=120)
    expect(refused.returncode == 107 and "web-copy is mounted on /mnt" in refused.stderr, refused.stderr)
    c.sh(active, "umount /mnt && lvremove -y web/copy", timeout=120)
    c.wait_settled(60)


def _switchover(c, node):
    c.duet(node, f"node standby {node}")
    _wait_served(c, c.other(node))
    c.duet(node, f"node unstandby {node}")


def _freeze_and_thaw(c, node):
    """The node wakes up without its cable, and keeps its volumes until fencing works."""
    with shared_disk.failing_fencing(c):
        c.nodes[node].freeze()
        time.sleep(40)  # the length of the freeze
        c.nodes[node].unplug()
        c.nodes[node].thaw()
        time.sleep(10)  # long enough for a wrong takeover
        expect(not c.sh(c.other(node), "ls /sys/block | grep dm-", check=False), "a volume was taken without fencing")


FAULTS = {"switchover": _switchover, "crash": lambda c, node: c.nodes[node].panic(),
          "cable": lambda c, node: c.nodes[node].unplug(), "freeze": _freeze_and_thaw}


def test_no_record_is_lost(c):
    """Through a switchover, a crash, a pulled cable and a freeze, both clients go on and lose no record. No volume is
    active on both nodes, and the file systems check clean."""
    active, idle = _ready(c)
    with Records(c) as records, Lives(c, PORTS["web"]) as web, Lives(c, PORTS["nfs"]) as nfs, _web_client(c, records):
        guest.start(c.lab.settings, c.journal, RECIPE, f"mount -t nfs4 -o timeo=100 {NFS_IP}:/ /mnt\n"
                    f"mountpoint /mnt && python3 -c {shlex.quote(shared_disk.WRITER)} /mnt/records\n")
        records.wait_for_more("http", "guest")
        for name, fault in FAULTS.items():
            boots = c.nodes[active].boot_id(), c.nodes[idle].boot_id()
            fault(c, active)
            active, idle = idle, active
            _wait_served(c, active)
            records.wait_for_more("http", "guest")
            records.expect_stored("http", active, "/var/www/html/records")
            records.expect_stored("guest", active, "/srv/nfs/export/records")
            c.nodes[idle].wait_booted()
            c.wait_online(120)
            expect(c.nodes[active].boot_id() == boots[1], f"{name}: the survivor has rebooted")
            expect((c.nodes[idle].boot_id() == boots[0]) == (name == "switchover"), f"{name}: {c.fencings()}")
            print(f"      after the {name}: {len(records.known)} records", flush=True)
        for volume in (web, nfs):
            volume.check_exclusive()
            expect(len(volume.heard()) == len(FAULTS) + 1, f"activations: {volume.heard()}")
    said = pathlib.Path(guest.console(c.lab.settings)).read_text(errors="replace")
    expect("Error" not in said and "stale" not in said.lower(), said)
    c.duet(active, "resource disable web-files nfs-files --wait=400", timeout=450)
    c.sh(active, "e2fsck -fn /dev/web/data && e2fsck -fn /dev/nfs/data")


for _test in (test_drift, test_changes_by_hand, test_backup_from_a_snapshot, test_no_record_is_lost):
    _test.vm, _test.recipe = True, RECIPE
