# SPDX-License-Identifier: Apache-2.0
"""A small file system of its own for each node's /var/lib/duet, and its faults."""

import contextlib
import os
import subprocess
from pathlib import Path
from typing import Iterator

from lab import hypervisor, procs
from lab.lab import Lab
from lab.node import Node
from lab.settings import LabError

_STATE = "/var/lib/duet"
# Commands for Lab.up(). The mount and its loop device end with libvirtd's namespace. The node's tmpfiles rule
# sets owner and mode.
PREPARATION = (["mkfs.ext4", "-q", "-m", "0", "{root}.img", "48M"],
               ["mount", "-o", "loop,X-mount.mkdir", "{root}.img", "{root}" + _STATE],
               ["rmdir", "{root}" + _STATE + "/lost+found"])
# This script thaws the file system when its input closes, which also happens after kill -9 of the soak.
_FREEZER = "trap '' INT TERM HUP PIPE; fsfreeze -f . || exit; echo frozen; read -r _; fsfreeze -u ."


class Disk:
    """A node's state disk. It is accessed from outside the node, which may be off."""

    def __init__(self, lab: Lab, node: Node) -> None:
        self.lab, self.node = lab, node
        self.root = os.path.join(lab.settings.node_dir(node.spec), "root")
        self.freezer: subprocess.Popen[bytes] | None = None

    def _folder(self) -> Path:
        """The disk's mount point. Refuses any file system but the one in this node's image."""
        folder = Path(f"/proc/{hypervisor.mounts_pid(self.node.host, self.lab.journal())}/root{self.root}{_STATE}")
        device = folder.stat().st_dev
        image = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file")
        if not image.exists() or image.read_text(encoding="utf-8").strip() != os.path.realpath(self.root + ".img"):
            raise LabError(f"{folder} is not on the file system that the soak made")
        return folder

    @contextlib.contextmanager
    def full(self) -> Iterator[None]:
        """Keeps the disk full during the block."""
        ballast = self._folder() / "ballast"
        with ballast.open("wb") as out:
            for size in (1 << 20, 1 << 10):
                with contextlib.suppress(OSError):
                    while True:
                        os.posix_fallocate(out.fileno(), ballast.stat().st_size, size)
        try:
            yield
        finally:
            ballast.unlink()

    @contextlib.contextmanager
    def read_only(self) -> Iterator[None]:
        """Makes every write fail, also to open files. The kernel would refuse a remount while files are open."""
        try:
            procs.run(["chattr", "-R", "+i", "."], cwd=self._folder())
            yield
        finally:
            procs.run(["chattr", "-R", "-i", "."], cwd=self._folder())

    @contextlib.contextmanager
    def hung(self) -> Iterator[None]:
        """Every write blocks, and not even SIGKILL ends the writer."""
        with subprocess.Popen(["sh", "-c", _FREEZER], cwd=self._folder(), stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, start_new_session=True) as self.freezer:
            if not (self.freezer.stdout and self.freezer.stdout.readline()):
                raise LabError("fsfreeze failed")
            yield

    def thaw(self) -> None:
        """Ends a hang early: unlike a machine, a container cannot lose power while a process waits for its disk."""
        if self.freezer and self.freezer.stdin:
            self.freezer.stdin.close()
