# SPDX-License-Identifier: Apache-2.0
"""Nodes as Debian leaves them: corosync runs its packaged one-node ring, services are enabled by their packages, and
the host name is fully qualified and resolves to a loopback address.

rootfs.py tidies all that away in the common root. keep() saves it before, and restore() gives it back to one node."""

import os
import re
import shutil
import stat
import tempfile
from collections.abc import Mapping
from pathlib import Path

from . import hypervisor, nodefiles, overlay, procs
from .journal import Journal
from .node import Node
from .settings import HOST_IP, NODES, LabError, NodeSpec

DOMAIN = "lab.example"
_KEPT = "usr/local/share/lab-stock"
# These would trim or check the volumes of the machine that runs the containers, or look for a mirror.
_NEVER = ("e2scrub", "fstrim", "apt-daily")


def _links(root: Path) -> list[Path]:
    """The links of systemd and of the init scripts, relative to `root`."""
    paths = (*root.glob("etc/systemd/system/**/*"), *root.glob("etc/rc?.d/*"))
    return [path.relative_to(root) for path in paths if path.is_symlink() and not path.name.startswith(_NEVER)]


def keep(root: str) -> None:
    """Copies corosync's packaged configuration and the packages' links aside."""
    for path in (Path("etc/corosync/corosync.conf"), *_links(Path(root))):
        if os.path.lexists(Path(root, path)):
            Path(root, _KEPT, path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(Path(root, path), Path(root, _KEPT, path), follow_symlinks=False)


def restore(root: str, upper: str, spec: NodeSpec) -> None:
    """Restores the stock files into `upper`, the node's overlay over `root`, after nodefiles.write_identity()."""
    shutil.copytree(Path(root, _KEPT), upper, symlinks=True, dirs_exist_ok=True)
    # `systemctl disable` has renamed S01haproxy to K01haproxy. The device 0:0 hides a file of the layer below.
    for link in Path(root).glob("etc/rc?.d/K*"):
        if not Path(root, _KEPT, link.relative_to(root)).is_symlink():
            os.mknod(Path(upper, link.relative_to(root)), stat.S_IFCHR, 0)
    nodefiles.write(f"{upper}/etc/hostname", f"{spec.name}.{DOMAIN}\n")
    # The installer writes the line of the machine itself. The other machine's line stands for the name service.
    hosts = ["127.0.0.1 localhost", f"{HOST_IP} host",
             *(f"{'127.0.1.1' if node == spec else node.address} {node.name}.{DOMAIN} {node.name}" for node in NODES)]
    nodefiles.write(f"{upper}/etc/hosts", "\n".join(hosts) + "\n")


def reinstall(node: Node, journal: Journal, files: Mapping[str, tuple[str, int]]) -> None:
    """Gives a container that is off the disk of a stock machine, without a fence key. `files`: as for Lab.up()."""
    if node.settings.vm or node.is_on():
        raise LabError(f"{node.name} must be a container that is off")
    base = node.settings.node_dir(node.spec)
    pid = hypervisor.mounts_pid(node.host, journal)
    mounts = Path(f"/proc/{pid}/mounts").read_text(encoding="utf-8")
    layers = re.findall(rf"lowerdir=([^,]+),upperdir={re.escape(base)}/upper", mounts)[0].split(":")
    inside = ["nsenter", f"--mount=/proc/{pid}/ns/mnt", "-W/"]
    procs.run([*inside, "umount", "--lazy", f"{base}/root"])
    # The other container's mount namespace can still hold the old overlay, so its folders are not used again.
    old = Path(tempfile.mkdtemp(prefix="old-", dir=base))
    for part in ("upper", "work"):
        Path(base, part).rename(old / part)
    upper = f"{base}/upper"
    nodefiles.write_identity(upper, node.spec, node.settings.cgroup)
    restore(layers[-1], upper, node.spec)
    for target, (source, mode) in files.items():
        nodefiles.write(upper + target, Path(source).read_bytes(), mode)
    procs.run([*inside, "sh", "-c", overlay.prepare(layers, base)])
