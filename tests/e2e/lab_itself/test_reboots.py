# SPDX-License-Identifier: Apache-2.0
"""The lab itself: a container that asks for a reboot comes back, and no other one does."""

import os
import signal
import subprocess
import time
from pathlib import Path

from harness.runner import expect
from lab import hypervisor
from lab.build import ROOT

REBOOT = "systemctl start --no-block reboot.target"


def _slow_down_starts(c):
    """As on a busy machine, libvirtd's event loop overtakes the thread that starts a container."""
    daemon = c.journal.last_process("libvirtd")[0]
    processor = min(os.sched_getaffinity(daemon))
    for thread in map(int, os.listdir(f"/proc/{daemon}/task")):
        os.sched_setaffinity(thread, {processor})
        if thread != daemon:
            os.sched_setscheduler(thread, os.SCHED_IDLE, os.sched_param(0))


def _controller_watches(c):
    """libvirt_lxc installs its handler for SIGCHLD just after the start, and would miss an earlier power cut."""
    status = Path(f"/proc/{hypervisor.domain_pid(c.lab.settings, c.server1.spec)}/status").read_text()
    return int(status.split("SigCgt:")[1].split()[0], 16) >> (signal.SIGCHLD - 1) & 1


def _wait_rebooted(c, boot):
    c.wait(lambda: (c.boots()["server1"] or boot)[0] != boot[0], 120, "a new boot of server1")
    c.server1.wait_booted(120)


def test_exec_ends_with_its_node(c):
    """A command of `tools/demo exec` ends when its node shuts down, and the node reboots."""
    boot = c.boots()["server1"]
    demo = [os.path.join(ROOT, "tools/demo"), "--id", c.lab.settings.id]
    done = subprocess.run([*demo, "exec", "server1", "--", "sh", "-c", f"{REBOOT}; exec sleep 300"], timeout=60,
                          stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)
    expect(done.returncode == 143, f"exit {done.returncode}, which is not that of SIGTERM")
    _wait_rebooted(c, boot)


def test_only_a_reboot_powers_a_node_on(c):
    """A node stays off after a power-off of its own, and after one from outside while it shuts down for a reboot."""
    c.sh("server1", "systemctl start --no-block poweroff.target", check=False)
    c.sh("server4", f"systemd-run -p RemainAfterExit=yes -p 'ExecStop=sleep 60' -p Type=oneshot true && {REBOOT}")
    c.server4.destroy()
    c.wait(lambda: not any(c.boots().values()), 120, "both nodes are off")
    time.sleep(3)  # long enough for a wrong power-on
    expect(not any(c.boots().values()), f"a node has come back: {c.boots()}")


def test_a_busy_libvirtd_sees_each_boot_end(c):
    """However slowly libvirtd starts a container, it notices the end of that boot, and carries out a reboot."""
    _slow_down_starts(c)
    for number in range(20):
        c.server1.cut_power()
        c.wait(lambda: c.server1.power() == "shut off", 20, f"libvirt has seen the end of boot {number}")
        c.server1.start()
        c.wait(lambda: _controller_watches(c), 20, "libvirt_lxc watches the container")
    c.server1.wait_booted(120)
    boot = c.boots()["server1"]
    c.sh("server1", REBOOT, check=False)
    _wait_rebooted(c, boot)


for _test in (test_exec_ends_with_its_node, test_only_a_reboot_powers_a_node_on,
              test_a_busy_libvirtd_sees_each_boot_end):
    _test.machines = True
