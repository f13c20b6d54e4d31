# SPDX-License-Identifier: Apache-2.0
"""Finds the tests, runs them in order, prints one line for each, and keeps logs of those that fail.

A test is a function test_*(c) in a file test_*.py, where c is the Cluster. Its doc string is the fact that must hold.
Each file begins with a fresh lab, and so does the test after one that failed. `fresh = True` on a test asks for one,
too. `machines` instead asks for two machines that have the programs and are in no cluster. `recipe` names the root
file system of the nodes for the fresh lab (tools/lab/rootfs.py). `vm = True` takes virtual machines, which have a
kernel of their own, in place of containers. `long = True` keeps a test out of the usual run. `alone = True`:
as if its file were in ALONE. `slow = True` on all tests of a file lets tools/test begin with it.
`stock = True` beside `machines` leaves them as Debian's packages do (tools/lab/stock.py).
`own_lab = True`: the test brings its lab up itself. `two_hosts = True` gives each node a host of its own.
"""

import argparse
import importlib.util
import os
import shutil
import signal
import sys
import time
import traceback

from lab.lab import LabError

from . import checkers
from .cluster import Cluster

HERE = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
ROOT = os.path.dirname(os.path.dirname(HERE))
FIGURES = {}
# Files that look for what any lab has left on the machine, and races: tools/test runs no other lab beside these.
ALONE = ("test_00_lab", "test_45_races", "test_95_readme")
# Files that need other builds than that of this checkout.
OWN_PARTS = {"test_92_upgrade": "upgrade", "test_96_debian13": "debian13"}
PARTS = ("beside", "alone", "vm", "long", *OWN_PARTS.values())  # each test is in exactly one
GATE_PARTS = {"gate": "beside", "gate-alone": "alone"}  # --part KEY runs gate.txt's tests of the part VALUE
# Seconds that a busy machine may add to any time. `tools/bench --limits` has the machine to itself and allows none.
SLACK = 0 if os.environ.get("DUET_EXACT_LIMITS") else 2
PAUSE = 0.3 + SLACK  # seconds: the longest wait for an answer when nothing happens to the service


def figure(name, seconds, limit=None):
    """Notes a measured time; with a limit (s), a time longer than that and SLACK is a failure."""
    FIGURES.setdefault(name, []).append(seconds)
    print(f"      {name}: {seconds * 1000:.0f} ms" + (f" (limit {limit * 1000:.0f} ms)" if limit else ""), flush=True)
    if limit is not None and seconds > limit + SLACK:
        raise AssertionError(f"{name}: {seconds:.3f} s, limit {limit} s and {SLACK} s for a busy machine")


def expect(condition, text):
    """A fact that must hold, in words."""
    if not condition:
        raise AssertionError(text)


def discover(long=False):
    """[(file name, test name, function)] in the order of files and of lines; `long`: those that take long, too."""
    found = []
    for name in sorted(os.listdir(HERE)):
        if not (name.startswith("test_") and name.endswith(".py")):
            continue
        spec = importlib.util.spec_from_file_location(name[:-3], os.path.join(HERE, name))
        module = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(module)
        for test, function in vars(module).items():
            if not (test.startswith("test_") and callable(function)) or (getattr(function, "long", False) and not long):
                continue
            found.append((name[:-3], test, function))
    return found


def of_the_gate():
    """The tests that gate.txt names, in its order."""
    with open(os.path.join(HERE, "gate.txt"), encoding="utf-8") as lines:
        names = [line.strip() for line in lines if line.strip() and not line.startswith("#")]
    known = {f"{test[0]}.{test[1]}": test for test in discover()}
    if unknown := [name for name in names if name not in known]:
        raise LabError(f"tests/e2e/gate.txt names tests that do not exist: {', '.join(unknown)}")
    return [known[name] for name in names]


def part_of(file, function):
    """In which part of tools/test a test runs."""
    if file in OWN_PARTS:
        return OWN_PARTS[file]
    for part in ("long", "vm"):
        if getattr(function, part, False):
            return part
    return "alone" if getattr(function, "alone", file in ALONE) else "beside"


def keep_logs(cluster, name):
    """Copies what explains a failure to build/e2e-logs/<test>/."""
    target = os.path.join(ROOT, "build", "e2e-logs", name)
    shutil.rmtree(target, ignore_errors=True)
    os.makedirs(target)
    settings = cluster.lab.settings
    for file in ("client", "sampler", "journal"):
        for folder in (settings.data, settings.run):
            if os.path.exists(os.path.join(folder, file)):
                shutil.copy(os.path.join(folder, file), target)
    if os.path.isdir(settings.logs):
        shutil.copytree(settings.logs, os.path.join(target, "host"))
    for number, path in enumerate(checkers.files(cluster), 1):
        shutil.copy(path, os.path.join(target, f"trace{number}"))
    for node in cluster.nodes.values():
        path = os.path.join(settings.node_dir(node.spec), "upper", "var/log/journal")
        commands = {"journal": ["journalctl", "-q", "-D", path, "-o", "short-precise", "--no-pager"]}
        if settings.vm:  # a virtual machine's journal is inside its disk image
            commands["journal"] = ["timeout", "25", *node.command(["journalctl", "-n", "2000", "-o", "short-precise"])]
        for what, argv in commands.items():
            with open(os.path.join(target, f"{node.name}.{what}"), "wb") as out:
                import subprocess  # pylint: disable=import-outside-toplevel
                subprocess.run(argv, stdout=out, stderr=out, timeout=30, check=False)
        with open(os.path.join(target, f"{node.name}.status"), "w", encoding="utf-8") as out:
            out.write(cluster.text_status(node.name))
    return target


def main():
    """Command line of tests/e2e/run."""
    parser = argparse.ArgumentParser(prog="tests/e2e/run", description="End-to-end tests on two real nodes (root).")
    parser.add_argument("-k", metavar="NAME", action="append",
                        help="only tests whose file.name contains NAME; repeat the option to add more tests")
    parser.add_argument("--build", metavar="DIR", default=os.path.join(ROOT, "build", "release"),
                        help="build directory to install from (default: build/release)")
    parser.add_argument("--keep", action="store_true", help="leave the lab up afterwards; stop at the first failure")
    parser.add_argument("--long", action="store_true", help="also the tests that take half an hour")
    parser.add_argument("--part", choices=[*GATE_PARTS, *PARTS],
                        help="beside: on containers, beside other labs; alone: on containers, with no other lab; "
                             "gate, gate-alone: of these two, those of gate.txt; vm: on emulated machines; long: as "
                             "--long adds; upgrade: from earlier releases; debian13: with the build for Debian 13")
    parser.add_argument("--list", action="store_true", help="only list the tests")
    parser.add_argument("--lab", default="e2e", help="id of the lab")
    parser.add_argument("-v", action="store_true", help="tell what the lab does")
    args = parser.parse_args()
    tests = discover(args.long or args.part == "long")
    if args.part in GATE_PARTS:
        tests = [(file, name, function) for file, name, function in of_the_gate()
                 if part_of(file, function) == GATE_PARTS[args.part]]
    elif args.part:
        tests = [(file, name, function) for file, name, function in tests if part_of(file, function) == args.part]
        tests.sort(key=lambda test: not getattr(test[2], "slow", False))
    if args.k:
        names = [f"{file}.{name}" for file, name, _ in tests]
        for pattern in args.k:
            if not any(pattern in name for name in names):
                raise LabError(f"no test matches -k {pattern}; --list shows the tests that --part and --long select")
        tests = [test for test, name in zip(tests, names) if any(pattern in name for pattern in args.k)]
    if args.list or not tests:
        for file, name, function in tests:
            print(f"{file}.{name}: {(function.__doc__ or '').strip().splitlines()[0]}")
        return 0 if tests else 1
    cluster = Cluster(os.path.abspath(args.build), args.lab, args.v)
    try:
        failed = run_all(cluster, tests, args.keep)
    finally:
        if not args.keep:
            cluster.close()
    print_figures()
    print(f"{len(tests) - failed} passed, {failed} failed")
    return 1 if failed else 0


def describe(problem: BaseException) -> str:
    """Describes a failure. If a test's cleanup failed too, the test's own error comes first."""
    if not isinstance(problem, (AssertionError, LabError)):
        return "".join(traceback.format_exception(problem))
    if problem.__context__ is None or problem.__suppress_context__:
        return str(problem)
    return f"{describe(problem.__context__).rstrip()}\n{problem}"


def run_all(cluster, tests, stop_at_failure):
    """Runs the tests; returns how many did not pass."""
    failed, broken, last_file = 0, True, None
    for number, (file, name, function) in enumerate(tests):
        began = time.monotonic()
        try:
            broken = cluster.turn_into(getattr(function, "vm", False)) or broken
            two_hosts = getattr(function, "two_hosts", False)
            broken, cluster.two_hosts = broken or two_hosts != cluster.two_hosts, two_hosts
            if getattr(function, "machines", False):
                cluster.machines(getattr(function, "stock", False))
            elif getattr(function, "own_lab", False):
                pass
            elif broken or file != last_file or getattr(function, "fresh", False):
                cluster.fresh(getattr(function, "recipe", "base"))
            broken, last_file = False, file
            function(cluster)
            checkers.judge(cluster)
        except (Exception, KeyboardInterrupt) as problem:  # pylint: disable=broad-except
            took = time.monotonic() - began
            print(f"FAIL  {file}.{name}  {took:.1f} s", flush=True)
            text = describe(problem)
            place = traceback.extract_tb(problem.__traceback__)
            lines = [f"{os.path.basename(frame.filename)}:{frame.lineno}" for frame in place][-4:]
            print("      " + text.strip().replace("\n", "\n      ") + f"\n      at {' > '.join(lines)}")
            try:
                print(f"      logs: {os.path.relpath(keep_logs(cluster, f'{file}.{name}'), ROOT)}", flush=True)
            except Exception as worse:  # pylint: disable=broad-except
                print(f"      no logs: {worse}", flush=True)
            failed, broken = failed + 1, True
            if isinstance(problem, KeyboardInterrupt) or stop_at_failure:
                return failed + len(tests) - number - 1
            continue
        print(f"PASS  {file}.{name}  {time.monotonic() - began:.1f} s", flush=True)
    return failed


def print_figures():
    """All measured times, in one table."""
    if FIGURES:
        print("\nmeasured (median, worst, in ms):")
    for name, values in FIGURES.items():
        ordered = sorted(values)
        print(f"  {ordered[len(ordered) // 2] * 1000:8.0f} {ordered[-1] * 1000:8.0f}  {name}")


def _exit_on_signal(number: int, _frame: object) -> None:
    """Raises SystemExit, so that main() takes the lab down; its nodes are not in the runner's process group."""
    signal.signal(number, lambda *_: None)  # a second signal must not interrupt the cleanup
    sys.exit(128 + number)


def command_line():
    """Runs main() with exit code and words of a program."""
    signal.signal(signal.SIGTERM, _exit_on_signal)
    try:
        sys.exit(main())
    except LabError as error:
        print(f"Error: {error}", file=sys.stderr)
        sys.exit(1)
