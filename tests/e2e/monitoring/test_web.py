# SPDX-License-Identifier: Apache-2.0
"""duet-webd as a service on real nodes, and `duet watch` on a real terminal.
Rights, JSON, a stopped cluster and bad requests."""

import json
import os
import re
import select
import time

from harness.runner import expect, figure
from harness.terminal import Terminal
from lab import web, web_load
from lab.web_load import get


def _serving(c):
    c.ready("server1")
    web.enable(c.lab)
    for node in c.nodes.values():
        c.wait(lambda node=node: get(node, "/healthz").text.startswith("DUET OK"), 10, f"{node.name}: /healthz is OK")


def _has_line(node, line):
    return line in get(node, "/metrics").text.splitlines()


def test_unit_is_opt_in_and_unprivileged(c):
    """duet-webd runs only when enabled, on loopback, with an exposure of at most 2.0, and cannot administer."""
    c.ready("server1")
    state = c.sh("server1", "systemctl is-enabled duet-webd; systemctl is-active duet-webd", check=False).split()
    expect(state == ["disabled", "inactive"], f"after the installation: {state}")
    _serving(c)
    report = c.sh("server1", "systemd-analyze security --no-pager duet-webd.service")
    score = float(re.search(r"exposure level for \S+: ([0-9.]+)", report).group(1))
    print(f"      exposure of duet-webd.service: {score} (limit 2.0)", flush=True)
    expect(score <= 2.0, report)
    process = c.sh("server1", "cat /proc/$(systemctl show -p MainPID --value duet-webd)/status")
    user = c.sh("server1", "id -u duet-web")
    expect(f"Uid:\t{user}\t{user}" in process and "CapBnd:\t0000000000000000" in process, process)
    ports = [line.split()[3] for line in c.sh("server1", "ss -Hltnp").splitlines() if "duet-webd" in line]
    expect(ports == ["127.0.0.1:9664"], f"it listens on {ports}")
    as_webd = ["setpriv", "--reuid=duet-web", "--regid=duet-web", "--groups=duet-read"]
    refused = c.server1.run([*as_webd, "duet", "node", "standby", "server4"], check=False)
    expect(refused.returncode == 77, f"its user may administer: {refused}")
    expect(get(c.server1, "/", method="POST").status == 405, "POST is not refused")
    expect(get(c.server1, "/api/status", {"Host": "rebound.example:9664"}).status == 403, "a foreign name is served")


test_unit_is_opt_in_and_unprivileged.fresh = True


def test_json_is_that_of_the_command_line(c):
    """/api/events is a reader's `duet events` byte for byte, and /api/status a reader's `duet status` but for now."""
    _serving(c)
    c.duet("server1", "resource move hagroup server4 --wait=30")
    reader = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--groups=duet-read")

    def timeless(text):
        return re.sub(r"checked \w+ ago", "checked", re.sub(r'"time": "[^"]*"', "", text, count=1))

    for name, node in c.nodes.items():
        def same(name=name, node=node):
            status, events = (node.run([*reader, "duet", what, "--output-format=json"]).stdout
                              for what in ("status", "events"))
            served = [get(node, f"/api/{what}").text for what in ("status", "events")]
            return timeless(served[0]) == timeless(status) and served[1] == events
        c.wait(same, 10, f"{name}: the same JSON", 0.3)
    expect(json.loads(get(c.server1, "/api/events").text)["events"], "there are no events to compare")


def test_answers_while_the_cluster_is_down(c):
    """A stopped cluster stays stopped although duet-webd keeps asking; /metrics says so; all recovers by itself."""
    _serving(c)
    c.pair()
    before = c.unit_start("server4", "duet-webd")
    c.duet("server4", "cluster stop")
    c.wait(lambda: _has_line(c.server4, "duet_up 0"), 5, "duet_up 0")
    time.sleep(2)  # duet-webd keeps asking meanwhile
    expect(c.sh("server4", "systemctl is-active duetd corosync", check=False).split() == 2 * ["inactive"], "restarted")
    expect(get(c.server4, "/healthz").status == 503, "/healthz does not fail")
    error, usual = get(c.server4, "/api/status"), c.duet("server4", "status --output-format=json", check=False)
    expect(error.status == 503 and list(json.loads(error.text)) == list(json.loads(usual.stdout)), error.text)
    expect(_has_line(c.server1, 'ha_cluster_pacemaker_nodes{node="server4",status="online",type="member"} 0'),
           "server1 does not report server4 as offline")
    c.duet("server4", "cluster start")
    c.wait(lambda: get(c.server4, "/healthz").text.startswith("DUET OK"), 40, "/healthz is OK again", 0.3)
    replaced = c.unit_start("server4", "duetd")
    c.sh("server4", "systemctl reload duetd")
    c.wait(lambda: c.unit_start("server4", "duetd") != replaced and get(c.server4, "/healthz").status == 200, 20,
           "it follows the new duetd", 0.3)
    expect(c.unit_start("server4", "duet-webd") == before, "duet-webd was restarted")


def test_other_address_needs_tls_and_a_token(c):
    """An open address without protection stops the start with the reason in the journal, and is not retried."""
    _serving(c)
    c.server4.write("/etc/default/duet-webd", "DUET_WEBD_OPTIONS=--listen=0.0.0.0\n")
    try:
        c.sh("server4", "systemctl restart duet-webd", check=False)
        c.wait(lambda: "needs both TLS and a token" in c.sh("server4", "journalctl -q -n 20 -u duet-webd"), 5, "reason")
        expect(c.sh("server4", "systemctl is-active duet-webd", check=False) == "failed", "it runs, or is retried")
    finally:
        c.sh("server4", "rm /etc/default/duet-webd")


def test_bad_requests_delay_no_scrape(c):
    """During 200 slow or oversized requests, and 400 slow ones, a scrape takes at most 1 s and the daemon survives."""
    _serving(c)
    before = c.unit_start("server4", "duet-webd")
    for size, slow_only in ((200, False), (400, True)):
        with web_load.crowd(c.server4, size, slow_only):
            answers = []
            for _ in range(5):
                time.sleep(0.6)  # spreads the scrapes over the life of the bad requests
                answers.append(get(c.server4, "/metrics"))
        expect(all("\nduet_up 1\n" in answer.text for answer in answers), "a scrape failed")
        figure(f"slowest scrape during {size} bad requests", max(answer.seconds for answer in answers), 1.0)
    expect(c.unit_start("server4", "duet-webd") == before, "duet-webd was restarted")


def test_watch(c):
    """duet watch follows a move, marks a duetd that is gone, and restores the terminal when q is pressed."""
    c.ready("server1")
    with Terminal(c.server4, ["env", "TERM=xterm", "NO_COLOR=1", "duet", "watch"]) as terminal:
        def shows(pattern):
            seen, end = "", time.monotonic() + 15
            while not re.search(pattern, seen):
                expect(time.monotonic() < end, f"'{pattern}' was not shown, but: {seen[-2000:]!r}")
                if select.select([terminal.master], [], [], 0.1)[0]:
                    seen += os.read(terminal.master, 65536).decode(errors="replace")

        shows(r"(?s)\x1b\[\?1049h.*LIVE.*hagroup +Started +server1")
        c.duet("server1", "resource move hagroup server4 --wait=30")
        moved = time.monotonic()
        shows(r"hagroup +Started +server4")
        figure("duet watch shows a move", time.monotonic() - moved, 1.0)
        c.sh("server4", "systemctl stop duetd")
        shows("STALE: duetd is not running")
        c.sh("server4", "systemctl start duetd")
        shows(r"(?s)LIVE.*server4 +online")
        os.write(terminal.master, b"q")
        code, rest = terminal.finish(20)
    expect(code == 0 and rest.endswith("\x1b[?1049l"), f"exit {code}: {rest[-200:]!r}")
