# SPDX-License-Identifier: Apache-2.0
"""The parts of the suite that run on real nodes: the end-to-end tests and the soak."""

import os
import queue
import re
import sys
from concurrent.futures import ThreadPoolExecutor

from . import command, inputs
from .command import ROOT, say
from .parts import Count, show_failure
from .passes import Passes

_FAILURES = re.compile(r"^FAIL  (.*(?:\n      .*)*)", re.MULTILINE)
_FILE_SECONDS = {"vm": 10800, "long": 10800}  # timeouts per file, only meant to end a hang
_LISTED_FILES = re.compile(r"^([\w/]+)\.test_\w+: ", re.MULTILINE)  # of tests/e2e/run --list, once for each test
_SECOND_TRIES = re.compile(r"^AGAIN (\S+): (.*)$", re.MULTILINE)
_INSPECT_THE_MANUAL = ("packages/test_debs", "packages/test_rpms")  # in the packages; the nodes do not unpack it


def reads(preset: str) -> tuple[str, ...]:
    """The inputs that all tests on real nodes share."""
    return (*inputs.PRODUCT, f"build/{preset}/tests/checker/duet-check", "tests/e2e/run", "tests/e2e/harness/*",
            "tests/e2e/agents/*", "tools/packages.txt", "tools/lab/*")


def file_reads(file: str, preset: str) -> tuple[str, ...]:
    """The inputs of one file of end-to-end tests."""
    return (*reads(preset), f"tests/e2e/{file}.py", *(inputs.PAGES if file in _INSPECT_THE_MANUAL else ()))


def soak(preset: str) -> Count:
    """Runs the fixed schedule of tools/soak; each round counts as a test."""
    ended = command.run("soak", [os.path.join(ROOT, "tools/soak"), "--build", os.path.join(ROOT, "build", preset),
                                 "--schedule", os.path.join(ROOT, "tools/soaking/short.schedule"), "--keep-going",
                                 "--id", "soaktest", "--output", os.path.join(command.LOGS, "soak")], 1800)
    passed = len(re.findall(r"^PASS  ", ended.output, re.MULTILINE))
    causes = _FAILURES.findall(ended.output)
    if not ended.ok:
        last_words = show_failure("soak", ended, r"^FAIL  ")
        causes = causes or [last_words]
    return Count(passed, len(causes), causes)


def _runner(preset: str) -> list[str]:
    return [os.path.join(ROOT, "tests/e2e/run"), "--build", os.path.join(ROOT, "build", preset)]


def rpms_on_nodes() -> Count:
    """The end-to-end tests of the RPMs. They pack the release build, whose libraries the nodes have."""
    return _run_file("RPMs on real nodes", [*_runner("release"), "-k", "packages/test_rpms."], 3600)


def number_of_tests(*selection: str) -> int:
    """How many end-to-end tests these options of the runner select. Listing them needs neither nodes nor a build."""
    listed = command.capture([sys.executable, "-B", "tests/e2e/run", *selection, "--list"], ROOT, 300)[1]
    return len(_LISTED_FILES.findall(listed))


def with_name(text: str) -> Count:
    """The end-to-end tests whose name has the text, without the long ones."""
    return _run_file("end to end", [*_runner("release"), f"-k={text}"], 10800)


def end_to_end(name: str, preset: str, part: str, labs: int, passes: Passes) -> Count:
    """Runs the end-to-end tests with the packages of a preset's build, one file at a time in each of `labs` labs."""
    runner = [*_runner(preset), "--part", part]
    listed = command.run(f"{name} list", [*runner, "--list"], 60)
    if not listed.ok:
        return Count(0, 1, [show_failure(name, listed)])
    free: queue.SimpleQueue[str] = queue.SimpleQueue()
    for number in range(labs):
        free.put(f"e2e{number + 1}")

    def run_in_a_free_lab(file: str) -> Count:
        lab = free.get()
        try:
            return _run_file(f"{name} {file}", [*runner, "-k", f"{file}.", "--lab", lab], _FILE_SECONDS.get(part, 3600))
        finally:
            free.put(lab)

    def run_unless_passed(file: str) -> Count:
        return passes.run(f"{file} ({part}, {preset} build)", lambda: run_in_a_free_lab(file), file_reads(file, preset))

    files = dict.fromkeys(_LISTED_FILES.findall(listed.output))
    count = Count()
    with ThreadPoolExecutor(labs) as pool:
        try:
            for one in pool.map(run_unless_passed, files):
                count.add(one)
        except KeyboardInterrupt:
            command.end_all()  # the pool waits for its threads
            raise
    return count


def _run_file(name: str, argv: list[str], seconds: int) -> Count:
    """Runs one test file, and reads the result from the runner's FAIL and AGAIN lines and its total."""
    ended = command.run(name, argv, seconds)
    sums = re.findall(r"^(\d+) passed, (\d+) failed$", ended.output, re.MULTILINE)
    causes = _FAILURES.findall(ended.output)
    for test, outcome in _SECOND_TRIES.findall(ended.output):  # before the error, whose end the summary cuts off
        causes = [re.sub(rf"^{re.escape(test)} ", f"{test} ({outcome}) ", text) for text in causes]
    for text in causes:
        print("FAIL  " + text, flush=True)
    if not sums:
        causes.append(show_failure(name, ended))
        return Count(len(re.findall(r"^PASS  ", ended.output, re.MULTILINE)), len(causes), causes)
    passed, failed = (int(number) for number in sums[-1])
    say(f"  {name}: {passed} passed, {failed} failed")
    return Count(passed, max(failed, 0 if ended.ok else 1), causes)
