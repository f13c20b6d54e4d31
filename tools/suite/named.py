# SPDX-License-Identifier: Apache-2.0
"""tools/test NAME: finds the cases of any kind whose name has a text, and builds only what they need."""

import json
import re
from functools import partial
from pathlib import Path
from typing import Iterator, Mapping, NamedTuple, Sequence

from lab.build import commands as build_commands
from lab.settings import LabError

from . import command, machine, modes, parts, real_nodes
from .modes import Mode, Part, Stage

ROOT = Path(command.ROOT)
_PROGRAM = re.compile(r"^duet_test\((\w+) LABEL \w+\s+SOURCES([^)]*)\)", re.MULTILINE)
_CASE = re.compile(r'\b\w*TEST_CASE(?:_METHOD)?\((?:[\w:<>]+,)?((?:\s*"(?:\\.|[^"\\])*")+)')


class Test(NamedTuple):
    """A test as ctest knows it."""
    labels: Sequence[str] = ()
    command: Sequence[str] = ()


def ctests(folder: Path) -> dict[str, Test]:
    """The tests of a configured build."""
    listed = json.loads(command.capture(["ctest", "--test-dir", str(folder), "--show-only=json-v1"], str(ROOT), 60)[1])
    return {test["name"]: Test([label for one in test["properties"] if one["name"] == "LABELS"
                                for label in one["value"]], test.get("command", ())) for test in listed["tests"]}


def _catch_cases(listing: Path, sources: str) -> Iterator[str]:
    """Read from the sources, because only a program that is built can list its cases."""
    for source in re.findall(r"\S+\.cpp", sources):
        for literals in _CASE.findall((listing.parent / source).read_text(encoding="utf-8")):
            yield re.sub(r"\\(.)", r"\1", re.sub(r'"\s*"', "", literals.strip())[1:-1])


def select(text: str, tests: Mapping[str, Test]) -> dict[str, list[str]]:
    """{test of ctest: the arguments that limit it to the cases with the text}. No arguments: all of it."""
    chosen: dict[str, list[str]] = {}
    for folder, ending, runner in (("scenario", "story", "sim.stories"), ("sim/corpus", "plan", "sim.corpus")):
        if any(text in path.name for path in (ROOT / "tests" / folder).glob(f"*.{ending}")):
            chosen[runner] = [f"--only={text}"]
    patterns = {}  # of Catch2, which ignores the case of letters
    for listing in (ROOT / "tests").rglob("CMakeLists.txt"):
        for program, sources in _PROGRAM.findall(listing.read_text(encoding="utf-8")):
            if any(text.lower() in case.lower() for case in _catch_cases(listing, sources)):
                patterns[program] = ["*" + re.sub(r'[\\,\[\]~"]', r"\\\g<0>", text) + "*"]
    if any(text in f"{path.parent.name}/{path.name}" for path in ROOT.glob("tests/golden/policy/*/*.case")):
        patterns.setdefault("policy_test", []).append("[golden]")  # all of them take a second
    chosen |= {program: [",".join(alternatives)] for program, alternatives in patterns.items()}
    for name, test in tests.items():
        scripts = [Path(word).read_text(encoding="utf-8") for word in test.command if word.endswith("_test.py")]
        if text in name:
            chosen[name] = []
        elif any(text in method for script in scripts for method in re.findall(r"^ +def (test\w+)", script, re.M)):
            chosen[name] = ["-k", text]
    return {name: chosen[name] for name in tests if name in chosen}


def stages(text: str, tests: Mapping[str, Test]) -> list[Stage]:
    """The builds, then the tests of ctest, then those on real nodes."""
    chosen, on_nodes = select(text, tests), real_nodes.number_of_tests(f"-k={text}")
    if not chosen and not on_nodes:
        raise LabError(f"'{text}' is no mode, and no test has it in its name. The modes: {', '.join(modes.MODES)}")
    row = [modes.build_part(modes.BUILD, "gate", [f"test_prep/{name}" for name in chosen])] if chosen else []
    if on_nodes or any("integration" in tests[name].labels for name in chosen):
        row.append(modes.NODE_ROOT_PART)
    for name, arguments in chosen.items():
        needs = (modes.BUILD, *([modes.NODE_ROOT] if "integration" in tests[name].labels else []))
        row.append(modes.ctest_part(name, needs, ["-R", f"^{re.escape(name)}$", "--", *arguments]))
    if on_nodes:
        row += [*modes.FOR_NODES, Part("end to end", (*(part.name for part in modes.FOR_NODES), modes.NODE_ROOT),
                                       partial(real_nodes.with_name, text), uses=modes.NODES, size=lambda: on_nodes)]
    return [Stage(row)]


def mode(text: str) -> Mode:
    """Configures the quick build, to learn its tests."""
    machine.prepare(modes.MODES["unit"])
    folder = ROOT / "build/gate"
    configured = command.run("configure", build_commands("gate", str(folder), (), ())[0], 300)
    if not configured.ok:
        raise LabError(f"CMake has failed: {parts.show_failure('configure', configured, r'^CMake Error')}")
    tests = ctests(folder)
    planned = stages(text, tests)
    labels = {label for part in planned[0].parts for label in tests.get(part.name, Test()).labels}
    is_plain = labels <= {"unit", "sim"} and modes.NODE_ROOT_PART not in planned[0].parts
    return Mode(lambda _: planned, modes.MODES["unit" if is_plain else "gate"].packages)
