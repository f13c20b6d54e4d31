# SPDX-License-Identifier: Apache-2.0
"""The files of examples/ where the nodes expect them: the lab uses these, not copies."""

import os

from .build import ROOT

FOLDER = os.path.join(ROOT, "examples", "haproxy-pair")
IN_NODE = "/usr/local/share/haproxy-pair"
DATABASE_FOLDER = os.path.join(ROOT, "examples", "postgresql-pair")
DATABASE_IN_NODE = "/usr/local/share/postgresql-pair"


def files():
    """{path in the node: (path here, mode)}."""
    return {
        "/etc/haproxy/haproxy.cfg": (os.path.join(FOLDER, "haproxy.cfg"), 0o644),
        "/etc/rsyslog.d/10-haproxy.conf": (os.path.join(FOLDER, "rsyslog-haproxy.conf"), 0o644),
        **{f"{IN_NODE}/{name}": (os.path.join(FOLDER, name), 0o755)
           for name in ("cluster.sh", "clone.sh", "uplink.sh")},
        **{f"{DATABASE_IN_NODE}/{name}": (os.path.join(DATABASE_FOLDER, name), 0o755)
           for name in ("prepare.sh", "copy.sh", "cluster.sh")},
    }
