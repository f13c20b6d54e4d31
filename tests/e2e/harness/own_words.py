# SPDX-License-Identifier: Apache-2.0
"""After each test: readers and the journal have lost none of Duet's own words (docs/internals/adr/0062-sentences.md).
A quotation is hidden behind another mark than a text of which nobody has said who wrote it."""

from lab.lab import LabError

UNATTRIBUTED = "<hidden: text of an earlier"
READER = "timeout 5 setpriv --reuid=65534 --regid=65534 --groups=duet-read"
SEARCH = (f"{{ {READER} duet status --full; {READER} duet events -n 1000; "
          f"timeout 5 journalctl -q --no-pager -u 'duet*'; }} 2>&1 | grep -F -m 5 '{UNATTRIBUTED}'")


def judge(cluster):
    """Raises AssertionError with the first such lines. A node that is off or frozen has no readers."""
    for name, node in cluster.nodes.items():
        try:
            found = node.sh(SEARCH, check=False, timeout=20) if node.power() == "running" else ""
        except LabError:
            continue
        if UNATTRIBUTED in found:
            raise AssertionError(f"{name} hides words that quote nobody; use worded() or vouched():\n{found}")
