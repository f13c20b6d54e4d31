# SPDX-License-Identifier: Apache-2.0
"""What `tools/demo simulate` shows. DUET_TOUR names the program. The checks read the events and the screens, which
come from the cores, and demand what the narration says."""

import os
import re
import select
import subprocess
import sys
import unittest
from pathlib import Path

TOUR = os.environ["DUET_TOUR"]
# lab.simulated.run() without its build.
SIMULATE = [sys.executable, "-B", "-c", "import sys; from lab import build, simulated\n"
            "build.quick = lambda targets, tell: sys.argv[1]\n"
            "sys.exit(simulated.run())", str(Path(TOUR).parents[2])]
PATIENCE = 300  # seconds; only ends a hang


class InAPipe(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        keyboard, terminal = os.openpty()  # on which nobody presses Enter
        cls.addClassCleanup(os.close, keyboard)
        cls.addClassCleanup(os.close, terminal)
        cls.text = subprocess.check_output(SIMULATE, stdin=terminal, text=True, timeout=PATIENCE)
        parts = re.split(r"^== \d/\d (.*) \(simulated\) ==$", cls.text, flags=re.MULTILINE)
        cls.scenes = dict(zip(parts[1::2], parts[2::2]))

    def check(self, title, events, health, group):
        """Demands the events in this order, and the screen. Returns the seconds until the last of the events."""
        scene = self.scenes[title]
        found = re.search("".join(rf"^ +\+([\d.]+)s +{event}(?s:.*?)" for event in events), scene, re.MULTILINE)
        self.assertTrue(found, f"{events} are not in:\n{scene}")
        self.assertIn(f"| Health: {health}", scene)
        self.assertRegex(scene, rf"\| hagroup +{' +'.join(group.split())} ")
        return float(found.groups()[-1])

    def test_it_says_that_it_is_simulated(self):
        self.assertIn("SIMULATION", self.text.splitlines()[0])

    def test_it_has_no_colours_prompts_or_names_of_the_simulator(self):
        self.assertNotRegex(self.text, r"\033|Press Enter|\b(n[12]|vm[12]|d1|sim)\b|#\d")

    def test_it_plays_every_step_of_the_tutorial(self):
        tutorial = (Path(__file__).parents[2] / "docs/start/tutorial.md").read_text(encoding="utf-8")
        steps = re.findall(r"^## \d\. (.*)$", tutorial, re.MULTILINE)
        self.assertEqual([step for step in steps if step not in self.scenes], ["Clean up"])

    def test_the_cluster_starts(self):
        self.assertRegex(self.scenes["Start the cluster"],
                         r"(?s)Health: OK.*Online: \[ server1 server4 \].*\(systemd:haproxy\):\s+Started server1")

    def test_services_are_restarted_at_once(self):
        events = ["server1  VIP started", "server1  haproxy .*exited", "server1  haproxy started"]
        self.assertLess(self.check("Break a service", events, "OK", "Started server1"), 3)
        self.assertRegex(self.scenes["Break a service"], r"Failed \d+s ago: monitor of VIP on server1")

    def test_standby_stops_before_it_starts(self):
        events = ["server1  haproxy stopped", "server1  VIP stopped", "server4  VIP started"]
        self.check("Take a node out of service", events, "OK", "Started server4")

    def test_a_power_cut_is_fenced_before_corosync_notices(self):
        events = ["server4  .*reported by its host", "server4  .*verified off", "server1  VIP started"]
        self.assertLess(self.check("Cut the power", events, "OK", "Started server1"), 1)

    def test_a_lost_cable_is_fenced_after_the_token(self):
        events = ["server1  .*verified off", "server4  VIP started"]
        self.assertAlmostEqual(self.check("Disconnect the network", events, "OK", "Started server4"), 3.5, delta=0.5)

    def test_nothing_starts_without_fencing(self):
        self.check("Make fencing impossible", ["server4  .*failed"], "DOWN", "UNKNOWN server4")
        self.assertNotIn("VIP started", self.scenes["Make fencing impossible"])

    def test_a_confirmation_starts_the_group(self):
        events = ["server4  .*confirmed", "server1  haproxy started"]
        self.assertLess(self.check("Confirm the fencing", events, "WARNING", "Started server1"), 1)
        self.check("Repair the cluster", ["server4  joined"], "OK", "Started server1")


class Surroundings(unittest.TestCase):
    def test_a_terminal_gets_one_scene_for_each_enter(self):
        keyboard, terminal = os.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        tour = self.enterContext(subprocess.Popen([TOUR], stdin=terminal, stdout=terminal, env={"TERM": "xterm"}))
        self.addCleanup(tour.kill)
        shown = b""
        for scenes in range(3):
            while shown.count(b"to quit. ") <= scenes:
                self.assertTrue(select.select([keyboard], [], [], PATIENCE)[0], shown)
                shown += os.read(keyboard, 65536)
            self.assertFalse(select.select([keyboard], [], [], 0.2)[0], "it did not wait")
            self.assertEqual(shown.count(b"(simulated)"), scenes)
            os.write(keyboard, b"\n")
        self.assertIn(b"\033[32mOK", shown)

    def test_a_reader_may_go_away(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        self.assertEqual(subprocess.call(SIMULATE, stdout=writer, timeout=PATIENCE), 0)

    def test_arguments_are_refused(self):
        done = subprocess.run([TOUR, "--fast"], capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("no arguments", done.stderr)


if __name__ == "__main__":
    unittest.main()
