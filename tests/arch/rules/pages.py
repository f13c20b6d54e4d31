# SPDX-License-Identifier: Apache-2.0
"""A page for users stays short enough to cover one task.

These are the README, the manual pages and the pages that cmake/InstallManual.cmake installs.
Words are counted as by `wc -w`.
"""
import re

from .tree import Tree

MAX_WORDS = 3000
INTERNALS = "docs/internals.md"

_PAGE = re.compile(r"(README|CHANGELOG)\.md|docs/[^/]+\.md|docs/man/[^/]+\.scd|examples/[^/]+/README\.md")
_FULL = "word\n" * MAX_WORDS
_LONG = _FULL + "more\n"


def _user_pages(tree: Tree) -> list[str]:
    index = tree.text(INTERNALS) if tree.exists(INTERNALS) else ""
    internals = {f"docs/{name}" for name in re.findall(r"\(([A-Za-z-]+\.md)", index)}
    return [path for path in tree.files if _PAGE.fullmatch(path) and path not in internals]


class Pages:
    BAD = [
        ({"README.md": _LONG}, "README.md: 3001 words"),
        ({"docs/a.md": _LONG, INTERNALS: "[B](b.md)\n"}, "docs/a.md: 3001 words"),
        ({"docs/man/a.8.scd": _LONG}, "docs/man/a.8.scd: 3001 words"),
        ({"examples/a/README.md": _LONG}, "examples/a/README.md: 3001 words"),
    ]
    GOOD = [
        {"docs/a.md": _FULL},
        {"docs/b.md": _LONG, INTERNALS: "[B](b.md)\n", "docs/protocol/c.md": _LONG},
    ]

    @staticmethod
    def find(tree: Tree) -> list[str]:
        return [f"{path}: {words} words, more than {MAX_WORDS}; split the page by task"
                for path in _user_pages(tree) if (words := len(tree.text(path).split())) > MAX_WORDS]
