# SPDX-License-Identifier: Apache-2.0
"""Debian's tgt on each host of a lab with two, and on the lab's bridge as the third machine."""

from .host_daemon import HostDaemon


class Target(HostDaemon):
    """The iSCSI target of one machine."""

    def __init__(self, c, host):
        super().__init__(c, host, "iscsi-target", "tgtd", "exec tgtd --foreground")
        self.address = host.addresses[0]

    def start(self):
        """Starts the daemon and exports what is configured, as tgt.service does."""
        state = "tgtadm --op update --mode sys --name State -v"
        self.launch(f"{state} offline")
        self.run(f"tgt-admin --execute && {state} ready")


def targets(c):
    """The iSCSI targets of hv1, hv4 and the third machine."""
    return [Target(c, host) for host in (*c.lab.settings.hosts(), c.lab.settings)]
