# SPDX-License-Identifier: Apache-2.0
"""Random configurations with awkward text go through each format and back."""

import json
import os
import random
import subprocess
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

PIECES = ["'", '"', "\\", "\\n", "$(touch ran)", "`touch ran`", "$HOME", " ", "\t", ";", "&amp;", "<a>", "]]>", "--",
          "=", "#", "*", "{}", "%s", "!", "@", "-", "op", "meta", "é", "\U0001F600", "\u2028", "x"]
NOT_IN_XML = ["\x01", "\x1b[2J", "\ufffe"]
EMPTY = {"schema": "duet.config/2", "name": "pair", "nodes": [{"id": 1, "name": "a"}, {"id": 2, "name": "b"}]}


def configuration(seed):
    """A random configuration. With an even seed, it has only characters that XML allows."""
    draw = random.Random(seed)

    def text():
        return "".join(draw.choices([*PIECES, *NOT_IN_XML * (seed % 2)], k=draw.randint(1, 8)))

    def pairs():
        return {f"n{number}": text() for number in range(draw.randint(1, 3))}
    names = [f"r{number}" for number in range(draw.randint(2, 4))]
    return {**EMPTY, "nodes": [{**node, "attributes": pairs()} for node in EMPTY["nodes"]],
            "resource_defaults": pairs(),
            "resources": [{"id": name, "agent": "lsb:procps", "parameters": pairs(), "meta": pairs(),
                           "operations": [{"action": "monitor", "options": {"interval": "10s", "description": text()}}]}
                          for name in names],
            "groups": [{"id": "g", "members": draw.sample(names, 2), "meta": pairs()}],
            "alerts": [{"id": "told", "type": "agent", "path": "/" + text(), "description": text(), "options": pairs(),
                        "recipients": [{"id": "to", "value": text()}]}]}


def run(folder, *command):
    done = subprocess.run(command, cwd=folder, capture_output=True, timeout=120, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{command}: {done.stderr.decode()}")
    return done.stdout


def exported(folder, file):
    config = json.loads(run(folder, os.environ["DUET"], "-f", file, "config", "--output-format=json"))
    config["resources"].sort(key=lambda resource: resource["id"])
    return config


class RoundTrip(unittest.TestCase):
    maxDiff = None

    def check(self, folder, seed):
        wanted, duet = configuration(seed), (os.environ["DUET"], "-f", "source")
        (folder / "source").write_text(json.dumps(wanted))
        stored = exported(folder, "source")
        self.assertEqual(stored["resources"][0]["parameters"], wanted["resources"][0]["parameters"])
        self.assertEqual(stored["nodes"], wanted["nodes"])

        commands = run(folder, *duet, "config", "--output-format=cmd")
        self.assertNotRegex(commands, b"[\x00-\x09\x0b-\x1f]")
        (folder / "script").write_bytes(b'duet() { "$DUET" -f copy --force "$@"; }\n' + commands)
        for shell in ("sh", "bash"):
            (folder / "copy").write_text(json.dumps(EMPTY))
            run(folder, shell, "-e", "script")
            self.assertFalse((folder / "ran").exists())
            self.assertEqual(exported(folder, "copy"), stored)

        (folder / "cib").write_bytes(run(folder, *duet, "cluster", "cib"))
        value = ElementTree.parse(folder / "cib").find(".//primitive[@id='r0']/instance_attributes/nvpair").get("value")
        if seed % 2 == 0:
            self.assertEqual(value, wanted["resources"][0]["parameters"]["n0"])
        self.assertEqual(exported(folder, "cib"), {**stored, "name": ""})  # corosync.conf has the name

    def test_seeds(self):
        for seed in range(20):
            with self.subTest(seed=seed), tempfile.TemporaryDirectory() as folder:
                self.check(Path(folder), seed)


if __name__ == "__main__":
    unittest.main()
