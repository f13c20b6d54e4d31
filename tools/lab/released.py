# SPDX-License-Identifier: Apache-2.0
"""The packages of the first release, built from the history by that release's own tools/package."""

import fcntl
import shutil
from pathlib import Path

from . import debs, procs
from .build import ROOT
from .settings import CACHE, LabError

COMMIT = "350c4cc"
_BUILD_SECONDS = 5400  # only ends a hang


def packages() -> debs.Packages:
    """Builds them the first time, which takes minutes; afterwards they come from the lab's cache."""
    final = Path(CACHE, f"release-{COMMIT}")
    final.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    with open(Path(CACHE, "lock-release"), "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not final.is_dir():
            _build(final.with_suffix(".partial")).rename(final)
            shutil.rmtree(final.with_suffix(".partial"))
    return debs.Packages(debs.found_in(str(final)), COMMIT)


def _build(source: Path) -> Path:
    """Returns the folder with the packages."""
    if procs.run(["git", "-C", ROOT, "cat-file", "-e", f"{COMMIT}^{{commit}}"], check=False).returncode != 0:
        raise LabError(f"this checkout lacks commit {COMMIT}, the first release; fetch it: git fetch --unshallow")
    shutil.rmtree(source, ignore_errors=True)
    source.mkdir()
    archive = str(source / "source.tar")
    procs.run(["git", "-C", ROOT, "archive", "--output", archive, COMMIT])
    procs.run(["tar", "-x", "-f", archive, "-C", str(source)])
    procs.run([str(source / "tools/package")], timeout=_BUILD_SECONDS)
    return source / "build/release/packages"
