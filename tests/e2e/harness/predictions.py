# SPDX-License-Identifier: Apache-2.0
"""What Debian's crm_simulate and `duet simulate --cib` make of a CIB, in one form: a set of facts such as "a@n1",
"b1@n2 promoted", "stop a@n2" and "fence n2"."""

import json
import os
import subprocess
from pathlib import Path
from xml.etree import ElementTree

from lab import rootfs

from .random_cib import NODES, RandomCib
from .runner import expect

MOST_TRANSITIONS = 6


class Scheduler:
    """crm_simulate from the root of the lab's Pacemaker nodes, on files in `folder`."""

    def __init__(self, folder):
        self.folder, self.root = Path(folder), rootfs.ensure("pacemaker")[0]

    def run(self, cib, *options):
        """Runs crm_simulate and returns (its output, the resulting CIB)."""
        (self.folder / "in.xml").write_bytes(cib)
        script = 'mount --bind "$1" "$0/tmp" && shift && exec chroot "$0" /usr/sbin/crm_simulate "$@"'
        done = subprocess.run(["unshare", "--mount", "--net", "sh", "-c", script, self.root, self.folder,
                               "--xml-file=/tmp/in.xml", "--save-output=/tmp/out.xml", "--output-as=xml", *options],
                              capture_output=True, timeout=60, check=False, env={"PATH": os.environ["PATH"]})
        expect(done.returncode == 0, f"crm_simulate {options}: {done.stdout[-600:]} {done.stderr[-600:]}")
        return ElementTree.fromstring(done.stdout), (self.folder / "out.xml").read_bytes()

    def case(self, seed):
        """A CIB whose history this scheduler has written."""
        cib = RandomCib(seed)
        settled = self.run(ElementTree.tostring(cib.root), "--simulate", *(f"--node-up={node}" for node in NODES))[1]
        cib.root = ElementTree.fromstring(settled)
        faults = cib.disturb()
        return self.run(ElementTree.tostring(cib.root), *faults)[1] if faults else ElementTree.tostring(cib.root)

    def facts(self, cib):
        """The facts that crm_simulate predicts, over as many transitions as the cluster needs to settle."""
        found = set()
        for _ in range(MOST_TRANSITIONS):
            answer, cib = self.run(cib, "--simulate")
            steps = {f"fence {step.get('target')}" for step in answer.findall("transition/fencing_action")}
            steps |= {f"{step.get('op')} {step.get('resource').split(':')[0]}@{step.get('node')}"
                      for step in answer.findall("transition/rsc_action") if step.get("op") != "monitor"}
            if not steps:
                break
            found |= {step for step in steps if step.startswith(("stop", "fence"))}
        for resource in answer.findall("revised_cluster_status/resources//resource"):
            for node in resource.findall("node"):
                place = f"{resource.get('id').split(':')[0]}@{node.get('name')}"
                is_promoted = resource.get("role") in ("Promoted", "Master")
                found.add(place + (" failed" if resource.get("failed") == "true" else " promoted" * is_promoted))
        return {fact for fact in found if "plug@" not in fact}


def duets_facts(program, path):
    """The facts that `duet simulate` predicts for the CIB file at `path`."""
    done = subprocess.run([program, "simulate", "--cib", path, "--output-format=json"], capture_output=True, text=True,
                          timeout=60, check=False)
    expect(done.stdout, done.stderr)
    answer = json.loads(done.stdout)
    return {*answer["unsupported"], *(f"fence {node}" for node in answer["fenced"]),
            *(f"stop {step['resource']}@{step['node']}" for step in answer["actions"] if step["action"] == "stop"),
            *(f"{name}@{node}" + " promoted" * (role == "Promoted")
              for name, places in answer["final"].items() for node, role in places.items())}


def difference(theirs, ours):
    """Lists facts that only Pacemaker has with "-", and facts that only Duet has with "+". A failed resource that is
    never stopped may or may not still run, so either answer is accepted."""
    open_places = {fact.split()[0] for fact in theirs if fact.endswith(" failed")}
    return ", ".join(("-" if fact in theirs else "+") + fact
                     for fact in sorted(theirs ^ ours) if fact.split()[0] not in open_places)
