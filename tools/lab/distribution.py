# SPDX-License-Identifier: Apache-2.0
"""Which distribution a machine runs, and where it gets its packages. The nodes are made from the same sources, so that
programs which were built on the machine run in them."""

from __future__ import annotations  # the commands without root run on Python 3.9, too

import re
from pathlib import Path
from typing import Mapping, NamedTuple

from .settings import LabError

DEBIAN_12, DEBIAN_13, UBUNTU_24_04 = "bookworm", "trixie", "noble"
_SUPPORTED = {"12": DEBIAN_12, "13": DEBIAN_13}


class Distribution(NamedTuple):
    """`debian` is the code name of the underlying Debian release. `suite` is the code name in the distribution's
    package sources, which differs where a derivative has an archive of its own."""
    debian: str
    suite: str


def debian_release(debian_version: str | None = None) -> str:
    """The code name for the text of /etc/debian_version: "12.11", or "trixie/sid" in Ubuntu. By default that of this
    machine, which is empty without that file."""
    if debian_version is None:
        path = Path("/etc/debian_version")
        debian_version = path.read_text(encoding="ascii") if path.exists() else ""
    word = re.split(r"[./]", debian_version.strip())[0]
    return _SUPPORTED.get(word, word)


def identify(release: Mapping[str, str], debian_version: str | None = None) -> Distribution:
    """Identifies a distribution from `release`, the fields of /etc/os-release."""
    debian = debian_release(debian_version)
    if debian not in _SUPPORTED.values():
        raise LabError(f"needs Debian 12, Debian 13 or Ubuntu 24.04; this is {release.get('PRETTY_NAME', 'unknown')}")
    return Distribution(debian, release.get("UBUNTU_CODENAME", debian))


def of_machine() -> Distribution:
    """This machine's distribution. Raises LabError if the tools do not support it."""
    path = Path("/etc/os-release")
    text = path.read_text(encoding="utf-8") if path.exists() else ""
    return identify({name: value.strip("\"'") for name, value in re.findall(r"^(\w+)=(.*)$", text, re.MULTILINE)})


def suite() -> str:
    """The code name in this machine's package sources; empty if the tools do not support its distribution."""
    try:
        return of_machine().suite
    except LabError:
        return ""


def _field(stanza: str, name: str) -> list[str]:
    match = re.search(rf"^{name}:(.*)$", stanza, re.MULTILINE | re.IGNORECASE)
    return match.group(1).split() if match else []


def _lines_of_stanza(stanza: str) -> list[str]:
    """The one-line form of an entry of a .sources file."""
    if "deb" not in _field(stanza, "Types") or _field(stanza, "Enabled") == ["no"]:
        return []
    keys = _field(stanza, "Signed-By")
    options = [f"[signed-by={','.join(keys)}]"] if keys else []
    return [" ".join(["deb", *options, uri, suite, *_field(stanza, "Components")])
            for uri in _field(stanza, "URIs") for suite in _field(stanza, "Suites")]


def package_sources(suite: str, apt: Path = Path("/etc/apt")) -> list[str]:
    """The lines of a sources.list with the distribution's own archives for `suite`, as configured below `apt`."""
    lines = []
    for path in [apt / "sources.list", *sorted(apt.glob("sources.list.d/*"))]:
        text = path.read_text(encoding="utf-8") if path.is_file() else ""
        if path.suffix == ".sources":
            lines += [line for stanza in re.split(r"\n\s*\n", text) for line in _lines_of_stanza(stanza)]
        elif path.suffix == ".list":
            lines += text.splitlines()
    own = re.compile(rf"deb\s+(\[.*?\]\s+)?\S+\s+{re.escape(suite)}(-updates|-security)?\s+(\S+\s+)*(main|universe)\b")
    return [line for line in lines if own.match(line)]


def sources_for(suite: str) -> list[str]:
    """The machine's own archives with `suite` in place of its release, because the tree names no mirror. Empty for a
    release of Debian on a machine with another archive: mmdebstrap then takes its default."""
    machine = of_machine()
    if suite != machine.suite and machine.suite != machine.debian:
        return []
    lines = package_sources(machine.suite)
    if not lines:
        raise LabError(f"found no package source for '{machine.suite}' in /etc/apt; the nodes are made from the "
                       "machine's own sources")
    return [re.sub(rf"(?<=\s){machine.suite}(?=[\s-])", suite, line) for line in lines]
