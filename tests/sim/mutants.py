#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# Runs every mutant of mutants.txt on a duet-sim that has them; each must be killed by a seed,
# or by the plan of corpus or the test program that the list names, and that seed, plan or test must pass without the
# mutant. Ends with 1 if one survives.
import argparse
import os
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
VIOLATED = (10, 11, 12)  # crash, safety, liveness: the exit status of duet-sim


def read_list(path):
    """(name, by what it is found, what the mistake is) of each line."""
    for line in pathlib.Path(path).read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            yield line.split(" ", 2)


def run(command, seconds, mutant=""):
    """Exit status (None: not ended in time) and output."""
    environment = {**os.environ, "DUET_MUTANT": mutant}
    try:
        # A test that fails may show bytes that are no text.
        done = subprocess.run(command, capture_output=True, text=True, errors="replace", timeout=seconds, check=False,
                              env=environment)
        return done.returncode, done.stdout
    except subprocess.TimeoutExpired:
        return None, ""


def by_seeds(options, name, seeds):
    """(killed, how, output)"""
    seeds, *family = seeds.split(",")
    simulator = [options.simulator, *(f"--{word}" for word in family)]
    status, output = run([*simulator, "--mutant", name, "--max-seeds", seeds, "--jobs", options.jobs],
                         options.seconds)
    how = output.strip().splitlines()[-1].partition(f"mutant {name} ")[2] if output else "took too long"
    # One that crashes or hangs is not tried without the mutant by the simulator itself.
    if status == 0 and run([*simulator, "--seed", how.split()[-1]], options.seconds)[0] != 0:
        return False, f"{how}, which fails without it", output
    return status == 0, how, output


def by_plan(options, name, plan):
    """(killed, how, output)"""
    path = str(HERE / "corpus" / plan)
    if run([options.simulator, "--plan", path], options.seconds)[0] != 0:
        return False, f"{plan} fails without it", ""
    status, output = run([options.simulator, "--plan", path, "--mutant", name], options.seconds)
    return status in VIOLATED, f"killed by {plan}" if status in VIOLATED else f"passes {plan}", output


def by_test(options, name, test):
    """(killed, how, output)"""
    program, _, tag = test.partition("[")
    build = options.tests or pathlib.Path(options.simulator).resolve().parents[2]
    paths = [path for path in build.glob(f"tests/unit/**/{program}") if path.is_file()]
    if not paths:
        return False, f"{program} is not built", ""
    command = [str(paths[0]), "--abort", "[" + tag]  # the first failure is enough, and some take minutes to reach
    if run(command, options.seconds)[0] != 0:
        return False, f"{test} fails without it", ""
    killed = run(command, options.seconds, name)[0] not in (0, None)
    return killed, f"killed by {test}" if killed else f"passes {test}", ""


def hunt(options, name, by):
    """(killed, how, output)"""
    if by.endswith(".plan"):
        return by_plan(options, name, by)
    return by_test(options, name, by) if by.endswith("]") else by_seeds(options, name, by)


def main():
    arguments = argparse.ArgumentParser(description="run all seeded mutants")
    arguments.add_argument("simulator")
    arguments.add_argument("--tests", type=pathlib.Path, help="the build of the unit tests (default: the simulator's)")
    arguments.add_argument("--list", default=str(HERE / "mutants.txt"))
    arguments.add_argument("--seconds", type=int, default=600, help="longest time for one mutant")
    arguments.add_argument("--jobs", default="2")
    arguments.add_argument("--only", nargs="*", default=[])
    options = arguments.parse_args()
    survivors = []
    for name, by, text in read_list(options.list):
        if options.only and name not in options.only:
            continue
        killed, how, output = hunt(options, name, by)
        found = [line for line in output.splitlines() if line.startswith("SIM FAIL")]
        reason = found[0].split("class=", 1)[-1][:110] if found else ""
        print(f"{'ok  ' if killed else 'FAIL'} {name} {how}  ({text})  {reason}", flush=True)
        if not killed:
            survivors.append(name)
    print(f"survivors: {' '.join(survivors) or 'none'}")
    return 1 if survivors else 0


if __name__ == "__main__":
    sys.exit(main())
