# SPDX-License-Identifier: Apache-2.0
"""A daemon that this machine does not have, in the network of one of the lab's hosts and with a root file system of
its own. It ends when that host loses power; its files stay."""

import os
import shlex

from lab import hypervisor, network, overlay, procs, rootfs

ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C"}


class HostDaemon:
    """`host` holds the settings of the daemon's host. The shell script `command` must finally exec `name`."""

    def __init__(self, c, host, recipe, name, command):
        self.journal, self.host, self.recipe, self.name, self.command = c.journal, host, recipe, name, command
        self.process = host.process(name)

    def launch(self, ready):
        """Starts the daemon, and waits until the script `ready` succeeds in its root and network."""
        base = os.path.join(self.host.host_data, self.name)
        script = ["set -e", "mount --make-rprivate /",
                  overlay.prepare([rootfs.ensure(self.recipe)[0]], base),
                  shlex.join(["mount", "-t", "proc", "proc", f"{base}/root/proc"]),
                  shlex.join(["exec", "chroot", f"{base}/root", "sh", "-ec", self.command])]
        child = procs.spawn(network.inside(self.host, ["unshare", "-m", "sh", "-c", "\n".join(script)]),
                            os.path.join(self.host.logs, self.process + ".log"), env=ENVIRONMENT)
        self.journal.add_process(child.pid, self.process)
        hypervisor.favour_process(self.host, child.pid)
        # Until the child has executed the daemon, it may still have the root and the network of this machine.
        procs.wait_until(lambda: procs.comm(child.pid) == self.name and self.run(ready, check=False).returncode == 0,
                         60, self.name, 0.2)

    def is_running(self):
        return self.journal.last_process(self.process) is not None

    def stop(self):
        procs.kill(*self.journal.last_process(self.process))
        procs.wait_until(lambda: not self.is_running(), 5, f"{self.name} ended")

    def run(self, script, check=True, **variables):
        """Runs a shell script in the daemon's root and network."""
        pid, _ = self.journal.last_process(self.process)
        return procs.run(["nsenter", "-t", str(pid), "-m", "-n", "-r", "-W/", "sh", "-c", script], check=check,
                         env=ENVIRONMENT | variables)
