# SPDX-License-Identifier: Apache-2.0
"""A command in a node on a terminal of its own, for what asks questions."""

import os
import pty
import select
import subprocess
import termios
import time

from lab import procs


class Terminal:
    """Runs argv in a node with a pseudo terminal as its standard input, output and errors."""

    def __init__(self, node, argv):
        self.master, slave = pty.openpty()
        self.text = ""
        self.process = subprocess.Popen(node.command(argv), stdin=slave, stdout=slave, stderr=slave,
                                        start_new_session=True)
        os.close(slave)

    def __enter__(self):
        return self

    def __exit__(self, kind, value, trace):
        if self.process.poll() is None:
            self.process.kill()
            self.process.wait()
        os.close(self.master)
        return False

    def _read(self, seconds):
        """What is said within this time; False at the end."""
        if not select.select([self.master], [], [], seconds)[0]:
            return True
        try:
            data = os.read(self.master, 4096)
        except OSError:  # the other end was closed
            return False
        self.text += data.decode("utf-8", "replace").replace("\r\n", "\n")
        return bool(data)

    def answer(self, question, words, timeout=20, hidden=False):
        """Waits until the question stands at the end, then types the words. A `hidden` answer also waits until the
        echo is off, because switching it off drops what was typed before."""
        end = time.monotonic() + timeout
        while not self.text.endswith(question):
            if not self._read(0.2) or time.monotonic() > end:
                raise AssertionError(f"it did not ask '{question}' but said:\n{self.text}")
        if hidden:
            procs.wait_until(lambda: not termios.tcgetattr(self.master)[3] & termios.ECHO, timeout, "the echo is off")
        os.write(self.master, (words + "\n").encode())

    def finish(self, timeout=60):
        """(exit code, everything that was shown)."""
        end = time.monotonic() + timeout
        while self._read(0.2) and time.monotonic() < end:
            pass
        return self.process.wait(timeout), self.text
