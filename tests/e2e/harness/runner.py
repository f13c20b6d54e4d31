# SPDX-License-Identifier: Apache-2.0
"""Finds the tests, runs them in order, prints one line for each, and keeps logs of those that fail.

A test is a function test_*(c) in a file FOLDER/test_*.py, where c is the Cluster. Its name is folder/file.function,
and its doc string is the fact that must hold.
Each file begins with a fresh lab, and so does the test after one that failed. `fresh = True` on a test asks for one,
too. `machines` instead asks for two machines that have the programs and are in no cluster. `recipe` names the root
file system of the nodes for the fresh lab (tools/lab/rootfs.py). `vm = True` takes virtual machines, which have a
kernel of their own, in place of containers. `long = True` keeps a test out of the usual run. `alone = True`:
as if its file were in ALONE. `slow = True` on all tests of a file lets tools/test begin with it.
`stock = True` beside `machines` leaves them as Debian's packages do (tools/lab/stock.py).
`on_demand = True` beside `long` keeps a test out of every mode of tools/test.
`own_lab = True`: the test brings its lab up itself. `two_hosts = True` gives each node a host of its own.
A test that fails is tried once more on a fresh lab, to tell whether it depends on order. It has failed either way.
"""

import argparse
import glob
import importlib.util
import os
import shutil
import signal
import sys
import time
import traceback
from typing import Callable

from lab import timing
from lab.lab import LabError

from . import checkers, own_words
from .cluster import Cluster

HERE = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
ROOT = os.path.dirname(os.path.dirname(HERE))
# Files that look for what any lab has left on the machine, and races: tools/test runs no other lab beside these.
ALONE = ("lab_itself/test_leftovers", "fencing/test_races", "setup/test_readme")
# Files that need other builds than that of this checkout.
OWN_PARTS = {"packages/test_upgrade": "upgrade", "packages/test_debian13": "debian13"}
PARTS = ("beside", "alone", "vm", "long", "on_demand", *OWN_PARTS.values())  # each test is in exactly one
GATE_PARTS = {"gate": "beside", "gate-alone": "alone"}  # --part KEY runs gate.txt's tests of the part VALUE
figure = timing.figure


def expect(condition, text):
    """A fact that must hold, in words."""
    if not condition:
        raise AssertionError(text)


def discover(long=False):
    """[(folder/file, test name, function)] in the order of files and of lines; `long`: those that take long, too."""
    found = []
    for name in sorted(glob.glob("**/test_*.py", root_dir=HERE, recursive=True)):
        spec = importlib.util.spec_from_file_location(name[:-3].replace("/", "."), os.path.join(HERE, name))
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
    for part in ("on_demand", "long", "vm"):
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
                        help="only tests whose folder/file.function contains NAME; repeat the option to add more tests")
    parser.add_argument("--build", metavar="DIR", default=os.path.join(ROOT, "build", "release"),
                        help="build directory to install from (default: build/release)")
    parser.add_argument("--keep", action="store_true", help="leave the lab up afterwards; stop at the first failure")
    parser.add_argument("--long", action="store_true", help="also the tests that take half an hour")
    parser.add_argument("--part", choices=[*GATE_PARTS, *PARTS],
                        help="beside: on containers, beside other labs; alone: on containers, with no other lab; "
                             "gate, gate-alone: of these two, those of gate.txt; vm: on emulated machines; long: as "
                             "--long adds, without those of on_demand, which no mode of tools/test runs; "
                             "upgrade: from earlier releases; debian13: with the build for Debian 13")
    parser.add_argument("--list", action="store_true", help="only list the tests")
    parser.add_argument("--lab", default="e2e", help="id of the lab")
    parser.add_argument("-v", action="store_true", help="tell what the lab does")
    args = parser.parse_args()
    tests = discover(args.long or args.part in ("long", "on_demand"))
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
    timing.print_table()
    print(f"{len(tests) - failed} passed, {failed} failed")
    return 1 if failed else 0


def describe(problem: BaseException) -> str:
    """Describes a failure. If a test's cleanup failed too, the test's own error comes first."""
    if not isinstance(problem, (AssertionError, LabError)):
        return "".join(traceback.format_exception(problem))
    if problem.__context__ is None or problem.__suppress_context__:
        return str(problem)
    return f"{describe(problem.__context__).rstrip()}\n{problem}"


def _prepare(cluster: Cluster, function: Callable[..., None], stale: bool) -> bool:
    """Gives a test the lab that it asks for, and a new one if the present one is `stale`. Returns whether it is new."""
    stale = cluster.turn_into(getattr(function, "vm", False)) or stale
    two_hosts = getattr(function, "two_hosts", False)
    stale, cluster.two_hosts = stale or two_hosts != cluster.two_hosts, two_hosts
    if getattr(function, "machines", False):
        cluster.machines(getattr(function, "stock", False))
    elif getattr(function, "own_lab", False):
        pass
    elif stale or getattr(function, "fresh", False):
        cluster.fresh(getattr(function, "recipe", "base"))
    else:
        return False
    return True


def _run(cluster: Cluster, function: Callable[..., None]) -> None:
    """Runs a test, and then what must hold after each."""
    function(cluster)
    checkers.judge(cluster)
    if not getattr(function, "own_lab", False):  # such a lab may have run an earlier release
        own_words.judge(cluster)


def _explain(cluster: Cluster, name: str, problem: BaseException) -> None:
    """Prints why a test failed, and keeps its logs under that name."""
    place = traceback.extract_tb(problem.__traceback__)
    lines = [f"{os.path.basename(frame.filename)}:{frame.lineno}" for frame in place][-4:]
    print("      " + describe(problem).strip().replace("\n", "\n      ") + f"\n      at {' > '.join(lines)}")
    try:
        print(f"      logs: {os.path.relpath(keep_logs(cluster, name), ROOT)}", flush=True)
    except Exception as worse:  # pylint: disable=broad-except
        print(f"      no logs: {worse}", flush=True)


def _try_again(cluster: Cluster, name: str, function: Callable[..., None], was_fresh: bool) -> None:
    """Runs a failed test on a fresh lab, and prints whether the failure depends on the tests before it."""
    print(f"trying {name} again on a fresh lab", flush=True)
    try:
        _prepare(cluster, function, True)
        _run(cluster, function)
    except Exception as problem:  # pylint: disable=broad-except
        print(f"AGAIN {name}: failed again on a fresh lab", flush=True)
        _explain(cluster, f"{name}.again", problem)
        return
    meaning = "as both labs were fresh, it fails by chance" if was_fresh else "it may depend on the tests before it"
    print(f"AGAIN {name}: passed on a fresh lab; {meaning}", flush=True)


def run_all(cluster, tests, stop_at_failure):
    """Runs the tests; returns how many did not pass at the first try."""
    failed, last_file = 0, None
    for number, (file, name, function) in enumerate(tests):
        began, was_fresh = time.monotonic(), True
        try:
            was_fresh = _prepare(cluster, function, file != last_file)
            last_file = file
            _run(cluster, function)
        except (Exception, KeyboardInterrupt) as problem:  # pylint: disable=broad-except
            print(f"FAIL  {file}.{name}  {time.monotonic() - began:.1f} s", flush=True)
            _explain(cluster, f"{file}.{name}", problem)
            failed, last_file = failed + 1, None
            if isinstance(problem, KeyboardInterrupt) or stop_at_failure:
                return failed + len(tests) - number - 1
        else:
            print(f"PASS  {file}.{name}  {time.monotonic() - began:.1f} s", flush=True)
            continue
        try:
            _try_again(cluster, f"{file}.{name}", function, was_fresh)
        except KeyboardInterrupt:
            return failed + len(tests) - number - 1
    return failed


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
