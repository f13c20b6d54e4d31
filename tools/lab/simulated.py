# SPDX-License-Identifier: Apache-2.0
"""`tools/demo simulate`: the tutorial's failures in the simulator (tests/tour), which needs no root."""

import os
import signal
import subprocess

from . import build
from .lab import Progress
from .settings import LabError


def run() -> int:
    """Builds the tour, plays it on this terminal and returns its exit code."""
    progress = Progress()
    with progress.step("build the simulator (log: build/gate/build.log)"):
        folder = build.quick(["duet-tour"], tell=progress.say)
    try:
        status = subprocess.run([os.path.join(folder, "tests", "tour", "duet-tour")], check=False).returncode
    except KeyboardInterrupt:  # unlike the real demo, this leaves nothing to undo
        print()
        return 128 + signal.SIGINT
    if status == -signal.SIGPIPE:  # the reader went away (| head)
        return 0
    if status < 0:
        raise LabError(f"the simulator was ended by {signal.Signals(-status).name}")
    return status
