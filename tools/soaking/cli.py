# SPDX-License-Identifier: Apache-2.0
"""The command line of tools/soak: its options, the loop of rounds, and the counts."""

import argparse
import dataclasses
import itertools
import json
import random
import shlex
import signal
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path
from typing import Iterable, Iterator

from lab import packages, released
from lab.build import ROOT
from lab.settings import LabError

from . import judges, schedule, software
from .pair import Pair
from .play import play
from .record import Record, Reported
from .schedule import Round

_DEFAULT_MINUTES = 30
_RELEASES = {release.version: release for release in released.RELEASES[-1:]}


def _positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"'{text}' is not a whole number above 0")
    return int(text)


def _options(text: str) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tools/soak", description=text,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    rounds = parser.add_mutually_exclusive_group()
    rounds.add_argument("--seed", type=int, help="draw the rounds from this number (default: a fresh one)")
    rounds.add_argument("--replay", metavar="ROUNDS", help="play these printed rounds, separated by semicolons")
    rounds.add_argument("--schedule", metavar="FILE", type=Path, help="play the rounds in this file")
    tested = parser.add_mutually_exclusive_group()
    tested.add_argument("--build", metavar="DIR", default=f"{ROOT}/build/release",
                        help="test this build (default: build/release)")
    tested.add_argument("--packages", metavar="DIR", help="test the Debian packages in this directory")
    tested.add_argument("--release", choices=_RELEASES, help="test the last release")
    parser.add_argument("--minutes", type=_positive,
                        help=f"begin no round after this time (default for drawn rounds: {_DEFAULT_MINUTES})")
    parser.add_argument("--two-hosts", action="store_true", help="give each node a host of its own, which can fail too")
    parser.add_argument("--keep-going", action="store_true", help="go on after a failed round")
    parser.add_argument("--id", default="soak", help="the lab's name; soaks side by side need different ones")
    parser.add_argument("--output", metavar="DIR", type=Path, default=Path(ROOT, "build/soak"),
                        help="where each run gets a directory for its evidence (default: build/soak)")
    parser.add_argument("--list", metavar="N", type=_positive, help="only print the first N rounds; needs no root")
    return parser.parse_args()


def _rounds(options: argparse.Namespace) -> Iterable[Round]:
    if options.schedule or options.replay is not None:
        text = options.schedule.read_text("utf-8", "replace") if options.schedule else options.replay
        given = schedule.parse(text, options.two_hosts)
        return _limited(given, options.minutes) if options.minutes else given
    seed = random.randrange(10 ** 9) if options.seed is None else options.seed
    print(f"# seed {seed}", flush=True)
    return _limited(schedule.draw(seed, options.two_hosts), options.minutes or _DEFAULT_MINUTES)


def _limited(rounds: Iterable[Round], minutes: int) -> Iterator[Round]:
    end = time.monotonic() + 60 * minutes
    yield from itertools.takewhile(lambda _: time.monotonic() < end, rounds)


def _software(options: argparse.Namespace, scratch: Path) -> tuple[software.Software, list[str]]:
    """Returns the software under test and the command-line option that selects it."""
    if options.release:
        return software.of_release(_RELEASES[options.release], scratch), ["--release", options.release]
    if options.packages:
        return software.of_packages(options.packages, scratch), ["--packages", options.packages]
    return software.of_build(options.build, scratch), ["--build", options.build]


class _Soak:
    """The rounds of one run and their counts."""

    def __init__(self, pair: Pair, folder: Path, tested: list[str]) -> None:
        self.pair, self.folder, self.tested = pair, folder, tested
        self.passed = self.failed = 0
        self.seen: Counter[str] = Counter()
        self.failed_by: Counter[str] = Counter()

    def run(self, rounds: Iterable[Round], keep_going: bool) -> None:
        """Plays the rounds. Rebuilds the pair if it has not recovered, or lost rows that later rounds would miss."""
        self.folder.mkdir(parents=True)
        usable = False
        for number, plan in enumerate(rounds, 1):
            self._prepare(plan, usable)
            failed_by = self._round(number, plan)
            if failed_by and not keep_going:
                return
            usable = not failed_by & {"recovery", "lost-write"}

    def _prepare(self, plan: Round, usable: bool) -> None:
        began = time.time()
        try:
            if not usable:
                print("building the pair ...", flush=True)
                self.pair.build()
                self.seen["pairs built"] += 1
            self.pair.arrange(plan.on_both, plan.stateless)
        except LabError as error:
            self.pair.keep_evidence(self.folder / "set-up", began)
            raise LabError(f"the pair could not be set up: {error}; see {self.folder}/set-up") from error

    def _round(self, number: int, plan: Round) -> set[str]:
        """Plays one round and returns the names of the judges that it failed."""
        with (self.folder / "schedule").open("a", encoding="utf-8") as played:
            print(plan, file=played)
        began, rows = time.time(), len(self.pair.acknowledged)
        record, statuses = play(self.pair, plan)
        findings = judges.judge(record)
        self.seen.update({"steps": len(record.steps), "steps skipped": len(record.skipped),
                          "fencings": len(record.fenced), "rows acknowledged": len(record.acknowledged) - rows,
                          "outages reported": len(_reported(record)),
                          "stalls of this machine": len(record.stalls), "rounds with on-both": int(plan.on_both),
                          "stateless rounds": int(plan.stateless)})
        lines = [f"{'FAIL' if findings else 'PASS'}  {number}: {plan}", _outline(record, began),
                 *(f"`{answer.command}`: {answer.text[:200] or 'no answer'}"
                   for answer in record.commands if answer.status != 0),
                 *(f"skipped {text}" for text in record.skipped), *(f"{name}: {text}" for name, text in findings)]
        if findings:
            folder = self.folder / f"round-{number}"
            self.pair.keep_evidence(folder, began - 1)
            (folder / "record.json").write_text(json.dumps(dataclasses.asdict(record), indent=1), encoding="utf-8")
            for moment, text in statuses.items():
                (folder / f"status-{moment}.txt").write_text(text, encoding="utf-8")
            lines += [f"evidence: {folder}",
                      "replay: " + shlex.join(["tools/soak", *self.tested, "--replay", str(plan)])]
        print("\n      ".join(line.replace("\n", " ") for line in lines), flush=True)
        names = {name for name, _ in findings}
        self.failed_by.update(names)
        self.passed += not findings
        self.failed += bool(findings)
        return names

    def print_counts(self) -> None:
        """Prints the totals. The last line has the same format as in the other test runners."""
        print(", ".join(f"{name}: {count}" for name, count in self.seen.items()))
        print("failed rounds by judge: " + ", ".join(f"{name} {self.failed_by[name]}" for name in judges.JUDGES))
        print(f"{self.passed} passed, {self.failed} failed", flush=True)


def _reported(record: Record) -> list[Reported]:
    """The outages of the round in its last account."""
    return [one for account in record.accounts[-1:] for one in account.outages if one.up is None or one.up > 0]


def _outline(record: Record, began: float) -> str:
    return "; ".join([
        f"{time.time() - began:.0f} s from {time.strftime('%H:%M:%S', time.gmtime(began))} UTC",
        *(f"{name} out {sum(end - begin for begin, end in spans):.1f} s" for name, spans in record.outages.items()),
        *(f"Duet: {service} " + ("still out" if up is None else f"out {up - down:.1f} s")
          for service, down, up in reversed(_reported(record))),
        *(f"{node} fenced at {at:.1f} s" for node, at in record.fenced),
        *(f"this machine stalled for {end - begin:.1f} s" for begin, end in record.stalls)])


def _soak(options: argparse.Namespace, rounds: Iterable[Round]) -> int:
    packages.check_machine()
    packages.install("package", "lab", tell=print)
    with tempfile.TemporaryDirectory() as scratch:
        tested, option = _software(options, Path(scratch))
        soak = _Soak(Pair(options.id, tested, options.two_hosts),
                     options.output / time.strftime(f"{options.id}-%Y%m%d-%H%M%S"),
                     [*option, "--two-hosts"] if options.two_hosts else option)
        try:
            soak.run(rounds, options.keep_going)
        finally:
            soak.pair.down()
            soak.print_counts()
    return 1 if soak.failed else 0


def main(text: str) -> int:
    """Returns the exit status."""
    options = _options(text)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        rounds = _rounds(options)
        if options.list:
            print(*itertools.islice(rounds, options.list), sep="\n")
            return 0
        return _soak(options, rounds)
    except (LabError, OSError, schedule.ScheduleError) as error:
        print(f"Error: {error}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("interrupted", file=sys.stderr)
        return 130
