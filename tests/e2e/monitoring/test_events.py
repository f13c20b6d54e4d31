# SPDX-License-Identifier: Apache-2.0
"""The history of events: typed, and still there after a restart, a reboot and a full disk."""

import json

from harness.runner import expect


def _events(c, node):
    return json.loads(c.duet(node, "events --output-format=json").stdout)["events"]


def _fencings(c, node):
    return [event for event in _events(c, node) if (event["action"], event["result"]) == ("fence", "ok")]


def test_events_survive(c):
    """The survivor's record of a fencing outlasts a new duetd and its own power cut, and the numbers continue."""
    c.ready("server1")
    c.server1.crash()
    c.wait_served("server4", 40)
    c.ready("server4")
    fenced = _fencings(c, "server4")
    expect([event["node"] for event in fenced] == ["server1"], f"fencings: {fenced}")
    before = _events(c, "server4")
    started = c.unit_start("server4", "duetd")
    c.sh("server4", "systemctl reload duetd")
    c.wait(lambda: c.unit_start("server4", "duetd") != started, 10, "a new duetd")
    c.wait_online(30)
    expect(_events(c, "server4")[:len(before)] == before, "a restart changed the history")
    c.server4.crash()
    c.wait_served("server1", 40)
    c.ready("server1")
    after = _events(c, "server4")
    expect(after[:len(before)] == before, "a reboot changed the history")
    numbers = [event["number"] for event in after]
    expect(len(after) > len(before) and numbers == sorted(set(numbers)), f"numbers: {numbers}")


def test_events_on_a_full_disk(c):
    """Events that the disk has no room for stop no takeover, and are written when there is room again."""
    c.ready("server1")
    c.sh("server4", "systemctl stop duetd; rm /var/lib/duet/events; systemctl start duetd", timeout=60)
    c.fill_store("server4")
    for _ in range(20):  # until the last block of the file is full, too
        c.duet("server1", "resource refresh hagroup")
    c.server1.crash()
    c.wait_served("server4", 40)
    journal = "journalctl -q --no-pager -u duetd"
    expect("the event history on disk is incomplete" in c.sh("server4", journal), "the disk was not full")
    c.sh("server4", "rm /var/lib/duet/filler")
    c.wait(lambda: "the event history is being stored again" in c.sh("server4", journal), 20, "events are stored", 0.5)
    c.ready("server4")
    c.sh("server4", "systemctl restart duetd", timeout=60)
    c.wait_online(30)
    expect(len(_fencings(c, "server4")) == 1, f"events: {_events(c, 'server4')}")


test_events_on_a_full_disk.fresh = True
