# SPDX-License-Identifier: Apache-2.0
"""Prepares this machine for a mode of tools/test, and skips the parts that it cannot run."""

import os
import textwrap
from typing import Mapping, Sequence

from lab import prerequisites
from lab.prerequisites import Lack

from .command import say
from .modes import LINTERS, NODES, SCRIPTS, Mode, Part, Stage
from .parts import Count

STRICT = "DUET_TEST_STRICT"  # with this variable, a test that lacks a prerequisite fails
_USEFUL_WITHOUT_NAMESPACES = ("test", "lint")  # sections of tools/packages.txt, besides those of the build


def _tell(text: str) -> None:
    say("  " + text)


def _insist(mode: Mode, lacks: Mapping[str, Sequence[Lack]]) -> None:
    prerequisites.require(f"this mode needs {mode.insists_on}, which cannot run on this machine",
                          lacks.get(mode.insists_on, []), "tools/test without a mode runs what is possible here.")


def prepare(mode: Mode) -> dict[str, list[Lack]]:
    """Installs packages, and returns what is lacking for NODES, LINTERS and SCRIPTS. Raises LabError if the mode
    cannot run at all."""
    lacks = {}
    sections = [section for section in mode.packages if section not in prerequisites.BUILD_PACKAGES]
    if "lab" in sections:
        lacks[SCRIPTS] = prerequisites.python()
        lacks[NODES] = prerequisites.for_nodes("base")
        _insist(mode, lacks)
        if lacks[NODES] and prerequisites.namespaces():
            sections = [section for section in sections if section in _USEFUL_WITHOUT_NAMESPACES]
    prerequisites.prepare_build(prerequisites.TESTS_MB, _tell)
    failed = prerequisites.install(sections, _tell)
    if NODES in lacks:
        lacks[NODES] = lacks[NODES] or failed or prerequisites.for_nodes_after_installation("base")
        if not lacks[NODES]:  # everything is installed and allowed, so a test that skips itself is at fault
            os.environ[STRICT] = "1"
    if "lint" in sections:
        lacks[LINTERS] = prerequisites.for_linters()
    _insist(mode, lacks)
    for what, its_lacks in lacks.items():
        if its_lacks:
            say(f"{what} cannot run on this machine; the other tests will:\n{prerequisites.describe(its_lacks)}")
    return lacks


def with_skips(stages: Sequence[Stage], lacks: Mapping[str, Sequence[Lack]]) -> list[Stage]:
    """The same stages, in which each part that cannot run only counts its tests as skipped."""
    def adapted(part: Part) -> Part:
        if not lacks.get(part.uses):
            return part
        reason = textwrap.shorten(lacks[part.uses][0].what, 100)
        return part._replace(needs=(), reads=(), run=lambda: Count(skipped=[reason] * part.size()))

    return [stage.with_rows(lambda row: [adapted(part) for part in row]) for stage in stages]
