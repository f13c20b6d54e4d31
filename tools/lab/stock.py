# SPDX-License-Identifier: Apache-2.0
"""Nodes as Debian leaves them: corosync runs its packaged one-node ring, services are enabled by their packages, and
the host name is fully qualified and resolves to a loopback address.

rootfs.py tidies all that away in the common root. keep() saves it before, and restore() gives it back to one node."""

import re
import shutil
import tempfile
from collections.abc import Mapping
from pathlib import Path

from . import hypervisor, nodefiles, overlay, procs
from .journal import Journal
from .node import Node
from .settings import HOST_IP, NODES, LabError, NodeSpec

DOMAIN = "lab.example"
_KEPT = "usr/local/share/lab-stock"
_WANTS = "etc/systemd/system/multi-user.target.wants"
_NEVER = ("e2scrub_reap.service",)  # it looks for volumes of the machine that runs the containers


def keep(root: str) -> None:
    """Copies corosync's packaged configuration and the links of the enabled services aside."""
    for path in (Path(root, "etc/corosync/corosync.conf"), *Path(root, _WANTS).glob("*.service")):
        if (path.is_symlink() or path.exists()) and path.name not in _NEVER:
            copy = Path(root, _KEPT, path.relative_to(root))
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(path, copy, follow_symlinks=False)


def restore(root: str, upper: str, spec: NodeSpec) -> None:
    """Restores the stock files into `upper`, the node's overlay over `root`, after nodefiles.write_identity()."""
    shutil.copytree(Path(root, _KEPT), upper, symlinks=True, dirs_exist_ok=True)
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
