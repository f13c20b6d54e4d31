# SPDX-License-Identifier: Apache-2.0
"""The Duet under test: its packages, and the examples that go with them."""

import hashlib
import os
import shutil
from pathlib import Path
from typing import NamedTuple

from lab import debs, example, procs, released
from lab.build import ROOT
from lab.settings import LabError


class Software(NamedTuple):
    """The packages under test, and the nodes' files in the form that Lab.up() takes."""
    packages: debs.Packages
    files: dict[str, tuple[str, int]]


def of_packages(folder: str, scratch: Path) -> Software:
    """Uses copies of the packages in `folder`, so that a new build does not change a running soak."""
    found = debs.found_in(folder)
    if not {"duet", "duet-virtd"} <= set(found):
        raise LabError(f"{folder} lacks the packages duet and duet-virtd; tools/package makes them")
    copies = {name: shutil.copy(path, scratch) for name, path in found.items()}
    digest = hashlib.sha256(b"".join(Path(path).read_bytes() for path in copies.values())).hexdigest()
    return Software(debs.Packages(copies, digest), example.files())


def of_build(folder: str, scratch: Path) -> Software:
    """Packages the build in `folder`."""
    if not Path(folder, "CMakeCache.txt").exists():
        raise LabError(f"{folder} is no build directory; run tools/package, or name another with --build")
    return of_packages(os.path.dirname(debs.make(folder).files["duet"]), scratch)


def of_release(release: released.Release, scratch: Path) -> Software:
    """Uses a release's packages and its own cluster.sh scripts, because the current scripts may need newer features."""
    packages, files = released.packages(release), example.files()
    for target in (f"{example.IN_NODE}/cluster.sh", f"{example.DATABASE_IN_NODE}/cluster.sh"):
        source, mode = files[target]
        old = scratch / Path(target).parent.name
        shown = procs.run(["git", "-C", ROOT, "show", f"{release.commit}:{os.path.relpath(source, ROOT)}"])
        old.write_text(shown.stdout, encoding="utf-8")
        files[target] = (str(old), mode)
    return Software(packages, files)
