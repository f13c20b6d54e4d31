# SPDX-License-Identifier: Apache-2.0
"""Every page, section, decision and id that the tree cites can be looked up in docs/.

A page is a Markdown file of that name, and of that path if the citation begins with docs/. A section is a numbered
heading of that page. An id is defined by a table row in docs/ that begins with it,
or by a heading that ends with it in parentheses. Mutants are defined by their list, which the docs link to.
"""
import dataclasses
import pathlib
import re
from collections.abc import Iterator

from .tree import Tree

MUTANTS = "tests/sim/mutants.txt"

_SUFFIXES = (".cpp", ".hpp", ".proto", ".py", ".sh", ".cmake", ".md", ".scd", ".txt", ".story", ".case", ".service",
             ".socket")
# The rules' own examples contain broken citations on purpose.
_EXEMPT = "tests/arch/rules/"

# The lookbehind keeps compiler options (-O2) and parts of longer words, paths and base64 out.
_ID = re.compile(r"""(?<![\w/+=\\.])(?!(?<=-)O)(
    SEC-[A-Z]+(?:[- ]\d+[a-z]?)?
  | S[1-9]\d?(?:[a-z]|\([a-z]+\))?
  | (?:[LROABVX]|FZ|PM)[1-9]\d? | E\d\d? | [FMW]\d\d | P0
)(?![\w+=])""", re.VERBOSE)
# Between a name and its section, a comment may continue on the next line.
_GAP = r"(?: |\n[ \t]*(?://+|#) )"
_NUMBER = r"\d+(?:\.\d+)?"
_PAGE = re.compile(rf"(?<![\w.*-])((?:docs/[\w/]*)?[A-Za-z0-9][\w-]*\.md)\b`?"
                   rf"(?:(?:{_GAP}sections?)?{_GAP}({_NUMBER}(?:(?:,| -){_GAP}{_NUMBER})*)\b)?")
_DECISION = re.compile(r"\bADR (\d+)\b")


@dataclasses.dataclass
class _Index:
    """What the docs define."""

    ids: set[str] = dataclasses.field(default_factory=set)
    sections: dict[str, set[str]] = dataclasses.field(default_factory=dict)  # by the cited name of a page
    decisions: set[int] = dataclasses.field(default_factory=set)


def _read(path: pathlib.Path) -> str:
    return path.read_text(encoding="utf-8", errors="replace") if path.is_file() else ""


def _key(name: str) -> str:
    """S4(a) and S4a are one id, and so are SEC-UNIT-1 and SEC-UNIT 1."""
    return re.sub(r"[()]", "", name).replace(" ", "-")


def _numbered_headings(page: pathlib.Path) -> set[str]:
    return set(re.findall(rf"^#+ ({_NUMBER})\.? ", _read(page), re.MULTILINE))


def _defined_ids(text: str) -> Iterator[str]:
    candidates = re.findall(r"^\| ([^|:]+?)(?::[^|]*)? \|", text, re.MULTILINE)
    candidates += re.findall(r"^#+ .*\((\S+)\)$", text, re.MULTILINE)
    return (_key(name) for name in candidates if _ID.fullmatch(name))


def _index(source: pathlib.Path, files: list[str]) -> _Index:
    index = _Index()
    for path in files:
        if not path.endswith(".md"):
            continue
        page = source / path
        for name in (page.name, path):
            index.sections.setdefault(name, set()).update(_numbered_headings(page))
        if path.startswith("docs/"):
            index.ids.update(_defined_ids(_read(page)))
        if decision := re.match(r"docs/internals/adr/(\d+)-", path):
            index.decisions.add(int(decision.group(1)))
    index.ids.update(re.findall(r"^(P?M\d+) ", _read(source / MUTANTS), re.MULTILINE))
    return index


def _unresolved(text: str, index: _Index) -> Iterator[tuple[int, str]]:
    """Offset and description of each citation in the text that the index lacks."""
    for match in _ID.finditer(text):
        if _key(match.group(1)) not in index.ids:
            yield match.start(), f"{match.group(1)} is not defined in docs/"
    for match in _PAGE.finditer(text):
        name = match.group(1)
        if name not in index.sections:
            yield match.start(), f"{name} is no page"
            continue
        for section in re.findall(_NUMBER, match.group(2) or ""):
            if section not in index.sections[name]:
                yield match.start(), f"{name} has no section {section}"
    for match in _DECISION.finditer(text):
        if int(match.group(1)) not in index.decisions:
            yield match.start(), f"ADR {match.group(1)} is not in docs/internals/adr"


def _citing_files(source: pathlib.Path, files: list[str]) -> list[str]:
    def is_script(path: str) -> bool:
        return path.startswith("tools/") and not pathlib.PurePath(path).suffix

    found = [path for path in files if (path.endswith(_SUFFIXES) or is_script(path)) and not path.startswith(_EXEMPT)]
    # The tree leaves out every corpus, but the simulator's plans have comments.
    return found + sorted(path.relative_to(source).as_posix() for path in source.glob("tests/sim/corpus/*.plan"))


_DOCS = {
    "docs/rules.md": "## 3. Safety (SEC-IPC)\n### 3.1 More\n| S1 | x |\n| S4(a) | x |\n| SEC-IPC 5 | x |\n"
                     "| P0: a peer | x |\n| E01 | x |\n",
    "docs/internals/adr/0007-frames.md": "# Frames\n",
    MUTANTS: "M01 2000 a start before the fencing\n",
}


class Citations:
    BAD = [
        ({**_DOCS, "core/a/x.cpp": "int a;\n// As S2 demands.\n"}, "core/a/x.cpp:2: S2 is not defined"),
        ({**_DOCS, "core/a/x.cpp": "// S4(b)\n"}, "S4(b) is not defined"),
        ({**_DOCS, "core/a/x.cpp": "// S1-S9\n"}, "S9 is not defined"),
        ({**_DOCS, "core/a/x.cpp": "// SEC-IPC 6\n"}, "SEC-IPC 6 is not defined"),
        ({**_DOCS, "cli/x.cpp": 'auto id = "E1";\n'}, "E1 is not defined"),
        ({**_DOCS, "tests/x_test.cpp": 'TEST_CASE("a", "[V35]") {}\n'}, "V35 is not defined"),
        ({**_DOCS, "tests/sim/corpus/a.plan": "# Mutant M02.\n"}, "a.plan:1: M02 is not defined"),
        ({**_DOCS, "tools/run": "# F14\n"}, "tools/run:1: F14 is not defined"),
        ({**_DOCS, "docs/a.md": "| Name | L5 |\n"}, "docs/a.md:1: L5 is not defined"),
        ({**_DOCS, "README.md": "| L5 | only docs/ defines |\n"}, "L5 is not defined"),
        ({**_DOCS, "core/a/x.cpp": "// See design.md.\n"}, "design.md is no page"),
        ({**_DOCS, "core/a/x.cpp": "// docs/old/rules.md\n"}, "docs/old/rules.md is no page"),
        ({**_DOCS, "core/a/x.cpp": "// rules.md 3, 4\n"}, "rules.md has no section 4"),
        ({**_DOCS, "core/a/x.cpp": "// (rules.md section\n// 3.2)\n"}, "rules.md has no section 3.2"),
        ({**_DOCS, "core/a/x.cpp": "// ADR 8\n"}, "ADR 8 is not in docs/internals/adr"),
    ]
    GOOD = [
        {**_DOCS, "core/a/x.cpp": "// S1, S4a, S4(a), E01, M01, P0, SEC-IPC, SEC-IPC 5, ADR 7, ADR 0007.\n"
                                  "// docs/rules.md section 3, rules.md 3 - 3.1, and rules.md.\n"},
        {**_DOCS, "tools/x.py": "import a  # noqa: E402\nrun('cc -O2 X509 R199 SHA256 a/S2 *.md')\n"},
    ]

    @staticmethod
    def find(tree: Tree) -> list[str]:
        index = _index(tree.source, tree.files)
        found = []
        for path in _citing_files(tree.source, tree.files):
            text = _read(tree.source / path)
            for offset, problem in sorted(_unresolved(text, index)):
                line = text.count("\n", 0, offset) + 1
                found.append(f"{path}:{line}: {problem}")
        return found
