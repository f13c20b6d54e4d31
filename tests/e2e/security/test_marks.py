# SPDX-License-Identifier: Apache-2.0
"""A marked password in every place where a user can put one (SEC-IPC 9, SEC-SECRET 5). Each mark names its place.
Failures repeat it. What readers get, the page, the metrics, the alerts and the journal are searched."""

import os
import re

from harness.cluster import HERE
from harness.runner import expect
from lab import web

MARK = "pw0mark"
ALERT_AGENT = "/usr/local/bin/alert_echo"
ECHOED = "/var/lib/duet-alert/echoed"
READER = "setpriv --reuid=nobody --regid=nogroup --groups=duet-read"
QUESTIONS = ("status", "status --full", "status --compact", "status --check", "status --output-format=json",
             "status --output-format=xml", "events", "events -n 1000", "events -n 1000 --output-format=json", "why",
             "why echo", "why box", "why leaky", "why echoer", "why server1", "why server4", "why-not echo server4",
             "why --last-move echo", "why echo --output-format=json")
ROUTES = ("/", "/healthz", "/api/status", "/api/events", "/metrics")
UNITS = ("duetd", "duet-execd", "duet-admind", "duet-alertd", "duet-alert-runner", "duet-webd")
UNIT = f"[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sh -c 'echo error: {MARK}-unit; exit 1'\n"
HOSTS = "pcmk_host_list=server1,server4"


def _install(c):
    with open(os.path.join(HERE, "agents", "Echo"), "rb") as source:
        agent = source.read()
    for name, node in c.nodes.items():
        for path in ("/usr/lib/ocf/resource.d/labtest/Echo", "/usr/sbin/fence_echo", ALERT_AGENT):
            node.write(path, agent, 0o755)
        node.write("/etc/systemd/system/leaky.service", UNIT)
        node.write("/usr/local/bin/unready", f"#!/bin/sh\necho {MARK}-test\nexit 1\n", 0o755)
        c.sh(name, "mkdir -p /etc/duet; echo 'test unready /usr/local/bin/unready' >>/etc/duet/readiness.conf; "
                   "systemctl daemon-reload")
    web.enable(c.lab)


def _plant(c):
    for command in (
            f"alert create id=told path={ALERT_AGENT} description={MARK}-alert options login={MARK}-login "
            "meta kinds=node,fencing,resource,health,attribute",
            "alert recipient add told id=quiet value=quiet",
            "alert recipient add told id=summed value=quiet meta summary=true --force",
            f"alert recipient add told id=failing value=smtp://u:{MARK}-recipient@mail",
            f"alert create id=hook type=webhook url=http://127.0.0.1:9/services/{MARK}-webhook",
            f"node attribute server1 note={MARK}-attribute",
            f"resource defaults update note={MARK}-default --force",
            f"stonith create echoer fence_echo options={MARK}-device {HOSTS} op monitor interval=2s --no-proof",
            "stonith level add 1 server1 echoer",
            "stonith level add 2 server1 vmfence",
            "resource meta hagroup resource-stickiness=100",
            f"resource create echo ocf:labtest:Echo options=user=a,password={MARK}-parameter "
            f"op monitor interval=2s description={MARK}-operation meta description={MARK}-meta ready-test=unready "
            "--disabled",
            "constraint location echo prefers server4",
            "resource enable echo",
            "resource create leaky systemd:leaky --force"):
        c.duet("server1", command)
    c.duet("server1", ["resource", "create", "box", "ocf:labtest:Echo", f"options=-e 'DB={MARK}-quoted' x"])
    c.duet("server1", ["resource", "meta", "box", f"check-url=http://127.0.0.1:9/?token={MARK}-url", "--force",
                       f"check-text={MARK}-text", "check-start-period=1s", "migration-threshold=1"])
    c.sh("server1", f"for value in on {MARK}-agent; do /usr/libexec/duet/tools/attrd_updater -n link -U $value; done")
    c.duet("server1", ["resource", "meta", "echo", f"check-url=http://u:{MARK}-refused@h/"], check=False)


def _await_administrator(c, node, *texts):
    """An administrator sees these texts. That shows that the failures have happened, too."""
    questions = "duet status --full; duet status --output-format=json; duet events -n 1000"
    for text in texts:
        c.wait(lambda text=text: text in c.sh(node, questions, check=False), 60, f"root on {node} sees '{text}'", 1)


def _outputs(c, node):
    for words in QUESTIONS:
        yield f"duet {words}", c.sh(node, f"{READER} duet {words} 2>&1", check=False)
    for route in ROUTES:
        yield route, c.sh(node, f"curl -s -m 30 http://127.0.0.1:{web.PORT}{route}")
    yield "alerts", c.sh(node, f"cat {ECHOED}")
    queues = "import json; s = json.load(open('/var/lib/duet-alertd/state.json')); print(s['queues']['hook'])"
    yield "the webhook's queue", c.sh(node, f'python3 -c "{queues}"')
    yield "the checks' arguments", c.sh(node, "ps -ww -o args -C duet-service-check", check=False)
    selection = " ".join(f"-u {unit}" for unit in UNITS)
    yield "journal", c.sh(node, f"journalctl -a -q --no-pager {selection}")


def _expect_no_mark(c, node):
    """Returns the outputs by their source."""
    outputs = dict(_outputs(c, node))
    leaks = {source: re.findall(f".{{0,120}}{MARK}.{{0,20}}", text)[:5] for source, text in outputs.items()
             if MARK in text}
    expect(not leaks, f"{node} shows: {leaks}")
    expect(all(outputs.values()), f"no output of {[source for source, text in outputs.items() if not text]}")
    return outputs


def test_no_mark_is_public(c):
    """Readers, the page, metrics, alerts and the journal have no mark, but say what failed. Root sees the marks."""
    c.ready("server1")
    c.pair()
    _install(c)
    _plant(c)
    c.wait_started("echo", "server4", 60)
    _await_administrator(c, "server1", f"error: {MARK}-unit", f"fails: {MARK}-test", f"token={MARK}-url failed",
                         f"cannot reach smtp://u:{MARK}-recipient", f"{MARK}-agent", f"DB={MARK}-quoted")
    for node in c.nodes:
        c.sh(node, "touch /run/echo.fence-monitor /run/echo.fence-off /run/echo.fence-reboot")
    c.sh("server4", "touch /run/echo.start; rm /run/echo-echo")
    c.wait_started("echo", "server1", 60)
    _await_administrator(c, "server4", f": options={MARK}-device", f"start with user=a,password={MARK}-parameter")
    c.wait(lambda: "echo on server4: start failed" in c.sh("server4", "cat /var/lib/duet-alertd/state.json"), 60,
           "the alert of the failed start", 1)
    journal = {node: _expect_no_mark(c, node) for node in c.nodes}["server1"]["journal"]
    for value in ("on", "<hidden>"):
        expect(f"attribute link of server1 is now {value}" in journal, f"the journal lacks the value {value}")
    _check_report(c)

    # The failed stop becomes the reason of a fencing and of the moves. The first device fails, too.
    c.duet("server4", "property set stonith-action=off")
    c.sh("server1", "touch /run/echo.stop")
    c.duet("server4", "resource disable echo", check=False)
    c.wait_served("server4", 120)
    c.wait(lambda: "st_notify_fence" in c.sh("server4", f"cat {ECHOED}"), 60, "the alert of the fencing", 1)
    outputs = _expect_no_mark(c, "server4")
    for source, words in (
            ("duet events -n 1000", "resource create echo ocf:labtest:Echo options=<hidden> op monitor interval=2s"),
            ("duet events -n 1000", "start failed: error (<hidden: root sees it in duet status and duet events>)"),
            ("duet events -n 1000", "check of http://127.0.0.1:9/<hidden> failed"),
            ("/api/events", "server1 was fenced (echo on server1: stop failed with 1 (error)"),
            ("/api/status", "; to try again there: duet alert test failing"),
            ("journal", "alert failing: exit status 1: <hidden>; not sent"),
            ("journal", "root@server4 (uid 0): resource disable echo"),
            ("journal", "[whole line in /var/log/duet-execd/private.log]")):
        expect(words in outputs[source], f"{source} lacks '{words}':\n{outputs[source][-6000:]}")
    for daemon, words in (("duet-execd", f"echo start: tried user=a,password={MARK}-parameter"),
                          ("duetd", f"options={MARK}-device"),
                          ("duet-alertd", f"cannot reach smtp://u:{MARK}-recipient")):
        expect(words in c.sh("server4", f"cat /var/log/{daemon}/private.log"), f"{daemon} has not kept '{words}'")
    _check_exports(c)


def _check_report(c):
    """A report has no mark of the configuration."""
    text = c.sh("server1", "duet report /root/marks.tar.gz >/dev/null; tar -xOf /root/marks.tar.gz", timeout=180)
    leaks = re.findall(f".{{0,120}}{MARK}.{{0,20}}", text)[:5]
    expect(not leaks, f"the report has: {leaks}")
    for words in ("resource create echo ocf:labtest:Echo", "echo start: tried ", "start failed"):
        expect(words in text, f"the report lacks '{words}'")


def _check_exports(c):
    """An export has no webhook's path, and applying it keeps the path. A backup has it."""
    path = f"{MARK}-webhook"
    expect(path not in c.sh("server4", "duet export; duet export cmd; duet config; duet cluster cib"), "it is exported")
    c.sh("server4", "duet export >/root/export.json; duet config backup /root/backup.json")
    expect(not c.duet("server4", "diff -f /root/export.json").stdout, "the export differs from the configuration")
    c.duet("server4", "alert delete hook")
    c.refused("apply -f /root/export.json", "its URL is masked", "server4")
    c.duet("server4", "config restore /root/backup.json --force")
    expect(path in c.duet("server4", "alert config").stdout, "the backup has lost the URL")
