#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The installed manual: its links, and the pages that messages and manual pages name, lead to installed files.

Usage: installed_check.py CMAKE. It needs no build.
"""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = "usr/share/doc/duet"
LINK = re.compile(r"\]\(([^):#]+)(?:#[^)]*)?\)")
NAMING = ("docs/man/*.scd", "systemd/*.service", "cli/**/*.cpp", "core/**/*.cpp", "daemon/**/*.cpp", "status/*.cpp")


def prose(page):
    """The text without the targets of its links."""
    return re.sub(r"\]\([^)]*\)| \(`[^`]*` in the sources\)| \(`man \d [^`]*`\)|!?\[", "",
                  page.read_text(encoding="utf-8"))


def findings(manual):
    pages = sorted(manual.rglob("*.md"))
    links = [(page, target) for page in pages for target in LINK.findall(page.read_text(encoding="utf-8"))]
    named = [(path, name) for pattern in NAMING for path in ROOT.glob(pattern)
             for name in re.findall(MANUAL + r"/([\w./-]*[a-z])", path.read_text(encoding="utf-8"))]
    if not links or not named:
        yield "no links or no names were found to check: this test does not work any more"
    listed = {(manual / target).resolve() for page, target in links if page == manual / "README.md"}
    for page in ROOT.glob("docs/*/*.md"):
        name = page.relative_to(ROOT / "docs")
        if name.parts[0] != "internals" and (manual / name).resolve() not in listed:
            yield f"{name} is not installed, or the index does not list it"
    if (manual / "internals").exists():
        yield "the pages for contributors are installed"
    for page, target in links:
        if not (page.parent / target).exists():
            yield f"{page.relative_to(manual)} links to {target}, which is not installed"
    for path, name in named:
        if not (manual / name).exists():
            yield f"{path.relative_to(ROOT)} names {name}, which is not installed"
    for page in pages:
        name = page.relative_to(manual)
        if prose(page) != prose(ROOT / name if name.parts[0] == "examples" else ROOT / "docs" / name):
            yield f"the installation has changed more of {name} than its links"


def main():
    with tempfile.TemporaryDirectory() as stage:
        subprocess.run([sys.argv[1], "-DCMAKE_INSTALL_PREFIX=/usr", "-P", ROOT / "cmake/InstallManual.cmake"],
                       env=dict(os.environ, DESTDIR=stage), stdout=subprocess.DEVNULL, check=True, timeout=600)
        return "\n".join(findings(Path(stage, MANUAL))) or 0


if __name__ == "__main__":
    sys.exit(main())
