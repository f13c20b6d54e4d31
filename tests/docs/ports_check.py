#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The firewalld services, the table from which the programs give their hints, and the manual name the same ports."""

import re
import sys
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]


def of_services():
    return {(path.stem, port.get("protocol"), port.get("port"))
            for path in ROOT.glob("systemd/firewalld/*.xml") for port in ElementTree.parse(path).iter("port")}


def of_programs():
    text = (ROOT / "core/base/firewall_ports.hpp").read_text(encoding="utf-8")
    names = dict(re.findall(r'(\w+_service) = "(.*)"', text))
    return {(names[service], protocol, first if first == last else f"{first}-{last}")
            for service, protocol, first, last in re.findall(r'Row\{(\w+), \{"(\w+)", (\d+), (\d+)\}\}', text)}


def of_manual():
    text = (ROOT / "docs/reference/ports-and-files.md").read_text(encoding="utf-8")
    return {(service, protocol.lower(), ports.replace(" to ", "-")) for service, protocol, ports in
            re.findall(r"^\|[^|]*\| `(duet[\w-]*)` \| (TCP|UDP) (\d+(?: to \d+)?)", text, re.MULTILINE)}


def main():
    shipped = of_services()
    if not shipped:
        return "no service was found: this test does not work any more"
    return "\n".join(f"the services and {name} differ in {sorted(ports ^ shipped)}"
                     for name, ports in (("the programs", of_programs()), ("the manual", of_manual()))
                     if ports != shipped) or 0


if __name__ == "__main__":
    sys.exit(main())
