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

from lab.settings import LabError

from . import command, machine, named
from .command import say
from .modes import MODES, only
from .parts import Count
from .passes import Passes

CAUSES_SHOWN = 10  # of each part


def _run_parts(chosen, passes, results, times, others=None):
    """One after the other; their counts and seconds are entered by name. `others` is the future of the row beside
    this one: a part waits for what it needs of that."""
    for name, needs, function, reads, leaves, *_ in chosen:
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
            count = passes.run(name, function, reads, leaves) if reads else function()
        if count.passed + count.failed == 0 and not count.skipped:
            count = Count(0, 1, ["no test ran"])
        results[name], times[name] = count, time.monotonic() - began
        say(f"{name}: {count} in {_minutes(times[name])}")


def _run_stages(stages, passes, results, times):
    with ThreadPoolExecutor(1) as second:
        try:
            for number, (own, beside, decisive) in enumerate(stages, 1):
                others = second.submit(_run_parts, beside, passes, results, times)
                _run_parts(own, passes, results, times, others)
                others.result()
                failed = [name for name, count in results.items() if count.failed]
                rest = [part.name for stage in stages[number:] for part in (*stage.parts, *stage.beside)]
                if decisive and failed and rest:
                    results["the rest"] = Count(0, 1, [f"{len(rest)} parts were not run, because of "
                                                       f"{', '.join(failed)}; --only runs single parts"])
                    return
        finally:
            command.end_all()


def _minutes(seconds):
    return f"{int(seconds) // 60:2d}:{int(seconds) % 60:02d}"


def _print_times(times):
    rows = [*times.items(), ("all", time.monotonic() - command.BEGAN)]
    table = "".join(f"  {_minutes(seconds)}  {name}\n" for name, seconds in rows)
    print(f"\nminutes of each part; some ran side by side:\n{table}")
    os.makedirs(command.LOGS, exist_ok=True)
    with open(os.path.join(command.LOGS, "times.txt"), "w", encoding="utf-8") as kept:
        kept.write(table)


def _print_skips(results: dict[str, Count]) -> None:
    for name, count in results.items():
        for reason, number in count.skipped.items():
            print(f"{name}: {number} skipped: {reason}")


def _skips_as_failures(count: Count) -> Count:
    causes = [f"{number} could not run: {reason}" for reason, number in count.skipped.items()]
    return Count(count.passed, count.failed + sum(count.skipped.values()), count.causes + causes)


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
    parser.add_argument("how", nargs="?", metavar="MODE|NAME", default="gate", help="what to run (default: gate)")
    parser.add_argument("--only", nargs="+", metavar="PART", help="only these parts, and the builds that they need")
    parser.add_argument("--again", action="store_true", help="also run what has passed in an earlier run")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # whoever ends this ends what it has started
    strict = bool(os.environ.get(machine.STRICT))
    try:
        mode = MODES.get(arguments.how) or named.mode(arguments.how)
        lacks = machine.prepare(mode)
        passes = Passes(Path(command.ROOT), mode.continues and not arguments.again)
        stages = machine.with_skips(mode.stages(passes), lacks)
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
    if strict:
        results = {name: _skips_as_failures(count) for name, count in results.items()}
    for count in results.values():
        total.add(count)
    _print_times(times)
    if passes.recalled:
        print(f"{len(passes.recalled)} parts or files were not run, because they had passed in an earlier run; "
              "--again runs them")
    _print_skips(results)
    _print_failures(results)
    print(total, flush=True)
    return 1 if total.failed else 0
