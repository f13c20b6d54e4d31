# SPDX-License-Identifier: Apache-2.0
"""Duet's RPM packages, made from a build directory. This module and those that it imports run on Python 3.9, which
is that of RHEL 9."""

from __future__ import annotations

import fcntl
import os
import re
import shutil
import tarfile
from collections.abc import Callable
from pathlib import Path

from . import procs
from .build import ROOT, package_folder
from .settings import LabError, as_root

SPEC = Path(ROOT, "rpm/duet.spec")


def is_native() -> bool:
    """Whether RPM manages this machine. If not, the packages link another distribution's libraries."""
    return not Path("/etc/debian_version").exists()


def _version() -> str:
    return Path(ROOT, "debian/changelog").read_text(encoding="utf-8").split()[1].strip("()")


def _rpmbuild(top: Path, *words: str) -> list[str]:
    for_tests = ["--nodeps", f"--define=_dbpath {top}/database", "--define=_binary_payload w1.gzdio"]
    return ["rpmbuild", "--define", f"_topdir {top}", *([] if is_native() else for_tests), *words]


def check_dependencies() -> None:
    """Raises LabError with the command that installs what the build lacks."""
    if not shutil.which("rpmbuild"):
        raise LabError("rpmbuild is missing: " + as_root("dnf install rpm-build" if is_native() else "apt install rpm"))
    if not is_native():
        return
    needed = procs.run(["rpmspec", "--query", "--buildrequires", str(SPEC)]).stdout.splitlines()
    missing = [line for line in needed
               if procs.run(["rpm", "--query", "--whatprovides", line.split()[0]], check=False).returncode != 0]
    if missing:
        raise LabError(f"the build needs {', '.join(missing)}. Enable the repositories that "
                       "docs/reference/packages.md names, then: "
                       + as_root(f"dnf builddep {os.path.relpath(SPEC)}"))


def compile_plain(tell: Callable[[str], None]) -> str:
    """Builds build/rpm with CMake's defaults, because the presets need Ninja. Returns that directory."""
    folder = Path(ROOT, "build/rpm")
    folder.mkdir(parents=True, exist_ok=True)
    with open(folder / "build.log", "w", encoding="utf-8") as log:
        for step in (["cmake", "-B", str(folder)],
                     ["cmake", "--build", str(folder), "--parallel", str(os.cpu_count() or 2)]):
            status, tail = procs.follow(step, log, 5400, tell, r"^\[ *\d+%\]", cwd=ROOT)
            if status != 0:
                raise LabError(f"{' '.join(step)} failed; all of it in {log.name}:\n{tail}")
    return str(folder)


def make(build_dir: str, version: str | None = None) -> dict[str, str]:
    """Packages the build in `build_dir` and returns {name: path}. `version` overrides that of debian/changelog."""
    build = Path(build_dir).resolve()
    folder = Path(package_folder(str(build), "rpms" + (f"-{version}" if version else "")))
    version = version or _version()
    top = folder / "work"
    folder.mkdir(parents=True, exist_ok=True)
    with open(folder / "lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        shutil.rmtree(top, ignore_errors=True)
        (top / "SOURCES").mkdir(parents=True)
        with tarfile.open(top / f"SOURCES/duet-{version}.tar.gz", "w:gz") as archive:
            for name in ("LICENSE", "debian", "rpm"):  # all that the spec reads beside a finished build
                archive.add(Path(ROOT, name), f"duet-{version}/{name}")
        spec = top / "duet.spec"
        text = re.sub(r"(?m)^Version:.*", f"Version: {version}", SPEC.read_text(encoding="utf-8"))
        spec.write_text(text, encoding="utf-8")
        procs.run(_rpmbuild(top, "--define", f"duet_build {build}", "-bb", str(spec)), timeout=900)
        made = {path.name.rsplit("-", 2)[0]: str(path.replace(folder / path.name))
                for path in sorted(top.glob("RPMS/*/*.rpm"))}
        shutil.rmtree(top)
    return made
