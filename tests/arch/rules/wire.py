# SPDX-License-Identifier: Apache-2.0
"""What a release has sent between the nodes never changes, and nothing is added under its minor version.

A field that the last release does not read can go, if its number becomes `reserved`.
"""
import re

FROZEN = "proto/frozen.txt"
MINOR = "core/model/features.hpp"
STREAM = "proto/replica.proto"


def _fields(tree, path):
    """A line for each field and enumeration value of a schema and its imports: SCOPE NUMBER DECLARATION.
    A number that is no longer used has the declaration "reserved"."""
    text = re.sub(r"//[^\n]*", "", tree.text(path))
    found, scopes = set(), []
    for words, end in re.findall(r"([^;{}]*)([;{}])", text):
        if end == "{":
            scopes.append(words.split()[-1])
        elif end == "}":
            scopes.pop()
        elif words.split()[:1] == ["reserved"]:
            found.update(f"{'.'.join(scopes)} {number} reserved" for number in re.findall(r"\d+", words))
        elif scopes and "=" in words:
            declaration, _, number = words.partition("=")
            found.add(" ".join([".".join(scopes), *number.split(), *declaration.split()]))
    return found.union(*(_fields(tree, name) for name in re.findall(r'import "([^"]+)"', text)))


def _example(minor, body):
    return {MINOR: f"stream_minor = {minor};\n", FROZEN: "minor 2\nM 1 bool a\n",
            STREAM: 'import "proto/m.proto";\n', "proto/m.proto": f"message M {{ {body} }}\n"}


class Wire:
    BAD = [
        (_example(2, "bool a = 1; bool b = 2;"), "\nM 2 bool b"),
        (_example(3, "bool a = 2;"), "changed or removed: M 1 bool a"),
        (_example(3, "uint32 a = 1;"), "changed or removed: M 1 bool a"),
        (_example(2, "reserved 2;"), "changed or removed: M 1 bool a"),
        (_example(1, "bool a = 1;"), "below a released one"),
    ]
    GOOD = [_example(2, "bool a = 1;  // a comment; more\n"), _example(3, "bool a = 1; bool b = 2;"),
            _example(2, "reserved 1;")]

    @staticmethod
    def find(tree):
        minor = int(re.search(r"stream_minor = (\d+);", tree.text(MINOR)).group(1))
        lines = {line for line in tree.text(FROZEN).splitlines() if line and not line.startswith("#")}
        minors = {line for line in lines if line.startswith("minor ")}
        newest = max(int(line.split()[1]) for line in minors)
        frozen, present = lines - minors, _fields(tree, STREAM)
        reserved = {line for line in present if line.endswith(" reserved")}
        frozen = {line for line in frozen if " ".join([*line.split()[:2], "reserved"]) not in reserved}
        present -= reserved
        found = [f"{FROZEN}: a released field was changed or removed: {line}" for line in sorted(frozen - present)]
        if minor < newest:
            found.append(f"{MINOR}: minor {minor} is below a released one")
        if minor == newest and present - frozen:
            found.append(f"minor {minor} is frozen; raise stream_minor in {MINOR} for these fields:\n"
                         + "\n".join(sorted(present - frozen)))
        return found
