# SPDX-License-Identifier: Apache-2.0
"""Commands on pseudo-terminals of their own, and a record of what those terminals showed at which time."""

import contextlib
import os
import select
import signal
import subprocess
import termios
import time
from itertools import groupby
from typing import Callable, Sequence

from lab.build import ROOT
from lab.settings import LabError

from .svg import Frame, Line, Span

COLUMNS = 100
_FRAME = 0.05  # seconds between two looks at the screens


class Pane:
    """A caption, the command line, and `rows` lines of the command's output."""

    def __init__(self, caption: str, command: str, rows: int) -> None:
        try:
            import pyte  # type: ignore[import]
        except ImportError as missing:
            raise LabError("the terminal emulator pyte is missing: apt install python3-pyte") from missing
        self._caption, self._command = caption, command
        self._screen = pyte.Screen(COLUMNS, rows)
        self._stream = pyte.ByteStream(self._screen)
        self._reader, self._terminal = os.openpty()
        termios.tcsetwinsize(self._terminal, (rows, COLUMNS))
        self._process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        """Gives a shell exactly the command that the pane shows."""
        self._process = subprocess.Popen(["bash", "-c", self._command], cwd=ROOT, start_new_session=True,
                                         env={"PATH": os.environ["PATH"], "TERM": "xterm"},
                                         stdin=self._terminal, stdout=self._terminal, stderr=self._terminal)

    def close(self) -> None:
        """Ends the command and its children."""
        if self._process and self._process.poll() is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self._process.pid, signal.SIGTERM)
            self._process.wait(30)
        os.close(self._reader)
        os.close(self._terminal)

    def text(self) -> str:
        """The output that was on the screen at the last look()."""
        return "\n".join(line.rstrip() for line in self._screen.display).rstrip()

    def look(self) -> list[Line]:
        """Reads the new output and returns the whole pane. Raises LabError if the command has failed."""
        status = self._process.poll() if self._process else None
        while select.select([self._reader], [], [], 0)[0]:
            self._stream.feed(os.read(self._reader, 65536))
        if status:
            raise LabError(f"'{self._command}' ended with {status}:\n{self.text()}")
        lines: list[Line] = [(Span(f" {self._caption}".ljust(COLUMNS), "blue", True),)]
        for number, part in enumerate(self._command.splitlines()):
            lines.append((Span("  " if number else "# ", "blue"), Span(part if self._process else "", "white")))
        for row in range(self._screen.lines):
            cells = (self._screen.buffer[row][column] for column in range(COLUMNS))
            lines.append(tuple(Span("".join(cell.data for cell in alike), *style)
                               for style, alike in groupby(cells, lambda cell: (cell.fg, cell.reverse))))
        return lines


class Recording:
    """Frames of the panes, one below the other, in real time."""

    def __init__(self, panes: Sequence[Pane]) -> None:
        self._panes = panes
        self._began = 0.0
        self.frames: list[Frame] = []

    def until(self, reached: Callable[[], bool], what: str, timeout: float = 90) -> None:
        """Records until reached() is true. Raises LabError, which names `what`, after `timeout` seconds."""
        end = time.monotonic() + timeout
        while (now := time.monotonic()) < end:
            if not self.frames:
                self._began = now
            self.frames.append(Frame(now - self._began, [line for pane in self._panes for line in pane.look()]))
            if reached():
                return
            time.sleep(_FRAME)
        screens = "\n".join(pane.text() for pane in self._panes)
        raise LabError(f"waited {timeout:.0f} s in vain for {what}; the terminals show:\n{screens}")

    def during(self, seconds: float) -> None:
        """Records for this long."""
        end = time.monotonic() + seconds
        self.until(lambda: time.monotonic() >= end, "the end of a pause")
