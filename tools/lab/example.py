# SPDX-License-Identifier: Apache-2.0
"""The files of examples/ where the nodes expect them: the lab uses these, not copies."""

import os

from .build import ROOT
from .node import Node

FOLDER = os.path.join(ROOT, "examples", "haproxy-pair")
IN_NODE = "/usr/local/share/haproxy-pair"
DATABASE_FOLDER = os.path.join(ROOT, "examples", "postgresql-pair")
DATABASE_IN_NODE = "/usr/local/share/postgresql-pair"
DISK_FOLDER = os.path.join(ROOT, "examples", "drbd-pair")
DISK_IN_NODE = "/usr/local/share/drbd-pair"


def files(listed: bool = True):
    """{path in the node: (path here, mode)}. `listed` adds a readiness.conf, which the example does not need."""
    readiness = {"/etc/duet/readiness.conf": (os.path.join(ROOT, "tools", "lab", "readiness.conf"), 0o644)}
    return {
        "/etc/haproxy/haproxy.cfg": (os.path.join(FOLDER, "haproxy.cfg"), 0o644),
        **(readiness if listed else {}),
        "/etc/rsyslog.d/10-haproxy.conf": (os.path.join(FOLDER, "rsyslog-haproxy.conf"), 0o644),
        **{f"{IN_NODE}/{name}": (os.path.join(FOLDER, name), 0o755)
           for name in ("cluster.sh", "clone.sh", "uplink.sh")},
        **{f"{DATABASE_IN_NODE}/{name}": (os.path.join(DATABASE_FOLDER, name), 0o755)
           for name in ("prepare.sh", "copy.sh", "recover.sh", "cluster.sh")},
        **{f"{DISK_IN_NODE}/{name}": (os.path.join(DISK_FOLDER, name), 0o755) for name in ("prepare.sh", "cluster.sh")},
    }


def run(node: Node, script: str, tool: str, **variables: str) -> None:
    """A script of an example. With the tool "pcs" it configures Pacemaker, for the words are the same."""
    other_manager = f"sed -e 's/^duet /pcs /' -e 's/ duetd$/ pacemaker/' {script} | sh"
    node.run(["sh", "-c", other_manager if tool == "pcs" else script], timeout=180, env=variables)
