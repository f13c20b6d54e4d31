# SPDX-License-Identifier: Apache-2.0
"""The earlier releases, and their packages: built from the history with each release's own preset and tools/package."""

import fcntl
import os
import shutil
import sys
import sysconfig
from pathlib import Path
from typing import NamedTuple

from . import debs, procs
from .build import ROOT
from .settings import CACHE, LabError

_BUILD_SECONDS = 5400  # generous: only meant to end a hung build
# A release can need libraries that this checkout no longer uses.
_INSTALL_ITS_DEPENDENCIES = "from tools.lab import packages; packages.install('build')"
# Releases before 0.6.0 were built with the distribution's compiler, and load its C++ library on the nodes. Later ones
# need the compiler of this checkout.
_DISTRIBUTION = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin",
                 "LD_LIBRARY_PATH": f"/lib/{sysconfig.get_config_var('MULTIARCH')}"}


class Release(NamedTuple):
    """An earlier release. `version` is its name in CHANGELOG.md."""
    version: str
    commit: str

    def at_least(self, version: str) -> bool:
        """Whether this release is `version` or a later one."""
        return [int(part) for part in self.version.split(".")] >= [int(part) for part in version.split(".")]


# Each release has fixtures in tests/releases.
RELEASES = (Release("0.1.0", "350c4cc"), Release("0.2.0", "570b865"), Release("0.3.0", "93b4b43f"),
            Release("0.4.0", "d1cf7993"), Release("0.5.0", "1a8871f9"), Release("0.6.0", "3b4536d4"))
# The releases whose programs still run in tests: the last one, and the one before it, which is refused.
RUN = RELEASES[-2:]


def packages(release: Release) -> debs.Packages:
    """The release's packages. The first call builds them, which takes minutes; later calls use the lab's cache."""
    final = Path(CACHE, f"release-{release.commit}")
    final.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    with open(Path(CACHE, f"lock-{final.name}"), "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not final.is_dir():
            _build(release, final.with_suffix(".partial")).rename(final)
            shutil.rmtree(final.with_suffix(".partial"))
    return debs.Packages(debs.found_in(str(final)), release.commit)


def _build(release: Release, source: Path) -> Path:
    """Returns the folder with the packages."""
    version, commit = release
    if procs.run(["git", "-C", ROOT, "cat-file", "-e", f"{commit}^{{commit}}"], check=False).returncode != 0:
        raise LabError(f"this checkout lacks commit {commit}, release {version}; fetch it: git fetch --unshallow")
    shutil.rmtree(source, ignore_errors=True)
    source.mkdir()
    env = dict(os.environ, **({} if release.at_least("0.6.0") else _DISTRIBUTION))
    # tools/package could compile, too, but its time limit is too short for a build that yields to other work.
    for step in (["git", "-C", ROOT, "archive", "--output", str(source / "source.tar"), commit],
                 ["tar", "-x", "-f", "source.tar"],
                 [sys.executable, "-c", _INSTALL_ITS_DEPENDENCIES],
                 ["cmake", "--preset", "release", "-DBUILD_TESTING=OFF"],
                 ["cmake", "--build", "build/release", "-j", str(os.cpu_count() or 2)],
                 ["tools/package", "--build", "build/release"]):
        procs.run(step, timeout=_BUILD_SECONDS, cwd=source, env=env)
    return source / "build/release/packages"
