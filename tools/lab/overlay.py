# SPDX-License-Identifier: Apache-2.0
"""Writable file systems over read-only layers."""

import os
import shlex
from collections.abc import Sequence


def prepare(layers: Sequence[str], base: str) -> str:
    """Makes the folders, and returns the shell command that mounts `layers` (uppermost first) on base/root. The
    changes go to base/upper."""
    for part in ("upper", "work", "root"):
        os.makedirs(os.path.join(base, part), exist_ok=True)
    options = f"lowerdir={':'.join(layers)},upperdir={base}/upper,workdir={base}/work"
    return shlex.join(["mount", "-t", "overlay", "-o", options, "overlay", f"{base}/root"])
