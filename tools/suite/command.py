# SPDX-License-Identifier: Apache-2.0
"""Running one command of the suite: output into a log, progress on the terminal, a limit in time."""

import os
import re
import signal
import subprocess
import threading
import time

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
LOGS = os.path.join(ROOT, "build", "test-logs")
BEGAN = time.monotonic()
# What a line of output says about how far the command is: ninja, ctest, the end-to-end runner.
_PROGRESS = re.compile(r"^\[(\d+/\d+)\]|^\s*(\d+/\d+) Test\s|^(PASS|FAIL)  (\S+)")
_REPORT_EVERY = 15.0  # seconds between two signs of life
_running = set()
_ending = threading.Event()


def say(text):
    """One line with the time since the beginning."""
    elapsed = int(time.monotonic() - BEGAN)
    print(f"[{elapsed // 60:2d}:{elapsed % 60:02d}] {text}\n", end="", flush=True)  # in one piece: two threads speak


class Ended:
    """How a command ended: exit status (None: killed at its limit), its output, where the log is."""

    def __init__(self, status, output, log):
        self.status, self.output, self.log = status, output, log

    @property
    def ok(self):
        """It ended by itself, with status 0."""
        return self.status == 0

    def tail(self, lines=25):
        """The last lines, for people."""
        return "\n".join(self.output.rstrip().splitlines()[-lines:])


def _kill_group(child):
    try:
        os.killpg(child.pid, signal.SIGTERM)
        child.wait(timeout=10)
    except ProcessLookupError:
        return
    except subprocess.TimeoutExpired:
        os.killpg(child.pid, signal.SIGKILL)


def end_all():
    """Ends the commands of all threads, and each that they begin from now on."""
    _ending.set()
    for child in list(_running):
        _kill_group(child)


def _stop_if_ending() -> None:
    """A command that end_all() has killed has no result, so its thread stops, too."""
    if _ending.is_set():
        raise KeyboardInterrupt


def _start(argv: list[str], cwd: str) -> subprocess.Popen[str]:
    """The caller takes it out of _running."""
    child = subprocess.Popen(argv, cwd=cwd, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                             text=True, errors="replace", start_new_session=True)
    _running.add(child)
    if _ending.is_set():
        _kill_group(child)
    return child


def capture(argv: list[str], cwd: str, timeout: float) -> tuple[int, str]:
    """As run(), but without a log: (exit status, output). Raises subprocess.TimeoutExpired."""
    with _start(argv, cwd) as child:
        try:
            output = child.communicate(timeout=timeout)[0]
        except subprocess.TimeoutExpired:
            _kill_group(child)
            raise
        finally:
            _running.discard(child)
    _stop_if_ending()
    return child.returncode, output


def run(name, argv, timeout):
    """Runs argv in the checkout. Everything that it starts ends with it at the limit of `timeout` seconds."""
    os.makedirs(LOGS, exist_ok=True)
    log_path = os.path.join(LOGS, name.replace(" ", "-").replace("/", "-") + ".log")
    with open(log_path, "w", encoding="utf-8", buffering=1) as log:  # by lines: people follow it
        log.write(f"$ {' '.join(argv)}\n")
        child = _start(argv, ROOT)
        killed = threading.Event()

        def limit():
            killed.set()
            _kill_group(child)

        timer = threading.Timer(timeout, limit)
        timer.start()
        output, reported = [], time.monotonic()
        try:
            for line in child.stdout:
                log.write(line)
                output.append(line)
                match = _PROGRESS.match(line)
                if match and time.monotonic() - reported >= _REPORT_EVERY:
                    say(f"  {name}: {next(group for group in reversed(match.groups()) if group)}")
                    reported = time.monotonic()
            child.wait()
        except KeyboardInterrupt:
            _kill_group(child)
            raise
        finally:
            timer.cancel()
            _running.discard(child)
            child.stdout.close()
        if killed.is_set():
            output.append(f"killed: not ended after {timeout} s\n")
            log.write(output[-1])
    _stop_if_ending()
    return Ended(None if killed.is_set() else child.returncode, "".join(output), os.path.relpath(log_path, ROOT))
