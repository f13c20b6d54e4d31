# SPDX-License-Identifier: Apache-2.0
"""The simulator's checkers over what the daemons of a lab have traced (trace*.conf) and what observer.py has seen from
outside: tests/checker/duet-check."""

import collections
import os
import re
import subprocess

from lab import hypervisor, procs

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(HERE)))
TRACES = ("duet-trace/duetd", "duet-trace-execd/runs")


def _seen(settings):
    return os.path.join(settings.data, "seen")


def observe(cluster):
    """Starts the observer; it ends with the lab."""
    settings = cluster.lab.settings
    if settings.vm:
        return
    child = procs.spawn([os.path.join(HERE, "observer.py"), settings.id, _seen(settings)],
                        os.path.join(settings.logs, "observer.log"))
    cluster.journal.add_process(child.pid, "observer")
    hypervisor.favour_process(settings, child.pid)


def files(cluster):
    """All traces since the lab is up. None of virtual machines: each has a clock of its own."""
    settings = cluster.lab.settings
    if settings.vm:
        return []
    paths = [os.path.join(settings.node_dir(node.spec), "upper/var/log", trace)
             for node in cluster.nodes.values() for trace in TRACES]
    return [path for path in (*paths, _seen(settings)) if os.path.exists(path)]


def judge(cluster):
    """Raises AssertionError with what they have found. Returns how often each invariant was put to the test since the
    lab is up; None if nothing can be judged."""
    traces = files(cluster)
    if not traces:
        return None if cluster.lab.settings.vm else collections.Counter()
    builds = (cluster.build_dir, os.path.join(ROOT, "build", "dev"))
    programs = [os.path.join(build, "tests/checker/duet-check") for build in builds]
    program = next(filter(os.path.exists, programs), None)
    if program is None:
        if os.environ.get("DUET_TEST_STRICT"):
            raise AssertionError("no duet-check: ninja -C build/dev duet-check")
        return None
    done = subprocess.run([program, *traces], capture_output=True, text=True, timeout=60, check=False)
    if done.returncode != 0:
        raise AssertionError(f"the traces of the nodes violate an invariant:\n{done.stdout[:4000]}{done.stderr[:1000]}")
    counts = collections.Counter()
    for name, count in re.findall(r" (\w+)=(\d+)", done.stdout):
        counts[name] += int(count)
    return counts
