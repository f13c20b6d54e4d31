# SPDX-License-Identifier: Apache-2.0
"""When debian/refuse-older.sh lets a package install. Scripts stand in for systemctl and duet; the upgrade tests use
the real ones."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FLOOR = re.search(r'oldest_release = "(.*)"', (ROOT / "core/model/features.hpp").read_text(encoding="utf-8")).group(1)
BESIDE = "echo '  * server4 runs an older version of duet ({}) than server1: newer features are unavailable'"


def install(state, version, answer="true"):
    """(exit status, what is printed) on a node with that state of duetd, whose duet runs `answer` for any question."""
    with tempfile.TemporaryDirectory() as folder:
        scripts = {"systemctl": f"echo {state}",
                   "duet": f'[ "$1" != --version ] || exec echo duet {version}\n{answer}'}
        for name, script in scripts.items():
            Path(folder, name).write_text(f"#!/bin/sh\n{script}\n", encoding="ascii")
            Path(folder, name).chmod(0o755)
        done = subprocess.run(["sh", "-e", ROOT / "debian/refuse-older.sh"], capture_output=True, text=True,
                              timeout=120, env={"PATH": f"{folder}:{os.defpath}"}, check=False)
    return done.returncode, done.stderr


class Preinst(unittest.TestCase):
    def test_a_running_older_node_is_refused(self):
        for state, version in (("active", "0.5.0"), ("activating", "0.1.0")):
            status, said = install(state, version)
            self.assertEqual(status, 1)
            self.assertIn(f"with duet {version}", said)
            self.assertIn(f"upgrade to {FLOOR} first", said)

    def test_a_running_older_peer_is_refused(self):
        status, said = install("active", FLOOR, BESIDE.format("0.5.0"))
        self.assertEqual(status, 1)
        self.assertIn("server4 runs an older version of duet (0.5.0)", said)

    def test_the_floor_and_later_versions_install(self):
        for version in (FLOOR, "0.10.0", "10.1.0"):
            self.assertEqual(install("active", version, BESIDE.format(version)), (0, ""))

    def test_a_stopped_pair_installs(self):
        status, said = install("inactive", "0.5.0", "echo '    version: 0.5.0'; echo '    version: 0.5.0'")
        self.assertEqual(status, 0)
        self.assertIn("Upgrade it before you start the cluster here", said)
        self.assertEqual(install("inactive", "0.5.0", "echo '    version: 0.5.0'; echo '    version: 0.7.0'"), (0, ""))

    def test_no_answer_installs(self):
        for answer in ("exec sleep 600", "exit 69"):
            self.assertEqual(install("active", FLOOR, answer), (0, ""))


if __name__ == "__main__":
    unittest.main()
