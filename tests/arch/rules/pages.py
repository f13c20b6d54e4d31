# SPDX-License-Identifier: Apache-2.0
"""The pages for users stay short enough to be read.

These are the README, the changelog and the pages that cmake/InstallManual.cmake installs. The manual pages and
docs/internals do not count. Words are counted as by `wc -w`.
"""
import re

from .tree import Tree

MAX_WORDS = 50_000

_PAGE = re.compile(r"(README|CHANGELOG|docs/(?!internals/).+|examples/[^/]+/README)\.md")
_HALF = "word\n" * (MAX_WORDS // 2)


class Pages:
    BAD = [({"docs/guides/a.md": _HALF, path: _HALF + "more\n"}, "have 50001 words")
           for path in ("README.md", "CHANGELOG.md", "docs/README.md", "docs/reference/b.md", "examples/a/README.md")]
    GOOD = [
        {"docs/guides/a.md": _HALF, "docs/start/b.md": _HALF, "docs/internals/adr/c.md": _HALF,
         "docs/man/d.8.scd": _HALF, "CONTRIBUTING.md": _HALF},
    ]

    @staticmethod
    def find(tree: Tree) -> list[str]:
        words = sum(len(tree.text(path).split()) for path in tree.files if _PAGE.fullmatch(path))
        if words <= MAX_WORDS:
            return []
        return [f"the pages for users have {words} words, more than {MAX_WORDS}; move rare cases to docs/internals"]
