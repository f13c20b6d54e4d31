# SPDX-License-Identifier: Apache-2.0
"""The package lists of tools/packages.txt and their installation by apt-get."""

import os
import textwrap
from typing import Iterable

from . import distribution, procs
from .settings import LabError

LIST = os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(__file__))), "packages.txt")
# The packages of the host and of the nodes that Ubuntu 24.04 has under other names than Debian 12, or lacks.
_IN_UBUNTU = {
    "resource-agents": ["resource-agents-base", "resource-agents-extra"],
    "fence-agents": ["fence-agents-base", "fence-agents-extra"],
    "libmicrohttpd12": ["libmicrohttpd12t64"],
    "libprotobuf-lite32": ["libprotobuf-lite32t64"],
    "libssl3": ["libssl3t64"],
    "linux-image-amd64": ["linux-image-generic"],
    "linux-image-cloud-amd64": ["linux-image-virtual"],
    "clang-22": [],
    "lld-22": [],
    "libclang-rt-22-dev": [],
    "chromium": ["chromium-browser"],
    "chromium-driver": ["chromium-chromedriver"],
}
_ONLY_CONSEQUENCES = ("E: setup failed: E: apt-get", "E: apt-get ", "E: mmdebstrap failed")


def named_in(suite: str, names: Iterable[str]) -> list[str]:
    """Translates Debian's names of packages into those of the archive `suite`."""
    others = _IN_UBUNTU if suite == distribution.UBUNTU_24_04 else {}
    return [own for name in names for own in others.get(name, [name])]


def complaints(output: str) -> str:
    """The first errors in the output of apt or mmdebstrap, or else its end, as a few short lines."""
    lines = [line.strip() for line in output.splitlines() if line.strip()]
    errors = [line for line in lines if line.startswith(("E: ", "dpkg: error")) or "Depends: " in line]
    errors = [line for line in errors if not line.startswith(_ONLY_CONSEQUENCES)] or errors
    return "\n".join(textwrap.fill(line, 100, initial_indent="  ", subsequent_indent="     ", max_lines=2)
                     for line in errors[:3] or lines[-3:])


def load(*sections):
    """Names of the packages of these sections, in the order of the file."""
    names, current = [], None
    with open(LIST, encoding="utf-8") as lines:
        for line in lines:
            word = line.split("#", 1)[0].strip()
            if word.startswith("section "):
                current = word.split()[1]
            elif word and current in sections:
                names.append(word)
    return names


def missing(names):
    """Those of the packages that are not installed, by their names on this machine."""
    names = named_in(distribution.suite(), names)
    done = procs.run(["dpkg-query", "-W", "-f", "${Package} ${db:Status-Status}\\n", *names], check=False)
    installed = {line.split()[0] for line in done.stdout.splitlines() if line.endswith(" installed")}
    return [name for name in names if name not in installed]


def install(*sections, tell=lambda text: None):
    """Installs what is missing and returns the list of what it installed; tell() hears how far it is."""
    wanted = missing(load(*sections))
    if not wanted:
        return []
    env = dict(os.environ, DEBIAN_FRONTEND="noninteractive")
    command = ["apt-get", "install", "-y", "-q", "--no-install-recommends", *wanted]
    tell(f"{len(wanted)} are missing: {' '.join(wanted)}")
    with open(os.devnull, "w", encoding="utf-8") as nowhere:
        for step, limit in ((["apt-get", "update", "-q"], 120), (command, 900)):
            status, tail = procs.follow(step, nowhere, limit, tell, env=env)
            if status != 0:
                raise LabError(f"apt-get {step[1]} ended with {status}:\n{complaints(tail)}")
    return wanted


def check_machine():
    """Refuses what the lab was not made for, in words that say what is needed."""
    if os.geteuid() != 0:
        raise LabError("the nodes need root: run the command as root, for example with sudo")
    distribution.of_machine()
