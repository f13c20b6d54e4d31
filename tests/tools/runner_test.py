# SPDX-License-Identifier: Apache-2.0
"""The command line of tests/e2e/run."""

import signal
import subprocess
import sys
import unittest
from pathlib import Path

from harness import runner

# This program runs one test in a mock lab. SIGTERM arrives during the test, and again during the cleanup.
TERMINATED = """
import signal
from unittest import mock
from harness import runner

def terminate(*_):
    signal.raise_signal(signal.SIGTERM)

def close():
    terminate()
    print("the lab is down")

runner.Cluster = lambda *_: mock.Mock(close=close)
runner.discover = lambda *_: [("test_file", "test_one", terminate)]
runner.command_line()
"""

# This program runs one test in a mock lab. The test fails, and then its own cleanup fails.
FAILED_TWICE = """
from unittest import mock
from harness import runner

def test(_):
    try:
        raise runner.LabError("the node did not boot") from TimeoutError()
    finally:
        runner.expect(False, "the setting was not restored")

runner.Cluster = mock.Mock()
runner.keep_logs = lambda *_: "logs"
runner.discover = lambda *_: [("test_file", "test_one", test)]
runner.command_line()
"""


def python(*arguments):
    return subprocess.run([sys.executable, "-B", *arguments], capture_output=True, text=True, timeout=300, check=False)


def listed(*options):
    done = python(Path(runner.HERE, "run"), "--list", *options)
    return [line.partition(":")[0] for line in done.stdout.splitlines()]


class CommandLine(unittest.TestCase):
    def test_each_pattern_adds_tests(self):
        names = [f"{file}.{name}" for file, name, _ in runner.of_the_gate()]
        self.assertLessEqual({names[0], names[-1]}, set(listed("-k", names[0], "-k", names[-1])))
        self.assertNotIn(names[0], listed("-k", names[-1]))

    def test_a_pattern_that_matches_no_test_is_an_error(self):
        done = python(Path(runner.HERE, "run"), "--list", "-k", "test_", "-k", "no_such_test")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("no test matches -k no_such_test", done.stderr)

    def test_a_failed_cleanup_does_not_hide_the_first_error(self):
        done = python("-c", FAILED_TWICE)
        self.assertRegex(done.stdout, r"FAIL .*\n +the node did not boot\n +the setting was not restored\n")
        self.assertIn("0 passed, 1 failed", done.stdout)

    def test_sigterm_takes_the_lab_down(self):
        done = python("-c", TERMINATED)
        self.assertEqual((done.returncode, done.stdout), (128 + signal.SIGTERM, "the lab is down\n"), done.stderr)


if __name__ == "__main__":
    unittest.main()
