# SPDX-License-Identifier: Apache-2.0
"""Finds the files that a part of the suite reads, so that passes.py knows when its pass is void.

A part declares patterns of paths, in which `*` also matches slashes. A pattern that begins with `!` excludes files
again, and the last match counts. A pattern below build/ stands for the programs there. What the Python files among
these inputs import, or name in their strings, is an input too."""

import ast
import os
import re
from fnmatch import fnmatchcase
from functools import lru_cache
from pathlib import Path
from typing import Collection, Iterator, Sequence

PAGES = ("*.md", "docs/man/*.scd", "docs/images/*")
# A new file belongs to the product, unless it is listed here.
PRODUCT = ("*", "!tests/*", "!tools/*", "!.*", "!setup.cfg", *(f"!{pages}" for pages in PAGES))
# It chooses the options of each part and counts its tests. What it imports, such as lint.py, serves other parts.
_SUITE = tuple(f"tools/suite/{name}.py" for name in ("command", "inputs", "modes", "parts", "real_nodes"))
_IMPORTED_FROM = ("tools", "tests/e2e", "tests/docs")
_ANY_PAGE = {".md", "*.md"}  # the end of a name that is computed or searched for


def files(root: Path, checkout: Collection[str], patterns: Sequence[str]) -> set[str]:
    """The inputs among the files of the checkout."""
    found: set[str] = set()
    for pattern in patterns:
        matching = {name for name in checkout if fnmatchcase(name, pattern.removeprefix("!"))}
        found = found - matching if pattern.startswith("!") else found | matching
    waiting = list(found)
    while waiting:
        new = _used_by(root, waiting.pop(), checkout) - found
        found |= new
        waiting += new
    return found.union(name for name in _SUITE if name in checkout)


def programs(root: Path, patterns: Sequence[str]) -> list[Path]:
    """The inputs that a build has made. Each of their patterns is the path of a program or of a folder."""
    tops = [root / pattern for pattern in patterns if pattern.startswith("build/")]
    return [path for top in tops for path in (top, *top.rglob("*")) if path.is_file() and os.access(path, os.X_OK)]


def _used_by(root: Path, name: str, checkout: Collection[str]) -> set[str]:
    path = root / name
    if not name.startswith(("tests/", "tools/")) or path.suffix not in (".py", "") or not path.is_file():
        return set()
    modules, words = _mentions(name, path.read_bytes())
    if not modules and not words:
        return set()
    folder = os.path.dirname(name) + "/"
    named = {other for other in checkout if words.issuperset(other.removeprefix(folder).split("/"))}
    pages = {other for other in checkout if other.endswith(".md")} if words & _ANY_PAGE else set()
    return named | pages | {module for module in modules if module in checkout}


@lru_cache(maxsize=None)
def _mentions(name: str, text: bytes) -> tuple[frozenset[str], frozenset[str]]:
    """Of a Python file: the paths that its imports can have, and the pieces of its strings between slashes."""
    if not name.endswith(".py") and not re.match(rb"#!.*python", text):
        return frozenset(), frozenset()
    try:
        nodes = list(ast.walk(ast.parse(text)))
    except SyntaxError:  # its own tests will say so
        return frozenset(), frozenset()
    strings = [node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str)]
    return (frozenset(path for node in nodes for path in _imports(os.path.dirname(name), node)),
            frozenset(word for string in strings if not re.search(r"\s", string) for word in string.split("/")))


def _imports(folder: str, node: ast.AST) -> Iterator[str]:
    if not isinstance(node, (ast.Import, ast.ImportFrom)):
        return
    package = node.module.split(".") if isinstance(node, ast.ImportFrom) and node.module else []
    for alias in node.names:
        steps = [*package, *alias.name.split(".")]
        for top in (folder, *_IMPORTED_FROM):
            for length in range(1, len(steps) + 1):
                module = "/".join([top, *steps[:length]])
                yield from (f"{module}.py", f"{module}/__init__.py")
