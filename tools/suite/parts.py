# SPDX-License-Identifier: Apache-2.0
"""The parts of the suite. Each returns a Count; a part that ran nothing has failed."""

import os
import re
import sys
import xml.etree.ElementTree
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lab import debian13, old_tools, released, rootfs
from lab.build import commands as build_commands
from lab.settings import LabError

from . import command, lint
from .command import ROOT, say


class Count:
    """Passed and failed tests of a part; `causes`: lines that say which failed, and why; `skipped`: {reason: number}
    of the tests that could not run."""

    def __init__(self, passed=0, failed=0, causes=(), skipped=()):
        self.passed, self.failed, self.causes, self.skipped = passed, failed, list(causes), Counter(skipped)

    def __str__(self) -> str:
        skipped = f", {sum(self.skipped.values())} skipped" if self.skipped else ""
        return f"{self.passed} passed, {self.failed} failed{skipped}"

    def add(self, other):
        """Takes the other's numbers in."""
        self.passed += other.passed
        self.failed += other.failed
        self.causes += other.causes
        self.skipped += other.skipped


# Programs that start threads: the store's worker, the loop's posted work, the session's connector, the fence host's
# worker pool and its connections to libvirt.
THREADED = ["store_test", "loop_test", "corosync_integration", "virtd_test", "libvirt_test"]
CORPUS = os.path.join(ROOT, "tests/sim/corpus")


def _cores():
    return str(os.cpu_count() or 2)


def _print_indented(lines):
    print("\n".join("      " + line[:200] for line in lines), flush=True)


def show_failure(name, ended, begin=None):
    """Where the log is and 25 lines of it: the last, or those from the first match of `begin`. Returns the line
    that says most."""
    say(f"  {name}: FAILED, all of it in {ended.log}")
    match = re.search(begin, ended.output, re.MULTILINE) if begin else None
    text = "\n".join(ended.output[match.start():].splitlines()[:25]) if match else ended.tail()
    _print_indented(text.splitlines())
    return text.splitlines()[0] if match else ended.tail(1)


def build(name, preset, targets=(), options=(), folder=None, timeout=7200):
    """Configures a preset and builds it (all of it, or the targets). One test: it builds."""
    folder = folder or os.path.join(ROOT, "build", preset)
    configure, make = build_commands(preset, folder, targets, options)
    return _run_steps([(f"{name} configure", configure, 300), (name, make, timeout)])


def _run_steps(steps: list[tuple[str, list[str], int]]) -> Count:
    """One test: each command succeeds within its seconds."""
    for step, argv, limit in steps:
        ended = command.run(step, argv, limit)
        if not ended.ok:
            return Count(0, 1, [show_failure(step, ended, r"^.*(?: error: |CMake Error|undefined reference)")])
    return Count(passed=1)


def _catch_cases(output):
    """(passed, failed) cases of a Catch2 program by its last lines; None for another test, and for one that crashed."""
    if match := re.search(r"^All tests passed \(\d+ assertions? in (\d+) test cases?\)", output, re.MULTILINE):
        return int(match.group(1)), 0
    if match := re.search(r"^test cases: .*", output, re.MULTILINE):
        counts = {word: int(number) for number, word in re.findall(r"(\d+) (passed|failed)", match.group(0))}
        return counts.get("passed", 0), counts.get("failed", 0)
    return None


def _read_junit(path):
    """(Count, {name of one that did not pass: its output}); each case of a Catch2 program counts."""
    count, failed = Count(), {}
    for case in xml.etree.ElementTree.parse(path).getroot().iter("testcase"):
        output = case.findtext("system-out") or ""
        cases = _catch_cases(output)
        # Catch2 and ctest take a skipped case for passed. See tests/prerequisites.hpp.
        skips = dict(re.findall(r"^SKIPPED (.*): (needs .*)$", output, re.MULTILINE))
        count.skipped.update(skips.values())
        if case.get("status") == "run" and case.find("failure") is None:
            count.passed += (cases[0] if cases else 1) - len(skips)
        elif case.get("status") != "disabled" or case.find("skipped") is not None:
            failed[case.get("name") + ("" if case.find("skipped") is None else " (not run)")] = output
            count.add(Count(max(cases[0] - len(skips), 0), max(cases[1], 1)) if cases else Count(0, 1))
    return count, failed


def _gist(output):
    """Of a test's output, in one line: from Catch's first failed assertion on, or else its end."""
    words = " ".join(output.split())
    match = re.search(r"[^\s/]+: FAILED:.*", words)
    return match.group(0) if match else words[-200:]


def ctest(name, folder, arguments, jobs, timeout):
    """Runs the tests of a build directory that the arguments select."""
    report = os.path.join(command.LOGS, name.replace(" ", "-") + ".xml")
    os.makedirs(command.LOGS, exist_ok=True)
    if os.path.exists(report):
        os.unlink(report)
    ended = command.run(name, ["ctest", "--test-dir", folder, "-j", jobs, "--output-on-failure", "--no-tests=error",
                               "--test-output-size-passed", "10000000",  # no line about a skip may be cut off
                               "--test-output-truncation", "head", "--output-junit", report, *arguments], timeout)
    if not os.path.exists(report):
        return Count(0, 1, [show_failure(name, ended)])
    count, failed = _read_junit(report)
    if failed:
        say(f"  {name}: output of the failed tests in {ended.log}")
        for test, output in failed.items():
            say(f"  failed: {test}")
            _print_indented([line for line in output.splitlines() if line.strip()][-25:])
    elif not ended.ok:
        show_failure(name, ended)
    causes = [f"{test}: {_gist(output)}" for test, output in failed.items()]
    return Count(count.passed, max(count.failed, 0 if ended.ok else 1), causes, count.skipped)


def node_root():
    """The nodes' root in the lab's cache; the first time many packages are downloaded. One test: it is there."""
    try:
        rootfs.ensure("base")
    except LabError as failed:
        say(f"  {failed}")
        return Count(0, 1, [str(failed)])
    return Count(passed=1)


def release_packages(release: released.Release) -> Count:
    """The packages of an earlier release in the lab's cache. One test: they are there."""
    try:
        released.packages(release)
    except LabError as failed:
        say(f"  {failed}")
        return Count(0, 1, [str(failed)])
    return Count(passed=1)


def in_debian13(name: str, script: str) -> Count:
    """A script in the root of Debian 13. One test, or each test program that its ctest runs."""
    try:
        ended = command.run(name, debian13.command(script), 10800)
    except LabError as failed:
        return Count(0, 1, [str(failed)])
    if not ended.ok:
        return Count(0, 1, [show_failure(name, ended, r"^.*(?: error: |CMake Error|FAILED:)")])
    return Count(passed=max(1, len(re.findall(r"^ *\d+/\d+ Test .* Passed ", ended.output, re.MULTILINE))))


def old_tools_build() -> Count:
    """One test: the programs build, and the command line starts."""
    try:
        old_tools.ensure()
    except LabError as failed:
        say(f"  {failed}")
        return Count(0, 1, [str(failed)])
    return _run_steps([("old libraries configure", old_tools.CONFIGURE, 300),
                       ("old libraries", ["cmake", "--build", str(old_tools.BUILD), "-j", _cores()], 10800),
                       ("old libraries start", [str(old_tools.BUILD / "cli/duet"), "--version"], 60)])


def old_tools_rpms() -> Count:
    """One test: tools/package packs that build under the old Python."""
    return _run_steps([("old RPMs", [str(old_tools.PYTHON), "tools/package", "--format=rpm", "--build",
                                     str(old_tools.BUILD)], 900)])


def linters(check):
    """Each linter on each new file is a test. `check` is lint.check or lint.analyze."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "duet-lint")
    verdicts = check(Path(ROOT), lint.compiler_options(Path(ROOT, "build", "gate")), cache)
    failed = [verdict for verdict in verdicts if verdict.findings]
    for verdict in failed:
        say(f"  failed: {verdict.linter} {verdict.path}")
        _print_indented(verdict.findings.splitlines()[:25])
    return Count(len(verdicts) - len(failed), len(failed),
                 [f"{verdict.linter} {verdict.path}: {verdict.findings}" for verdict in failed])


def threads():
    """The programs with threads, under the thread sanitizer; each whole program is a test."""
    count = Count()
    for program in THREADED:
        paths = [os.path.join(folder, program) for folder, _, files in os.walk(os.path.join(ROOT, "build/tsan/tests"))
                 if program in files]
        # glib's own allocator hands memory from thread to thread in a way that the sanitizer cannot see.
        ended = command.run(f"tsan {program}", ["env", "G_SLICE=always-malloc", *(paths[:1] or [program])], 300)
        if ended.ok:
            count.passed += 1
        else:
            cause = show_failure(f"tsan {program}", ended, r"^WARNING: ThreadSanitizer")
            count.add(Count(0, 1, [f"{program}: {cause}"]))
    return count


def _simulator(preset):
    return os.path.join(ROOT, "build", preset, "tests/sim/duet-sim")


def simulator(name, last_seed, options):
    """The seeds 1 to last_seed, the same ones in each run; each seed is a test."""
    return _simulate(name, [*options, "--seeds", f"1..{last_seed}", "--keep-going", "--self-check"], 5400)


def enumerated(name, faults, last=None):
    """So many faults at every step of the base scenarios: all combinations, or those up to a number; each is a test."""
    numbers = [f"--seeds=1..{last}"] if last else []
    return _simulate(name, [f"--enumerate={faults}", *numbers, "--keep-going"], 2700)


def fresh_seeds(seconds, min_seeds):
    """Seeds that no run has seen before, taken from the clock, as many as fit in the time given; each is a test."""
    what = [f"--for={seconds}", f"--min-seeds={min_seeds}", "--keep-going", "--canary", "--self-check"]
    return _simulate("fresh seeds", what, seconds * 3 + 600, CORPUS)


def campaign(name: str, family: list[str], seconds: int) -> Count:
    """Fresh seeds of a family of plans, for so many seconds; each is a test."""
    return _simulate(name, [*family, f"--for={seconds}", "--keep-going"], seconds * 3 + 600, CORPUS)


def _sanitized_seed(seed, storm):
    """Its trace must be that of the other compiler, too: a seed is replayed on other machines."""
    name = f"{'storm' if storm else 'seed'} {seed}"
    how = [f"--seed={seed}", *(["--storm"] if storm else [])]
    sanitized, plain = (command.run(f"{preset} {name}", [_simulator(preset), *how], 900)
                        for preset in ("asan", "release"))
    if not sanitized.ok:
        return Count(0, 1, [f"{name}: " + show_failure(name, sanitized, r"^SIM FAIL|^.*(?i:error): ")])
    if sanitized.output != plain.output:
        return Count(0, 1, [f"by clang {sanitized.tail(1)}; by GCC {plain.tail(1)}"])
    return Count(passed=1)


def sanitized_seeds(seeds, storms):
    """So many seeds, and storms after them, with the simulator built with sanitizers."""
    count = Count()
    with ThreadPoolExecutor(int(_cores())) as pool:
        for one in pool.map(lambda seed: _sanitized_seed(seed, seed > seeds), range(1, seeds + storms + 1)):
            count.add(one)
    return count


def _keep_plan(replay: list[str], folder: str) -> str:
    """The path of a failed seed's plan in `folder`. For a violation, the simulator has put a shrunk one there."""
    seed = replay[replay.index("--seed") + 1]
    path = next(Path(folder).glob(f"*-{seed}.plan"), Path(folder, f"seed-{seed}.plan"))
    if not path.exists():
        command.run(f"plan of seed {seed}", [*replay, "--print-plan", str(path)], 60)
    return os.path.relpath(path, ROOT)


def _simulate(name, what, limit, corpus=None):
    """With `corpus`, the plan of each seed that fails joins that folder, because no later run draws the seed again."""
    commit = command.run("commit", ["git", "-C", ROOT, "rev-parse", "--short", "HEAD"], 10)
    words = commit.output.split()
    program = _simulator("gate")
    known = words[0] if commit.ok and words else "unknown"
    plans = corpus or command.LOGS
    ended = command.run(name, [program, *what, "--shrink=200", "--plans", plans, "--commit", known], limit)
    match = re.search(r"(\d+) seeds, (\d+) failed", ended.output)
    if not match:
        return Count(0, 1, [show_failure(name, ended)])
    seeds, failed = int(match.group(1)), int(match.group(2))
    say("  " + match.group(0) + ended.output[match.end():].partition("\n")[0])
    causes = []
    for how, check in re.findall(r"^replay: .*duet-sim (.*) (--explain|--self-check)$", ended.output, re.MULTILINE):
        kept = f"; commit {_keep_plan([program, *how.split()], corpus)} with the fix" if corpus else ""
        causes.append(f"replay: {os.path.relpath(program, ROOT)} {how} {check}{kept}")
    if failed or not ended.ok:
        causes.append(show_failure(name, ended, r"^SIM FAIL"))
    return Count(seeds - failed, max(failed, 0 if ended.ok else 1), causes)


def mutants():
    """Every known mistake is found by the simulator; each is a test. tests/sim/mutants.py knows how."""
    runner = os.path.join(ROOT, "tests/sim/mutants.py")
    ended = command.run("mutants", [sys.executable, runner, _simulator("gate"), "--jobs", _cores(),
                                    "--tests", os.path.join(ROOT, "build/asan")], 3600)
    verdicts = re.findall(r"^(ok  |FAIL) (\S+) (.*)$", ended.output, re.MULTILINE)
    survivors = [f"{name} survived: {how}" for verdict, name, how in verdicts if verdict == "FAIL"]
    if not ended.ok and not survivors:
        return Count(len(verdicts), 1, [show_failure("mutants", ended)])
    return Count(len(verdicts) - len(survivors), len(survivors), survivors)
