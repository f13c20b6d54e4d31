# SPDX-License-Identifier: Apache-2.0
"""Builds Duet in a root of Debian 13, with CMake's defaults: no preset, no Ninja, no compiler cache."""

import hashlib
import os
import shlex
from pathlib import Path

from . import debs, procs, rootfs
from .build import ROOT
from .settings import LabError, as_root

BUILD = Path(ROOT, "build/debian13")  # appears as the checkout's `build` in the Debian 13 root


def command(script: str) -> list[str]:
    """The command line that runs a script in the checkout, in the Debian 13 root. Only changes to BUILD persist.
    The script has a network, processes and mounts of its own, which end with it."""
    root = rootfs.ensure("debian13-build")[0]
    BUILD.mkdir(parents=True, exist_ok=True)
    toolchain = Path(procs.run([f"{ROOT}/tools/toolchain", str(BUILD / "toolchain")], timeout=900).stdout.strip())
    top = "/mnt/root"
    steps = ["set -e", "mount -t tmpfs tmpfs /mnt", f"mkdir /mnt/upper /mnt/work {top}",
             f"mount -t overlay -o {shlex.quote(f'lowerdir={root},upperdir=/mnt/upper,workdir=/mnt/work')} none {top}",
             f"mkdir {top}/duet", f"mount --no-canonicalize --bind -o ro . {top}/duet",
             f"mount --no-canonicalize --bind {BUILD.relative_to(ROOT)} {top}/duet/build",
             f"mount -t tmpfs tmpfs {top}/tmp", f"mount -t proc proc {top}/proc", f"mount --rbind /dev {top}/dev",
             "ip link set lo up", f"tr -d - </proc/sys/kernel/random/uuid >{top}/etc/machine-id",
             shlex.join(["setsid", "--fork", "--wait", "chroot", top, "sh", "-ec", f"cd /duet; {script}"]),
             # The shell must stay process 1 and reap orphans: setsid in its place would end with the first of them.
             "exit"]
    return ["env", "-i", "-C", ROOT, "LC_ALL=C.UTF-8", "HOME=/root",
            f"PATH=/duet/build/{toolchain.relative_to(BUILD.resolve())}:/usr/sbin:/usr/bin:/sbin:/bin",
            f"CMAKE_BUILD_PARALLEL_LEVEL={os.cpu_count() or 2}",
            *rootfs.CONTAINED, "--net", "sh", "-c", "\n".join(steps)]


def packages() -> debs.Packages:
    """The packages that `tools/package --build build` has made in the Debian 13 root."""
    files = debs.found_in(str(BUILD / "packages"))
    if not files:
        raise LabError(f"the packages for Debian 13 are not built; `{as_root('tools/test debian13')}` builds them")
    return debs.Packages(files, hashlib.sha256(Path(files["duet"]).read_bytes()).hexdigest())
