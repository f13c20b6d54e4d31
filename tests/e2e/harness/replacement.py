# SPDX-License-Identifier: Apache-2.0
"""Replaces a node by a freshly installed machine."""

import os
import shutil
import tempfile
from pathlib import Path

from lab import example, stock

from . import checkers


def reinstall(c, name, files=None):
    """Cuts the node's power and boots it as a stock machine (lab/stock.py) with `files`, or else the example's. Its
    traces are kept. The node must be out of the cluster, or else a fencing could power it on halfway."""
    node, settings = c.nodes[name], c.lab.settings
    if node.is_on():
        node.crash()
    folder = settings.node_dir(node.spec)
    files = {**(files or example.files(listed=False)), **checkers.node_files(settings)}
    with tempfile.TemporaryDirectory() as kept:
        for trace in checkers.TRACES:
            if os.path.exists(old := f"{folder}/upper/var/log/{trace}"):
                files[f"/var/log/{trace}"] = (shutil.copy(old, kept), 0o644)
        stock.reinstall(node, c.journal, files)
    Path(folder, "outside-cluster").touch()  # for observer.py
    node.start()
    node.wait_booted()
    c.sh(name, "systemctl is-active corosync && systemctl is-active haproxy")
