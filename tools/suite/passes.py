# SPDX-License-Identifier: Apache-2.0
"""Records the tests that have passed, so that a run can resume after an interruption or a repair.

A pass holds for one digest. That covers the files and programs that its tests read (inputs.py), and the machine's
installed packages."""

import hashlib
import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Callable, Optional, Sequence

from . import inputs
from .command import say
from .parts import Count


def _state(path: Path) -> str:
    return f"{path.stat().st_mode:o} {hashlib.sha256(path.read_bytes()).hexdigest()}"


def _checkout(root: Path) -> Optional[dict[str, str]]:
    """{name: mode and digest} of the files that git does not ignore; None outside a git checkout."""
    if not shutil.which("git"):
        return None
    listed = subprocess.run(["git", "-C", root, "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
                            capture_output=True, check=False)
    if listed.returncode != 0:
        return None
    paths = {name: root / name for name in os.fsdecode(listed.stdout).split("\0")}
    return {name: _state(path) for name, path in paths.items() if path.is_file()}


def _surroundings() -> list[str]:
    """The installed packages and DUET_* variables, which select a fence agent, a fence host or stricter limits."""
    queries = [query for query in (["dpkg-query", "--show"], ["rpm", "--query", "--all"]) if shutil.which(query[0])]
    installed = subprocess.run(queries[0], capture_output=True, text=True, check=False).stdout if queries else ""
    return [installed, *sorted(f"{name}={value}" for name, value in os.environ.items() if name.startswith("DUET_"))]


class Passes:
    """The record of passed tests. With `recalls` false, every test runs and passes are only recorded."""

    def __init__(self, root: Path, recalls: bool) -> None:
        self._root, self._recalls = root, recalls
        self._files, self._surroundings = _checkout(root), _surroundings()
        self.recalled: list[str] = []

    def run(self, name: str, tests: Callable[[], Count], reads: Sequence[str], leaves: str = "") -> Count:
        """The count of an earlier pass of that name, or else that of tests(). A build `leaves` a path for later
        parts, and is repeated if that is gone."""
        path = self._root / "build/passes" / (re.sub(r"\W+", "-", name) + ".json")
        if self._files is None:
            return tests()
        digest = self._digest(self._files, reads)
        if self._recalls and (self._root / leaves).exists() and (passed := self._read(path, digest)):
            say(f"  {name}: passed in an earlier run")
            self.recalled.append(name)
            return Count(passed)
        path.unlink(missing_ok=True)
        count = tests()
        complete = count.passed and not count.failed and not count.skipped
        # Record no pass if files were edited during the run, because it is unknown which version was tested.
        if complete and self._digest(_checkout(self._root) or {}, reads) == digest:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(json.dumps({digest: count.passed}), encoding="ascii")
        return count

    @staticmethod
    def _read(path: Path, digest: str) -> int:
        try:
            return int(json.loads(path.read_text(encoding="ascii")).get(digest, 0))
        except (OSError, ValueError):
            return 0

    def _digest(self, files: dict[str, str], reads: Sequence[str]) -> str:
        counted = {name: files[name] for name in inputs.files(self._root, files, reads)}
        counted |= {str(path.relative_to(self._root)): _state(path) for path in inputs.programs(self._root, reads)}
        return hashlib.sha256(json.dumps([counted, self._surroundings], sort_keys=True).encode()).hexdigest()
