# SPDX-License-Identifier: Apache-2.0
"""Resources that systemd or fstab would run behind the cluster's back, and members that could not start."""

import contextlib
import time

from harness.runner import expect
from lab import fencehost

UNITS = "/etc/systemd/system"
SLEEPER = "[Service]\nExecStart=/bin/sleep infinity\n"
DROP_IN = f"{UNITS}/haproxy.service.d/needs.conf"
DATA = "resource create data ocf:heartbeat:Filesystem device=tmpfs directory=/srv/data fstype=tmpfs"


def _write(c, files, nodes=("server1", "server4")):
    for name in nodes:
        for path, content in files.items():
            c.sh(name, f"mkdir -p {path.rpartition('/')[0]}")
            c.nodes[name].write(path, content)
        c.sh(name, "systemctl daemon-reload")


@contextlib.contextmanager
def _files(c, files, nodes=("server1", "server4")):
    _write(c, files, nodes)
    yield
    for name in nodes:
        c.sh(name, f"rm -f {' '.join(files)}; touch /etc/fstab; systemctl daemon-reload")


def _refused(c, line, words, node="server1"):
    done = c.duet(node, line, check=False)
    expect(done.returncode != 0 and words in done.stderr, f"{line}: {done.returncode} {done.stderr}")


def _wait_status(c, words):
    def is_told():
        c.duet("server1", "node standby server1 --dry-run", check=False)  # renews the readiness
        return words in c.text_status("server1")
    c.wait(is_told, 20, f"the status says '{words}'")


def test_a_file_system_that_a_boot_mounts(c):
    """One node's fstab is enough, for the agent and for a mount unit. With --force the health tells of it."""
    c.ready("server1")
    c.pair()
    with _files(c, {"/etc/fstab": "none /srv/data/ tmpfs nofail 0 0\n"}, ["server4"]):
        _refused(c, DATA + " --disabled", "/etc/fstab of server4 mounts /srv/data")
        _refused(c, "resource create data systemd:srv-data.mount", "/etc/fstab of server4 mounts", "server4")
        c.duet("server1", DATA + " --group hagroup --force --wait=30")
        _wait_status(c, "/etc/fstab mounts /srv/data")
        c.duet("server1", "resource delete data")
        _write(c, {"/etc/fstab": "none /srv/data tmpfs noauto 0 0\n"}, ["server4"])
        c.duet("server1", DATA + " --disabled")
        c.duet("server1", "resource delete data")


def test_a_wrapper_that_leaves_its_service_running(c):
    """It is refused until the service is part of it. With --force the health tells of it."""
    c.ready("server1")
    wrapper = "[Unit]\nWants=inner.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n"
    create = "resource create outer systemd:outer --group hagroup --wait=30"
    with _files(c, {f"{UNITS}/outer.service": wrapper, f"{UNITS}/inner.service": SLEEPER}):
        _refused(c, create, "would leave inner.service running")
        c.duet("server1", create + " --force")
        _wait_status(c, "its stop leaves inner.service running")
        c.duet("server1", "resource delete outer")
        _write(c, {f"{UNITS}/inner.service": "[Unit]\nPartOf=outer.service\n" + SLEEPER})
        c.duet("server1", create)
        c.duet("server1", "resource delete outer")
        expect(c.sh("server1", "systemctl is-active inner", check=False) == "inactive", "inner is left")


def test_a_first_member_that_cannot_start(c):
    """On either node the command is refused. A program on the group's file system is none, if that starts first."""
    c.ready("server1")
    c.pair()
    served = c.unit_start("server1")
    first = " --group hagroup --before VIP"
    prepare = "resource create prepare systemd:prepare"
    with _files(c, {f"{UNITS}/prepare.service": "[Service]\nType=exec\nExecStart=/srv/data/prepare infinity\n"}):
        for node in c.nodes:
            _refused(c, prepare + first, "/srv/data/prepare is not installed", node)
            _refused(c, DATA.replace("device=tmpfs", "device=/dev/gone") + first, "/dev/gone does not exist", node)
            _refused(c, "resource create job ocf:heartbeat:anything binfile=/opt/gone" + first, "/opt/gone", node)
            _refused(c, "resource create ip IPaddr2 ip=192.0.2.9 cidr_netmask=24 nic=gone0" + first, "gone0", node)
        expect(c.unit_start("server1") == served, "haproxy was stopped")
        c.duet("server1", DATA + first + " --wait=30")
        _refused(c, prepare + first, "/srv/data/prepare is not installed")
        c.sh("server1", "cp /bin/sleep /srv/data/prepare")
        _refused(c, prepare + " --group hagroup --before data", "is provided by data, which starts after it")
        c.duet("server1", prepare + first + " --wait=30")
        c.duet("server1", "resource delete prepare data")


def test_a_stateless_unit_that_starts_more(c):
    """The mark is refused, and so is the resource that comes later. A mount that is there anyway does not count."""
    c.ready("server1")
    mark = "resource meta hagroup requires=nothing"
    ledger = "resource create ledger systemd:ledger --disabled"
    with _files(c, {DROP_IN: "[Unit]\nRequiresMountsFor=/var/lib /srv/data/x\nWants=helper.service\n",
                    "/etc/fstab": "none /srv/data tmpfs noauto 0 0\n", f"{UNITS}/ledger.service": SLEEPER,
                    f"{UNITS}/helper.service": "[Unit]\nBindsTo=ledger.service\n" + SLEEPER}):
        _refused(c, mark, "systemd would also start srv-data.mount")
        _write(c, {"/etc/fstab": ""})
        c.duet("server1", mark)
        _refused(c, ledger, "ledger.service, which is the resource ledger")
        c.duet("server1", "resource meta hagroup requires=")
        c.duet("server1", ledger)
        _refused(c, mark, "ledger.service, which is the resource ledger")
        c.duet("server1", "resource delete ledger")


def test_a_takeover_waits_while_it_would_mount(c):
    """The unit is changed just before its node is lost. Once it is repaired, the service moves without a fencing."""
    c.ready("server1")
    c.duet("server1", "resource meta hagroup requires=nothing")
    fencehost.stop(c.journal)
    files = {DROP_IN: "[Unit]\nRequiresMountsFor=/srv/data\n", "/etc/fstab": "none /srv/data tmpfs noauto 0 0\n"}
    with _files(c, files, ["server4"]):
        lost = c.now()
        c.server1.unplug()
        c.wait(lambda: c.node_state("server4", "server1").get("unclean"), 20, "server4 has seen the loss", 0.3)
        c.wait(lambda: c.first_line("server4", "duetd", "haproxy: its takeover waits for the fencing", lost), 3,
               "the reason is logged", 0.3)
        time.sleep(3)  # long enough for a wrong takeover
        expect(not c.runs_haproxy("server4") and "/srv/data" not in c.sh("server4", "mount"), "it has taken over")
    c.wait_served("server4")
    c.server1.plug()
    c.wait_online(40)
    c.duet("server1", "resource meta hagroup requires=")
