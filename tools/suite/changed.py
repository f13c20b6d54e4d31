# SPDX-License-Identifier: Apache-2.0
"""Which tests belong to the files that were edited: those of the folder under tests/unit that mirrors theirs."""

import re
import subprocess
from pathlib import Path, PurePosixPath
from typing import Iterable, NamedTuple

_PROGRAM = re.compile(r"^duet_test\((\w+) LABEL (?:unit|sim)\b", re.MULTILINE)
_MIRRORS = {"proto": "tests/unit/core/codec", "tests/golden/cli": "tests/unit/cli",
            "tests/golden/policy": "tests/unit/core/policy", "status": "tests/unit/cli"}
_SIMULATED = ("core/", "tests/sim/", "tests/checker/")


class Selection(NamedTuple):
    """Test programs to build and run, whether the simulator runs, and the files that none of these covers."""
    programs: list[str]
    simulator: bool
    uncovered: list[str]


def edited(root: Path) -> list[str]:
    """The files that differ from HEAD, new ones included; in a clean checkout, those of the last commit."""
    def git(*words: str) -> list[str]:
        done = subprocess.run(["git", "-C", str(root), *words, "-z"], capture_output=True, text=True, check=True)
        return [name for name in done.stdout.split("\0") if name]

    names = git("diff", "--name-only", "HEAD") + git("ls-files", "--others", "--exclude-standard")
    return sorted(names or git("show", "--name-only", "--format="))


def _programs(root: Path, path: str) -> list[str]:
    for folder in map(str, PurePosixPath(path).parents[:-1]):
        mirror = _MIRRORS.get(folder, folder if folder.startswith("tests/") else f"tests/unit/{folder}")
        listing = root / mirror / "CMakeLists.txt"
        if listing.exists() and (found := _PROGRAM.findall(listing.read_text(encoding="utf-8"))):
            return found
    return []


def select(root: Path, paths: Iterable[str]) -> Selection:
    """Selects the tests for `paths`, which are relative to the top of the tree."""
    programs = {path: _programs(root, path) for path in paths}
    return Selection(sorted({name for names in programs.values() for name in names}),
                     any(path.startswith(_SIMULATED) for path in programs),
                     [path for path, names in programs.items() if not names])
