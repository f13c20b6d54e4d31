# SPDX-License-Identifier: Apache-2.0
"""The parts of a node: parts.hpp, the diagram in ARCHITECTURE.md and the folders agree."""
import re

PARTS = "core/node/parts.hpp"
PAGE = "docs/internals/ARCHITECTURE.md"
GROUPS = {"Base": "base", "Config": "config", "Fencing": "fencing", "Resource": "resources", "Member": "members"}


def _wired(tree):
    """{component: group} of parts.hpp."""
    return {name: GROUPS[group]
            for group, body in re.findall(r"^struct (\w+)Parts \{(.*?)^\};", tree.text(PARTS), re.M | re.S)
            for name in re.findall(r"^  (\w+) \w+\{", body, re.M)}


def _drawn(tree):
    """{component: group} of the diagram, for the groups of parts.hpp."""
    found, group = {}, ""
    for line in tree.text(PAGE).partition("## Inside a node")[2].partition("\n## ")[0].splitlines():
        if line.startswith("    "):
            group = line[4:20].strip(" |") or group
            if group in GROUPS.values():
                found.update(dict.fromkeys(re.findall(r"\b[A-Z]\w*", line), group))
    return found


def _example(drawn="A", folder="base"):
    return {PARTS: "struct BaseParts {\n  Services& services;\n  A a{services};\n};\n",
            PAGE: f"## Inside a node\n\n    base            {drawn}\n", f"core/node/{folder}/a.hpp": "class A {};\n"}


class Parts:
    BAD = [
        (_example(drawn=""), "the diagram lacks A in base"),
        (_example(drawn="A  B"), "parts.hpp lacks B in base"),
        (_example(folder="config"), "A is not declared in core/node/base"),
    ]
    GOOD = [_example()]

    @staticmethod
    def find(tree):
        wired, drawn = _wired(tree).items(), _drawn(tree).items()
        found = [f"{PAGE}: the diagram lacks {name} in {group}" for name, group in wired - drawn]
        found += [f"{PAGE}: parts.hpp lacks {name} in {group}" for name, group in drawn - wired]
        for name, group in wired:
            headers = [path for path in tree.select(".hpp") if path.startswith(f"core/node/{group}/")]
            if not any(re.search(rf"^class {name}\b.*\{{", tree.text(path), re.M) for path in headers):
                found.append(f"{PARTS}: {name} is not declared in core/node/{group}")
        return sorted(found)
