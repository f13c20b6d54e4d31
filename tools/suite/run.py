# SPDX-License-Identifier: Apache-2.0
"""The order of the parts, and the sum at the end."""

import argparse
import os
import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from lab import packages
from lab.settings import LabError

from . import command, parts
from .command import ROOT, say
from .parts import Count

QUICK_SEEDS = 100
PAIRS = 3000  # of the pairs of faults; any slice of them has all kinds
SANITIZED_SEEDS = 5
SANITIZED_STORMS = 25  # as many faults as a seed, at a fifth of its cost there
# Pacemaker's root has no library of a sanitizer; the others judge speed and memory, which are the sanitizer's then.
NOT_SANITIZED = (r"^(xvm\.pacemaker|virtd\.host\.flood|virtd\.host\.answered_and_not_closed"
                 r"|flood: a thousand hostile connections .*|execd: a flood of output .*)$")
# The simulator has eight minutes of the suite. What its fixed parts leave goes to fresh seeds; half a minute is for
# its tests under ctest and for the seeds that run when the time is over.
SIMULATOR_SECONDS = 450
SIMULATED = ("each fault", "pairs of faults", "simulator with sanitizers", "mutants", "fresh seeds")
FRESH_SEEDS = 200  # at least: two canaries
SEEDS_ALONE_SECONDS = 300
CAUSES_SHOWN = 10  # of each part


def _folder(preset):
    return os.path.join(ROOT, "build", preset)


def _ctest(name, needs, preset, arguments, timeout):
    return name, needs, lambda: parts.ctest(name, _folder(preset), arguments, str(os.cpu_count() or 2), timeout)


def _simulated_seconds(times):
    return sum(times.get(name, 0) for name in SIMULATED)


def _fresh_seeds(seconds):
    """`seconds` is asked when the part begins."""
    return "fresh seeds", ("build",), lambda: parts.fresh_seeds(max(1, int(seconds())), FRESH_SEEDS)


def _stages(how, times):
    """[(parts, parts beside them)]; a part is (name, names of parts that must have passed before, function). Tests of
    real nodes mostly wait: what only computes runs beside those that can bear it."""
    if how == "seeds":
        build = ("build", (), lambda: parts.build("build", "dev", ["duet-sim"]))
        return [([build, _fresh_seeds(lambda: SEEDS_ALONE_SECONDS)], [])]
    root = "nodes' file system"  # corosync of the integration tests comes from there, too
    first = [
        ("build", (), lambda: parts.build("build", "dev")),
        (root, (), parts.node_root),
        _ctest("unit and architecture", ("build",), "dev", ["-LE", "integration"], 600),
        _ctest("integration", ("build", root), "dev", ["-L", "integration"], 1200),
    ]
    if how == "quick":
        return [([*first, ("simulator", ("build",), lambda: parts.simulator(QUICK_SEEDS))], [])]
    waiting = [
        ("release build", (), lambda: parts.build("release build", "release", options=["-DBUILD_TESTING=OFF"])),
        ("end to end", ("release build", root), lambda: parts.end_to_end("end to end", "beside")),
    ]
    computing = [
        ("each fault", ("build",), lambda: parts.enumerated("each fault", 1)),
        ("pairs of faults", ("build",), lambda: parts.enumerated("pairs of faults", 2, PAIRS)),
        # Everything, for this is the second compiler, too.
        ("sanitizer build", (), lambda: parts.build("sanitizer build", "asan")),
        ("simulator with sanitizers", ("build", "sanitizer build"),
         lambda: parts.sanitized_seeds(SANITIZED_SEEDS, SANITIZED_STORMS)),
        ("thread sanitizer build", (), lambda: parts.build("thread sanitizer build", "tsan", parts.THREADED)),
        ("mutants build", (), parts.mutants_build),
        ("mutants", ("mutants build",), parts.mutants),
        _fresh_seeds(lambda: SIMULATOR_SECONDS - _simulated_seconds(times)),
    ]
    last = [
        ("end to end alone", ("release build", root), lambda: parts.end_to_end("end to end alone", "alone")),
        # The corpus of the fuzz targets is replayed by tests of the label `unit`.
        _ctest("unit with sanitizers", ("sanitizer build",), "asan", ["-L", "unit"], 1500),
        _ctest("integration with sanitizers", ("sanitizer build", root), "asan",
               ["-L", "integration", "-E", NOT_SANITIZED], 1500),
        ("threads with sanitizer", ("thread sanitizer build", root), parts.threads),
    ]
    return [(first, []), (waiting, computing), (last, [])]


def _run_parts(chosen, results, times):
    """One after the other; their counts and seconds are entered by name."""
    for name, needs, function in chosen:
        began = time.monotonic()
        broken = [need for need in needs if results[need].failed]
        say(f"{name}: not run, because of {', '.join(broken)}" if broken else f"{name} ...")
        count = Count(0, 1, ["not run"]) if broken else function()
        if count.passed + count.failed == 0:
            count = Count(0, 1, ["no test ran"])
        results[name], times[name] = count, time.monotonic() - began
        say(f"{name}: {count.passed} passed, {count.failed} failed in {_minutes(times[name])}")


def _run_stages(stages, results, times):
    with ThreadPoolExecutor(1) as second:
        try:
            for own, beside in stages:
                others = second.submit(_run_parts, beside, results, times)
                _run_parts(own, results, times)
                others.result()
        finally:
            command.end_all()


def _prepare():
    packages.check_machine()
    # Also for `quick`: the integration tests speak with the original fence agent and its daemon.
    packages.install("build", "package", "test", "lab", "vm", tell=lambda text: say("  " + text))
    os.environ["DUET_TEST_STRICT"] = "1"  # a test that finds a prerequisite missing fails


def _minutes(seconds):
    return f"{int(seconds) // 60:2d}:{int(seconds) % 60:02d}"


def _print_failures(results):
    """Once more at the end: of an hour's output that is all that people see, and all that a build server keeps."""
    for name, count in results.items():
        if count.failed:
            print(f"{name}: {count.failed} failed")
            for cause in count.causes[:CAUSES_SHOWN]:
                print("  " + " ".join(cause.split())[:350])


def main(text):
    """Runs everything; returns the exit status."""
    parser = argparse.ArgumentParser(prog="tools/test", description=text,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("how", nargs="?", choices=["quick", "seeds"],
                        help="quick: only what is fast and needs no real nodes; seeds: fresh seeds of the simulator")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # whoever ends this ends what it has started
    try:
        _prepare()
    except LabError as error:
        print(f"Error: {error}", file=sys.stderr)
        return 2
    total, results, times = Count(), {}, {}
    try:
        _run_stages(_stages(arguments.how, times), results, times)
    except KeyboardInterrupt:
        say("interrupted")
        total.failed += 1
    for count in results.values():
        total.add(count)
    print("\nminutes of each part; some ran side by side:")
    for name, seconds in times.items():
        print(f"  {_minutes(seconds)}  {name}")
    if arguments.how is None:
        print(f"  {_minutes(_simulated_seconds(times))}  the simulator's parts together")
    print(f"  {_minutes(time.monotonic() - command.BEGAN)}  all\n")
    _print_failures(results)
    print(f"{total.passed} passed, {total.failed} failed", flush=True)
    return 1 if total.failed else 0
