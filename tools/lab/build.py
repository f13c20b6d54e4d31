# SPDX-License-Identifier: Apache-2.0
"""Compiles Duet."""

import os
from pathlib import Path
from typing import Callable, Sequence

from . import procs
from .settings import LabError

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
_SECONDS = 3600  # only meant to end a hung build


def quick(targets: Sequence[str], tell: Callable[[str], None] = lambda text: None) -> str:
    """Builds targets of build/gate, which the demo and the tests share, and returns that directory."""
    return _compile("gate", targets, tell)


def hardened(tell: Callable[[str], None] = lambda text: None) -> str:
    """Builds the programs that are shipped in build/release, and returns that directory."""
    return _compile("release", ["duet_product"], tell, ["-DBUILD_TESTING=OFF"])


def is_quick(folder: str) -> bool:
    """Whether a directory holds the quick build, whose programs are neither optimised nor hardened."""
    try:
        settings = Path(folder, "CMakeCache.txt").read_text(encoding="utf-8")
    except OSError as failed:
        raise LabError(f"{folder} is not a build directory: {failed.strerror}: CMakeCache.txt") from None
    return "DUET_QUICK:BOOL=ON" in settings.splitlines()


def package_folder(folder: str, name: str) -> str:
    """Where the packages of a build directory go. Those that only a lab may install are kept out of sight."""
    return os.path.join(folder, ".lab-only", name) if is_quick(folder) else os.path.join(folder, name)


def commands(preset: str, folder: str, targets: Sequence[str], options: Sequence[str]) -> tuple[list[str], list[str]]:
    """The commands that configure and build a preset. The demo and the tests must agree, or each would compile anew."""
    # CMake keeps a compiler until the cache is discarded, also one that was refused as too old.
    cache = Path(folder, "CMakeCache.txt")
    outdated = cache.exists() and "DUET_HAS_GCC_16:INTERNAL=1" not in cache.read_text(encoding="utf-8")
    return (["cmake", "--preset", preset, "-B", folder, *(["--fresh"] if outdated else []), *options],
            ["cmake", "--build", folder, "-j", str(os.cpu_count() or 2), *(["--target", *targets] if targets else [])])


def _compile(preset: str, targets: Sequence[str], tell: Callable[[str], None], options: Sequence[str] = ()) -> str:
    """The output goes to build.log in the build directory; tell() hears every few seconds how far the build is."""
    folder = os.path.join(ROOT, "build", preset)
    os.makedirs(folder, exist_ok=True)
    log_path = os.path.join(folder, "build.log")
    with open(log_path, "w", encoding="utf-8") as log:
        for step in commands(preset, folder, targets, options):
            status, tail = procs.follow(step, log, _SECONDS, tell, r"^\[\d+/\d+\]", cwd=ROOT)
            if status != 0:
                raise LabError(f"{' '.join(step)} failed; all of it in {log_path}:\n{tail}")
    return folder
