# SPDX-License-Identifier: Apache-2.0
"""The command line of tests/e2e/run."""

import contextlib
import io
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from harness import runner
from lab import timing, watch
from suite import command, real_nodes, run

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

# This program runs tests in a mock lab, which remembers the tests that have used it.
ORDER = """
from unittest import mock
from harness import runner

used, tries = [], []

def tidy(_):
    used.append(1)

def needs_a_fresh_lab(_):
    runner.expect(not used, "left over")

def unsteady(_):
    tries.append(1)
    runner.expect(len(tries) > 1, "bad luck")

def wrong(_):
    runner.expect(False, "always")

runner.Cluster = lambda *_: mock.Mock(nodes={}, fresh=lambda _: used.clear(), turn_into=lambda _: False,
                                      two_hosts=False)
runner.checkers = mock.Mock()
runner.keep_logs = lambda _, name: name
runner.discover = lambda *_: [("file", test.__name__, test) for test in (tidy, needs_a_fresh_lab, unsteady, wrong)]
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

    def test_a_failed_test_is_tried_again_and_the_summary_has_the_outcome(self):
        printed = io.StringIO()
        with tempfile.TemporaryDirectory() as logs, mock.patch.object(command, "LOGS", logs), \
                contextlib.redirect_stdout(io.StringIO()):
            count = real_nodes._run_file("order", [sys.executable, "-B", "-c", ORDER], 300)
        with contextlib.redirect_stdout(printed):
            run._print_failures({"end to end": count})
        self.assertEqual((count.passed, count.failed), (1, 3))
        self.assertRegex(printed.getvalue(),
                         r"file.needs_a_fresh_lab \(passed on a fresh lab; it may depend on the tests .*left over.*\n"
                         r" +file.unsteady \(passed on a fresh lab; .* by chance\).*bad luck.*\n"
                         r" +file.wrong \(failed again on a fresh lab\).*always")

    def test_a_lab_that_is_kept_stays_as_the_failure_left_it(self):
        done = python("-c", ORDER, "--keep")
        self.assertIn("FAIL  file.needs_a_fresh_lab", done.stdout)
        self.assertNotIn("again", done.stdout.lower())

    def test_sigterm_takes_the_lab_down(self):
        done = python("-c", TERMINATED)
        self.assertEqual((done.returncode, done.stdout), (128 + signal.SIGTERM, "the lab is down\n"), done.stderr)


class Times(unittest.TestCase):
    @staticmethod
    def seen(word="ok", holder="server1"):
        """A pause of 5 s, in which one request ended with `word` and `holder` had the address."""
        pictures = [(moment, {node: str(int(node == has)) for node in ("server1", "server4")})
                    for moment, has in ((0, "server1"), (1, holder))]
        return watch.Seen([(1, 1, "ok"), (2, 6, word), (6, 6, "ok")], pictures, 9, 5, 0, [], 0.01, 6)

    def test_a_slow_machine_fails_only_where_times_are_judged(self):
        for slow in (lambda: timing.record("gap", 100, 0.7), self.seen().check_exclusive,
                     self.seen().check_undisturbed, self.seen("TIMEOUT").check_undisturbed):
            with mock.patch.object(timing, "JUDGED", False):
                slow()
            with mock.patch.object(timing, "JUDGED", True):
                self.assertRaises((AssertionError, runner.LabError), slow)

    def test_a_disturbed_service_fails_everywhere(self):
        for seen in (self.seen("ECONNREFUSED"), self.seen(holder="server4"), self.seen(holder=None)):
            self.assertRaises(runner.LabError, seen.check_undisturbed)


if __name__ == "__main__":
    unittest.main()
