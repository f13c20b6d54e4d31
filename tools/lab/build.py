# SPDX-License-Identifier: Apache-2.0
"""Compiles Duet."""

import os

from . import procs
from .settings import LabError

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def compile_preset(preset="release", log_path=None, timeout=1500, tell=lambda text: None):
    """Configures and builds build/<preset>; returns the build directory. The output goes to log_path; tell() hears
    every few seconds how far it is."""
    folder = os.path.join(ROOT, "build", preset)
    os.makedirs(folder, exist_ok=True)
    log_path = log_path or os.path.join(folder, "build.log")
    steps = [["cmake", "--preset", preset, "-DBUILD_TESTING=OFF"],
             ["cmake", "--build", folder, "-j", str(os.cpu_count() or 2)]]
    with open(log_path, "w", encoding="utf-8") as log:
        for step in steps:
            status, tail = procs.follow(step, log, timeout, tell, r"^\[\d+/\d+\]", cwd=ROOT)
            if status != 0:
                raise LabError(f"{' '.join(step)} failed; all of it in {log_path}:\n{tail}")
    return folder
