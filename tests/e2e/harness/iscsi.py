# SPDX-License-Identifier: Apache-2.0
"""Debian's tgt on each host of a lab with two, and on the lab's bridge as the third machine. Each has a root file
system of its own, and ends when its host loses power."""

import os
import shlex

from lab import hypervisor, network, procs, rootfs

ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C"}


class Target:
    """The iSCSI target of one machine; `host` are that machine's settings."""

    def __init__(self, c, host):
        self.journal, self.host = c.journal, host
        self.address = host.addresses[0]
        self.process = host.process("tgtd")

    def start(self):
        """Starts the daemon and exports what is configured, as tgt.service does."""
        base = os.path.join(self.host.host_data, "tgt")
        for part in ("upper", "work", "root"):
            os.makedirs(os.path.join(base, part), exist_ok=True)
        options = f"lowerdir={rootfs.ensure('iscsi-target')[0]},upperdir={base}/upper,workdir={base}/work"
        script = ["set -e", "mount --make-rprivate /",
                  shlex.join(["mount", "-t", "overlay", "-o", options, "overlay", f"{base}/root"]),
                  shlex.join(["mount", "-t", "proc", "proc", f"{base}/root/proc"]),
                  shlex.join(["exec", "chroot", f"{base}/root", "tgtd", "--foreground"])]
        child = procs.spawn(network.inside(self.host, ["unshare", "-m", "sh", "-c", "\n".join(script)]),
                            os.path.join(self.host.logs, self.process + ".log"), env=ENVIRONMENT)
        self.journal.add_process(child.pid, self.process)
        hypervisor.favour_process(self.host, child.pid)
        procs.wait_until(lambda: procs.comm(child.pid) == "tgtd"
                         and self.run("tgtadm --op show --mode sys", check=False).returncode == 0, 10, "tgtd")
        self.run("tgt-admin --execute")

    def is_running(self):
        return self.journal.last_process(self.process) is not None

    def stop(self):
        procs.kill(*self.journal.last_process(self.process))
        procs.wait_until(lambda: not self.is_running(), 5, "tgtd ended")

    def run(self, script, check=True, **variables):
        """A shell script on that machine."""
        pid, _ = self.journal.last_process(self.process)
        return procs.run(["nsenter", "-t", str(pid), "-m", "-n", "-r", "-W/", "sh", "-c", script], check=check,
                         env=ENVIRONMENT | variables)


def targets(c):
    """Those of hv1, hv4 and the third machine."""
    return [Target(c, host) for host in (*c.lab.settings.hosts(), c.lab.settings)]
