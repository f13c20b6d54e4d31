# SPDX-License-Identifier: Apache-2.0
"""The roles of promotable clones, as the status shows them."""


def promoted(c, clone, node="server1"):
    """The nodes on which `node` says that the clone is promoted."""
    status = c.try_status(node) or {"resources": []}
    return next((entry["promoted"] for entry in status["resources"] if entry["id"] == clone), [])


def wait_promoted(c, clone, where, timeout=30):
    """Waits until `where` says that it has the only promoted instance."""
    c.wait(lambda: promoted(c, clone, where) == [where], timeout, f"{clone} promoted on {where}")
