# SPDX-License-Identifier: Apache-2.0
"""The simulator's checkers over what the daemons of a lab have traced (trace*.conf) and what has been seen from outside
(observer.py for containers, scribe.py for virtual machines): tests/checker/duet-check."""

import collections
import glob
import json
import os
import re
import subprocess

from lab import hypervisor, procs

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(HERE)))
TRACES = ("duet-trace/duetd", "duet-trace-execd/runs")


def _seen(settings):
    return os.path.join(settings.data, "seen")


def node_files(settings):
    """What makes the daemons of a node trace: {path: (source, mode)}."""
    units = "/etc/systemd/system"
    sources = {f"{units}/duetd.service.d/trace.conf": "trace.conf",
               f"{units}/duet-execd.service.d/trace.conf": "trace-execd.conf"}
    sources[f"{units}/duetd-leave.service.d/trace.conf"] = "trace.conf"
    if settings.vm:
        sources |= {f"{units}/duetd.service.d/trace-ports.conf": "trace-ports.conf",
                    f"{units}/duetd-leave.service.d/trace-ports.conf": "trace-ports.conf",
                    f"{units}/trace-ports.service": "trace-ports.service", "/usr/local/sbin/trace-ports": "trace-ports"}
    return {path: (os.path.join(HERE, name), 0o644 if path.startswith(units) else 0o755)
            for path, name in sources.items()}


def observe(cluster):
    """Starts the observer; it ends with the lab."""
    settings = cluster.lab.settings
    program = "scribe.py" if settings.vm else "observer.py"
    child = procs.spawn([os.path.join(HERE, program), settings.id, _seen(settings)],
                        os.path.join(settings.logs, "observer.log"))
    cluster.journal.add_process(child.pid, "observer")
    hypervisor.favour_process(settings, child.pid)


def files(cluster):
    """All traces since the lab is up."""
    settings = cluster.lab.settings
    if settings.vm:
        return sorted(glob.glob(_seen(settings) + "-*"))
    paths = [os.path.join(settings.node_dir(node.spec), "upper/var/log", trace)
             for node in cluster.nodes.values() for trace in TRACES]
    return [path for path in (*paths, _seen(settings)) if os.path.exists(path)]


def heartbeats(cluster):
    """How many heartbeats the nodes have applied while both were members: {(receiver, sender's boot): count}."""
    counts = collections.Counter()
    for path in files(cluster):
        with open(path, encoding="utf-8", errors="replace") as trace:
            lines = [line for line in trace if line.endswith("\n") and '"place"' in line]
        counts.update((event["node"], event["place"].partition(".")[0])
                      for event in map(json.loads, lines) if event["kind"] == "digest")
    return counts


def forget_cluster(cluster):
    """After `cluster destroy` in containers: judges that cluster and forgets it. The next one is no fork of it."""
    expect_judged(cluster, ("S3a",))
    for path in files(cluster):
        if path.endswith(TRACES):
            os.truncate(path, 0)


def expect_judged(cluster, names):
    """The checkers pass a lab that traces nothing, too: these must have had work."""
    judged = judge(cluster)
    idle = [name for name in names if judged is not None and not judged[name]]
    if idle:
        raise AssertionError(f"the traces have nothing for the checkers {idle}")


def judge(cluster):
    """Raises AssertionError with what they have found. Returns how often each invariant was put to the test since the
    lab is up; None if nothing can be judged."""
    traces = files(cluster)
    if not traces:
        return collections.Counter()
    builds = (cluster.build_dir, *(os.path.join(ROOT, "build", preset) for preset in ("gate", "dev")))
    programs = [os.path.join(build, "tests/checker/duet-check") for build in builds]
    program = next(filter(os.path.exists, programs), None)
    if program is None:
        if os.environ.get("DUET_TEST_STRICT"):
            raise AssertionError("no duet-check: ninja -C build/gate duet-check")
        return None
    done = subprocess.run([program, *traces], capture_output=True, text=True, timeout=300, check=False)
    if done.returncode != 0:
        raise AssertionError(f"the traces of the nodes violate an invariant:\n{done.stdout[:4000]}{done.stderr[:1000]}")
    counts = collections.Counter()
    for name, count in re.findall(r" (\w+)=(\d+)", done.stdout):
        counts[name] += int(count)
    return counts
