# SPDX-License-Identifier: Apache-2.0
"""A root file system that a virtual machine can boot, and the disk image that is made of it.

What a node has of its own (name, keys, corosync.conf: the same files as in a container) comes as a tar archive on a
second disk. The initial RAM disk unpacks it at the first boot, before systemd looks at its units.
"""

import fcntl
import glob
import hashlib
import os
import shlex
import shutil

from . import overlay, procs
from .settings import CACHE

SIZE = "4G"  # of the disk, sparse
KEPT = 2  # images in the cache, 1 GB each

# All that the machine needs before or without udev, which is masked: under emulation it costs half of the boot.
MODULES = "virtio_pci\nvirtio_blk\nvirtio_net\nvirtio_rng\next4\npvpanic_mmio\n"
UNPACK = """#!/bin/sh
# Runs in the initial RAM disk when the root is mounted.
[ "$1" = prereqs ] && exit 0
[ -e "${rootmnt}/etc/lab-files" ] && exit 0
tar -x -f /dev/vdb -C "${rootmnt}" && : >"${rootmnt}/etc/lab-files"
"""


def prepare(root):
    """Makes the initial RAM disk, and sshd ready for the lab's key."""
    folder = os.path.join(root, "etc/initramfs-tools")
    with open(os.path.join(folder, "conf.d/lab"), "w", encoding="ascii") as out:
        out.write("MODULES=list\nCOMPRESS=lz4\nBUSYBOX=y\n")
    with open(os.path.join(folder, "modules"), "a", encoding="ascii") as out:
        out.write(MODULES)
    script = os.path.join(folder, "scripts/local-bottom/lab")
    with open(script, "w", encoding="ascii") as out:
        out.write(UNPACK)
    os.chmod(script, 0o755)
    inside = ["set -e", "mount --make-rprivate /", f"mount -t proc proc {shlex.quote(root)}/proc",
              f"mount --bind /dev {shlex.quote(root)}/dev",
              shlex.join(["exec", "chroot", root, "update-initramfs", "-u", "-k", "all"])]
    procs.run(["unshare", "-m", "sh", "-c", "\n".join(inside)], timeout=180,
              env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C"})


def kernel(root):
    """(kernel, initial RAM disk) of a root made by rootfs.ensure("vm")."""
    return tuple(glob.glob(os.path.join(root, "boot", name))[0] for name in ("vmlinuz-*", "initrd.img-*"))


def image(layers, prepare, target):
    """Creates `target`, the disk image of these layers, uppermost first; cached. The machines write into overlays over
    it. `prepare`: command lines that change it before, with {root} replaced by where it is mounted."""
    # The uppermost may be a copy in a lab's own folder: its files are what counts, not its name.
    listing = procs.run(["sh", "-c", 'cd "$1" && find . -type f -printf "%p %s %T@\\n" | sort', "sh", layers[0]])
    key = hashlib.sha256("\n".join([*layers[1:], SIZE, str(prepare), listing.stdout]).encode()).hexdigest()[:16]
    final = os.path.join(CACHE, f"disk-{key}.img")
    with open(os.path.join(CACHE, "lock-disk"), "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(final):
            for old in sorted(glob.glob(os.path.join(CACHE, "disk-*")), key=os.path.getmtime)[:-KEPT + 1 or None]:
                shutil.rmtree(old) if os.path.isdir(old) else os.unlink(old)
            _make(layers, prepare, final + ".partial")
            os.rename(final + ".partial", final)
        os.utime(final)
        # QEMU opens the image at every power-on, and another lab may have evicted it from the cache by then.
        try:
            os.link(final, target)
        except OSError:  # a hard link cannot cross file systems
            procs.run(["cp", "--sparse=always", final, target], timeout=300)


def _make(layers, prepare, path):
    work = path + ".work"
    script = ["set -e", "mount --make-rprivate /",
              overlay.prepare(layers, work),
              *[shlex.join(word.format(root=work + "/root") for word in command) for command in prepare],
              shlex.join(["mke2fs", "-q", "-t", "ext4", "-E", "root_owner=0:0", "-d",
                          work + "/root", path, SIZE])]
    procs.run(["unshare", "-m", "sh", "-c", "\n".join(script)], timeout=300)
    shutil.rmtree(work)
