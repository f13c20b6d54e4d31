# SPDX-License-Identifier: Apache-2.0
"""Finds out what a machine lacks for the build and for real nodes, before anything is compiled.

Each check tries the operation itself: capabilities, seccomp filters and security modules all have a say, and the names
of packages differ between distributions."""

from __future__ import annotations  # an old Python must get as far as the check of its version

import os
import re
import shlex
import shutil
import sys
import tempfile
import textwrap
from pathlib import Path
from typing import Callable, Mapping, NamedTuple, Sequence

from . import distribution, overlay, packages, procs, rootfs
from .build import ROOT
from .settings import CACHE, DATA, LabError, as_root

BUILD_PACKAGES = ("build", "presets")  # sections of tools/packages.txt
# The space that is needed, in MB: about twice the measured sizes, for downloads and temporary files.
PROGRAMS_MB, TESTS_MB = 1200, 3000
_NODE_ROOT_MB, _LAB_MB = 600, 200
# Those of CMake and GCC are the build's own demands. The others are the oldest with which tools/test builds.
_OLDEST = {"cmake": (4, 4), "g++": (16, 1), "ninja": (1, 10), "protoc": (3, 14)}
_TOOLCHAIN = ("cmake", "g++")  # the supported distributions have no packages of these versions
_GET_TOOLCHAIN = "put GCC 16 and CMake 4.4 first on the PATH; tools/toolchain installs both"
_FILES_THAT_FIND = ("cmake/DuetDependencies.cmake", "tests/bench/CMakeLists.txt", "docs/man/CMakeLists.txt")
_MOUNTS = Path("/proc/self/mounts")
_PRIVILEGED = "use a virtual machine, or a container that was started with --privileged"
_SUPPORTED = "Debian 12, Debian 13 or Ubuntu 24.04"


class Lack(NamedTuple):
    """Something that is missing, and what the user can do about it."""
    what: str
    remedy: str


def describe(lacks: Sequence[Lack]) -> str:
    """Lists the lacks in short lines, with each remedy below those that it mends."""
    lines = []
    for remedy in dict.fromkeys(lack.remedy for lack in lacks):
        lines += [textwrap.fill(" ".join(lack.what.split()), 100, initial_indent="  - ", subsequent_indent="    ",
                                max_lines=6, break_on_hyphens=False) for lack in lacks if lack.remedy == remedy]
        # A command stays one command when it is copied.
        joint = " \\\n      " if remedy.startswith(("sudo ", "apt-get ")) else "\n      "
        lines.append("    Fix: " + joint.join(textwrap.wrap(remedy, 88, break_on_hyphens=False)))
    return "\n".join(lines)


def require(headline: str, lacks: Sequence[Lack], alternative: str = "") -> None:
    """Raises LabError if anything is lacking."""
    if lacks:
        raise LabError(f"{headline}:\n{describe(lacks)}\n{alternative}".rstrip())


def prepare_build(megabytes: int, tell: Callable[[str], None]) -> None:
    """Raises LabError unless build/gate can be built and grow to that size. Root on Debian installs what is missing."""
    headline = "Duet cannot be built on this machine"
    require(headline, _build_folder(megabytes) + _old_tools())
    failed = install(BUILD_PACKAGES, tell)
    # After a failed installation the machine may still have all but the optional tools.
    if lacks := _old_tools() + (_absent_tools() or _libraries()):
        require(headline, failed + lacks)


def install(sections: Sequence[str], tell: Callable[[str], None]) -> list[Lack]:
    """Installs sections of tools/packages.txt, if this is root on a distribution that has those packages."""
    if os.geteuid() == 0 and distribution.suite():
        try:
            packages.install(*sections, tell=tell)
        except LabError as failed:
            return [Lack(str(failed), _mend_sources())]
    return []


def python() -> list[Lack]:
    """The lab and the tests of the tools need a newer Python than the build does."""
    if (found := sys.version_info[:2]) >= (3, 11):
        return []
    return [Lack(f"Python is {_dotted(found)}, but 3.11 or later is needed", f"use {_SUPPORTED}")]


def for_nodes(recipe: str) -> list[Lack]:
    """What keeps nodes from running, as far as that shows before anything is installed."""
    lacks = python()
    try:
        distribution.of_machine()
    except LabError as other:
        lacks.append(Lack(f"the lab {other}", f"use {_SUPPORTED}"))
    if lacks:
        return lacks
    if os.geteuid() != 0:
        return [Lack("the nodes need root", "run the command as root, for example with sudo")]
    root = 0 if os.path.isdir(rootfs.root_path(recipe)) else _NODE_ROOT_MB
    return (namespaces() or _mounts() + _network()) + _cgroups() + _space({CACHE: root, DATA: _LAB_MB})


def for_nodes_after_installation(recipe: str) -> list[Lack]:
    """The checks that need the programs of the section `lab`."""
    return _network() or _node_packages(recipe)


def for_linters() -> list[Lack]:
    """The verdicts of the formatter and the linters differ between their versions. Those of Debian 12 count."""
    if distribution.suite() != distribution.DEBIAN_12:
        return [Lack("the formatter and the linters must be those of Debian 12", "run them on Debian 12")]
    absent = packages.missing(packages.load("lint"))
    return [Lack(f"not installed: {', '.join(absent)}", _how_to_install(["lint"]))] if absent else []


def namespaces() -> list[Lack]:
    """Tries to make each kind of namespace that a node has."""
    return _attempt(["unshare", "--mount", "--net", "--pid", "--uts", "--ipc", "--cgroup", "--fork", "--mount-proc",
                     "true"], "namespaces cannot be made", _PRIVILEGED)


def _attempt(argv: Sequence[str], what: str, remedy: str) -> list[Lack]:
    try:
        done = procs.run(argv, check=False, env=dict(os.environ, LC_ALL="C"))
    except LabError as failed:
        return [Lack(f"{what} ({failed})", remedy)]
    cause = done.stderr.partition("\n")[0].rpartition(": ")[2].rstrip(".")
    return [Lack(f"{what} ({cause})", remedy)] if done.returncode else []


def _network() -> list[Lack]:
    if not shutil.which("ip"):
        return []
    return _attempt(["unshare", "--net", "sh", "-ec", "ip link add type bridge; ip link add type veth"],
                    "a bridge and a veth pair cannot be made",
                    "load the kernel modules bridge and veth; a container also needs --privileged")


def _mounts() -> list[Lack]:
    lacks = []
    for place in (CACHE, DATA):
        what = f"an overlay with device files cannot be made in {place}"
        remedy = f"put {CACHE} and {DATA} on ext4 or XFS; in a container, make them volumes"
        # The folder itself comes and goes with other labs, unless it is on a file system of its own.
        parent = place if os.path.ismount(place) or os.path.islink(place) else os.path.dirname(place)
        try:
            with tempfile.TemporaryDirectory(prefix="duet-probe-", dir=parent) as base:
                os.mkdir(f"{base}/lower")
                script = f"{overlay.prepare([f'{base}/lower'], base)}; mknod {shlex.quote(base)}/root/null c 1 3"
                lacks += _attempt(["unshare", "--mount", "sh", "-ec", script], what, remedy)
        except OSError as failed:
            lacks.append(Lack(f"{what} ({failed.strerror})", remedy))
    return lacks


def _cgroups() -> list[Lack]:
    entries = [line.split() for line in _MOUNTS.read_text(encoding="utf-8").splitlines()]
    roots = [entry[1] for entry in entries if entry[2] in ("cgroup", "cgroup2")]
    for root in roots:
        try:
            os.rmdir(tempfile.mkdtemp(prefix="duet-probe-", dir=root))
        except OSError as failed:
            return [Lack(f"cgroups cannot be made in {root} ({failed.strerror})", _PRIVILEGED)]
    return [] if roots else [Lack("no cgroup file system is mounted", _PRIVILEGED)]


def _nearest_existing(path: str) -> Path:
    return next(place for place in (Path(path), *Path(path).parents) if os.path.exists(place))


def _space(megabytes: Mapping[str, int]) -> list[Lack]:
    """Adds up the needs of the folders that share a file system."""
    by_device: dict[int, list[str]] = {}
    for path in megabytes:
        by_device.setdefault(_nearest_existing(path).stat().st_dev, []).append(path)
    lacks = []
    for paths in by_device.values():
        needed = sum(megabytes[path] for path in paths)
        free = shutil.disk_usage(_nearest_existing(paths[0])).free // 10**6
        if free < needed:
            lacks.append(Lack(f"{free} MB are free for {' and '.join(paths)}, but {needed} MB are needed",
                              "make room on that file system"))
    return lacks


def _build_folder(megabytes: int) -> list[Lack]:
    folder = os.path.join(ROOT, "build", "gate")
    if not os.access(place := _nearest_existing(folder), os.W_OK):
        take_over = f"sudo chown -R {os.geteuid()} {shlex.quote(os.path.relpath(os.path.dirname(folder)))}"
        return [Lack(f"this user cannot write to {place}",
                     take_over if os.access(ROOT, os.W_OK) else "use a checkout of your own")]
    used = procs.run(["du", "-s", "--block-size=1MB", folder], check=False).stdout.split()
    return _space({folder: megabytes - int(used[0] if used else 0)})


def _mend_sources() -> str:
    universe = "; Ubuntu needs the component universe" if distribution.suite() == distribution.UBUNTU_24_04 else ""
    return f"check the network and the package sources in /etc/apt{universe}"


def _node_packages(recipe: str) -> list[Lack]:
    try:
        rootfs.rehearse(recipe)
    except LabError as failed:
        return [Lack(str(failed), _mend_sources())]
    return []


def _how_to_install(sections: Sequence[str]) -> str:
    if distribution.suite() and (absent := packages.missing(packages.load(*sections))):
        return as_root(f"apt-get install --no-install-recommends {' '.join(absent)}")
    return f"install them; tools/packages.txt has Debian's names, in the sections {' and '.join(sections)}"


def _dotted(version: Sequence[int]) -> str:
    return ".".join(map(str, version))


def _absent_tools() -> list[Lack]:
    absent = [tool for tool in (*_OLDEST, "pkg-config") if not shutil.which(tool)]
    return [Lack(f"not installed: {', '.join(absent)}", _how_to_install(BUILD_PACKAGES))] if absent else []


def _old_tools() -> list[Lack]:
    lacks = [Lack(f"{tool} is not installed", _GET_TOOLCHAIN) for tool in _TOOLCHAIN if not shutil.which(tool)]
    for tool in filter(shutil.which, _OLDEST):
        match = re.search(r"(\d+)\.(\d+)", procs.run([tool, "--version"], check=False).stdout)
        if match and (found := (int(match[1]), int(match[2]))) < _OLDEST[tool]:
            lacks.append(Lack(f"{tool} is {_dotted(found)}, but {_dotted(_OLDEST[tool])} or later is needed",
                              _GET_TOOLCHAIN if tool in _TOOLCHAIN else f"install a newer one, or use {_SUPPORTED}"))
    return lacks


def _searches() -> list[str]:
    """The build's own searches as lines of CMake, changed so that they go on after the first one that fails."""
    text = "".join(Path(ROOT, name).read_text(encoding="utf-8") for name in _FILES_THAT_FIND)
    lines = []
    for command, name, rest in re.findall(r"^ *(find_\w+|pkg_check_modules)\((\S+)(.* REQUIRED.*)\)$", text, re.M):
        found = f"{name}_FOUND" if command in ("find_package", "pkg_check_modules") else name
        shown = " ".join(word for word in rest.split() if word[0].islower()) or name
        lines += [f"{command}({name}{rest.replace(' REQUIRED', '')})",
                  f"if(NOT {found})", f'message(STATUS "lacking: {shown}")', "endif()"]
    return lines


def _libraries() -> list[Lack]:
    if Path(ROOT, "build/gate/build.ninja").exists():  # CMake has found them all
        return []
    with tempfile.TemporaryDirectory() as folder:
        project = [f"cmake_minimum_required(VERSION {_dotted(_OLDEST['cmake'])})", "project(probe CXX)", *_searches()]
        Path(folder, "CMakeLists.txt").write_text("\n".join(project) + "\n", encoding="utf-8")
        done = procs.run(["cmake", "-G", "Ninja", "-S", folder, "-B", f"{folder}/build"], timeout=300, check=False)
    if absent := re.findall(r"^-- lacking: (.*)$", done.stdout, re.MULTILINE):
        return [Lack(f"CMake does not find: {', '.join(absent)}", _how_to_install(BUILD_PACKAGES))]
    return [Lack(" ".join(done.stderr.split()), _how_to_install(BUILD_PACKAGES))] if done.returncode else []
