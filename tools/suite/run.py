# SPDX-License-Identifier: Apache-2.0
"""The command line of tools/test: runs the stages of a mode (modes.py) and prints the sum."""

import argparse
import os
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

from lab import packages
from lab.settings import LabError

from . import command
from .command import say
from .modes import JUDGES_STYLE, MODES, only
from .parts import Count
from .passes import Passes

CAUSES_SHOWN = 10  # of each part


def _run_parts(chosen, passes, results, times, others=None):
    """One after the other; their counts and seconds are entered by name. `others` is the future of the row beside
    this one: a part waits for what it needs of that."""
    for name, needs, function, remembered in chosen:
        while others and not all(need in results for need in needs):
            if wait([others], 0.2).done:
                others.result()
                break
        began = time.monotonic()
        broken = [need for need in needs if results[need].failed]
        say(f"{name}: not run, because of {', '.join(broken)}" if broken else f"{name} ...")
        if broken:
            count = Count(0, 1, ["not run"])
        else:
            count = passes.run(name, function) if remembered else function()
        if count.passed + count.failed == 0:
            count = Count(0, 1, ["no test ran"])
        results[name], times[name] = count, time.monotonic() - began
        say(f"{name}: {count.passed} passed, {count.failed} failed in {_minutes(times[name])}")


def _run_stages(stages, passes, results, times):
    with ThreadPoolExecutor(1, initializer=command.yield_from_now_on) as second:
        try:
            for own, beside in stages:
                others = second.submit(_run_parts, beside, passes, results, times)
                _run_parts(own, passes, results, times, others)
                others.result()
        finally:
            command.end_all()


def _prepare(mode):
    if "lint" in mode.packages and not JUDGES_STYLE:
        if not mode.needs_root:
            raise LabError("the linters need Debian 12: other versions of them have other findings")
        say("the formatter and the linters are left out: they need the versions of Debian 12")
    if mode.needs_root or os.geteuid() == 0:
        packages.check_machine()
        packages.install(*mode.packages, tell=lambda text: say("  " + text))
        os.environ["DUET_TEST_STRICT"] = "1"  # a test that finds a prerequisite missing fails
    elif wanted := packages.missing(packages.load(*mode.packages)):
        raise LabError("packages are missing, and only root can install them: "
                       f"sudo apt-get install --no-install-recommends {' '.join(wanted)}")


def _minutes(seconds):
    return f"{int(seconds) // 60:2d}:{int(seconds) % 60:02d}"


def _print_times(times):
    rows = [*times.items(), ("all", time.monotonic() - command.BEGAN)]
    table = "".join(f"  {_minutes(seconds)}  {name}\n" for name, seconds in rows)
    print(f"\nminutes of each part; some ran side by side:\n{table}")
    os.makedirs(command.LOGS, exist_ok=True)
    with open(os.path.join(command.LOGS, "times.txt"), "w", encoding="utf-8") as kept:
        kept.write(table)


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
    parser.add_argument("how", nargs="?", choices=MODES, default="gate", help="what to run (default: gate)")
    parser.add_argument("--only", nargs="+", metavar="PART", help="only these parts, and the builds that they need")
    parser.add_argument("--again", action="store_true", help="also run what has passed in an earlier run")
    arguments = parser.parse_args()
    mode = MODES[arguments.how]
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # whoever ends this ends what it has started
    try:
        _prepare(mode)
        passes = Passes(Path(command.ROOT), mode.continues and not arguments.again)
        stages = mode.stages(passes)
        if arguments.only:
            stages = only(stages, arguments.only)
    except LabError as error:
        print(f"Error: {error}", file=sys.stderr)
        return 2
    except subprocess.CalledProcessError as error:
        print(f"Error: git cannot tell which files have changed: {error.stderr.strip()}", file=sys.stderr)
        return 2
    total, results, times = Count(), {}, {}
    try:
        _run_stages(stages, passes, results, times)
    except KeyboardInterrupt:
        say("interrupted")
        total.failed += 1
    for count in results.values():
        total.add(count)
    _print_times(times)
    if passes.recalled:
        print(f"{len(passes.recalled)} parts or files were not run, because they had passed in an earlier run; "
              "--again runs them")
    _print_failures(results)
    print(f"{total.passed} passed, {total.failed} failed", flush=True)
    return 1 if total.failed else 0
