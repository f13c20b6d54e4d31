# SPDX-License-Identifier: Apache-2.0
"""How long a decision takes: tests/bench/policy_bench, compiled as a release is. It needs no nodes."""

import json
import os

from lab import build, procs


def measure(rounds, tell):
    """{name: [milliseconds of the processor]}, a value for each kind of situation in each round."""
    folder = os.path.join(build.ROOT, "build", "bench")
    tell("building policy_bench")
    procs.run(["cmake", "-S", build.ROOT, "--preset", "release", "-B", folder, "-DBUILD_TESTING=ON"], timeout=300)
    procs.run(["cmake", "--build", folder, "--target", "policy_bench"], timeout=1500)
    results = {}
    for _ in range(rounds):
        told = procs.run([os.path.join(folder, "tests/bench/policy_bench"), "--benchmark_filter=decide",
                          "--benchmark_format=json"], timeout=300)
        for run in json.loads(told.stdout)["benchmarks"]:
            resources = run["name"].split("/")[1].removeprefix("resources:")
            results.setdefault(f"a decision for {resources} resources, ms", []).append(run["cpu_time"] / 1000)
    return results
