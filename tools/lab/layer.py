# SPDX-License-Identifier: Apache-2.0
"""Duet's packages, installed by dpkg into a layer that lies between the nodes' root and their own changes.

dpkg checks the dependencies and runs the maintainer scripts, in the root of that recipe. The result is cached, as it is
the same until packages or root change; each lab works with a copy.
"""

import fcntl
import hashlib
import os
import shlex
import shutil

from . import overlay, procs
from .settings import CACHE

DUET_OF = {"host": ("duet", "duet-virtd")}  # of a recipe; others have only what a node needs
KEPT = 4  # cached layers; one has about 20 MB


def install(root, recipe, packages, target):
    """Makes the folder `target`: what `dpkg -i` of the packages changes in `root`, which rootfs.ensure(recipe) made."""
    names = DUET_OF.get(recipe, ("duet",))
    key = hashlib.sha256("\n".join([os.path.basename(root), packages.digest, *names]).encode()).hexdigest()[:16]
    cached = os.path.join(CACHE, f"duet-{key}")
    with open(os.path.join(CACHE, "lock-duet"), "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.isdir(cached):
            _remove_old()
            _install(root, [packages.files[name] for name in names], cached + ".partial")
            os.rename(os.path.join(cached + ".partial", "upper"), cached)
            shutil.rmtree(cached + ".partial")
        os.utime(cached)
        shutil.rmtree(target, ignore_errors=True)
        procs.run(["cp", "-a", cached, target])  # with the attributes of overlayfs, which shutil leaves out


def _remove_old():
    """Drops half made layers and those that were not used lately."""
    paths = [os.path.join(CACHE, name) for name in os.listdir(CACHE) if name.startswith("duet-")]
    paths.sort(key=lambda path: (path.endswith(".partial"), -os.stat(path).st_mtime))
    for path in paths[KEPT - 1:] + [path for path in paths if path.endswith(".partial")]:
        shutil.rmtree(path, ignore_errors=True)


def _install(root, files, work):
    """dpkg -i in an overlay over `root`, in a mount namespace of its own; the changes are in work/upper."""
    top = os.path.join(work, "root")
    inside = [f"/mnt/{os.path.basename(path)}" for path in files]
    script = ["set -e", "mount --make-rprivate /",
              overlay.prepare([root], work),
              f"mount -t proc proc {shlex.quote(top)}/proc",
              f"mount --bind {shlex.quote(os.path.dirname(files[0]))} {shlex.quote(top)}/mnt",
              shlex.join(["exec", "chroot", top, "dpkg", "--force-unsafe-io", "-i", *inside])]
    procs.run(["unshare", "-m", "sh", "-c", "\n".join(script)], timeout=120,
              env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C", "DEBIAN_FRONTEND": "noninteractive"})


def preparation(enable):
    """Command lines for a node's root over the layer; `enable`: duetd starts at boot, as after `duet cluster enable`.

    DUET_FENCE_AGENT=original: the nodes fence by the agent of Debian's fence-virt, which ours has moved aside."""
    commands = [["systemctl", "--root={root}", "--quiet", "enable", "duetd.service"]] if enable else []
    if os.environ.get("DUET_FENCE_AGENT", "duet") == "original":
        commands += [["rm", "{root}/usr/libexec/duet/fence_xvm"],
                     ["mv", "{root}/usr/sbin/fence-virt.fence_xvm", "{root}/usr/sbin/fence_xvm"]]
    return commands
