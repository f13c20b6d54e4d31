# SPDX-License-Identifier: Apache-2.0
"""Debian's Prometheus scrapes both nodes over TLS with a token; promtool checks the metrics and the alert rules.
The dashboard's queries are tried too."""

import contextlib
import http.client
import json
import os
import re
import subprocess
import urllib.parse
from xml.etree import ElementTree

from harness.cluster import HERE
from harness.runner import expect
from lab import network, procs, web, web_load
from lab.build import ROOT

SHIPPED = os.path.join(ROOT, "daemon", "webd", "monitoring")
TOKEN = "a token for this test only"
OPTIONS = ('DUET_WEBD_OPTIONS="--listen [::] --token-file /etc/duet-webd/token\n'
           '  --tls-cert /etc/duet-webd/cert.pem --tls-key /etc/duet-webd/key.pem"\n')
# Two names of ha_cluster_exporter break Prometheus's conventions.
INHERITED = {'ha_cluster_pacemaker_config_last_change counter metrics should have "_total" suffix',
             'ha_cluster_pacemaker_fail_count non-histogram and non-summary metrics should not have "_count" suffix'}


def _shipped(name):
    with open(os.path.join(SHIPPED, name), encoding="utf-8") as text:
        return text.read()


def _protect(c):
    """Configures both nodes as duet-webd(8) says; returns the path of their certificate."""
    key, certificate = (os.path.join(c.lab.settings.data, name) for name in ("key.pem", "cert.pem"))
    names = ",".join(f"IP:{node.spec.address}" for node in c.nodes.values())
    procs.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "1", "-subj", "/CN=lab",
               "-addext", f"subjectAltName={names}", "-keyout", key, "-out", certificate])
    for node in c.nodes.values():
        for path in (key, certificate):
            with open(path, "rb") as content:
                node.write(f"/etc/duet-webd/{os.path.basename(path)}", content.read(), 0o640)
        node.write("/etc/duet-webd/token", TOKEN + "\n", 0o640)
        node.write("/etc/default/duet-webd", OPTIONS)
        node.sh("chgrp duet-web /etc/duet-webd/*; systemctl enable duet-webd; systemctl restart duet-webd")
    return certificate


@contextlib.contextmanager
def _prometheus(c, certificate):
    """Yields a function that asks Prometheus's API; it returns None while Prometheus starts."""
    settings = c.lab.settings
    targets = [f"{node.spec.address}:{web.PORT}" for node in c.nodes.values()]
    job = {"job_name": "duet", "scheme": "https", "tls_config": {"ca_file": certificate},
           "authorization": {"credentials": TOKEN}, "static_configs": [{"targets": targets}]}
    path = os.path.join(settings.data, "prometheus.yml")
    with open(path, "w", encoding="utf-8") as out:  # JSON is YAML
        json.dump({"global": {"scrape_interval": "1s", "evaluation_interval": "1s"}, "scrape_configs": [job],
                   "rule_files": [os.path.join(SHIPPED, "duet.rules.yml")]}, out)
    command = ["prometheus", f"--config.file={path}", f"--storage.tsdb.path={settings.data}/prometheus",
               "--web.listen-address=127.0.0.1:9090"]
    server = procs.spawn(network.inside(settings, command), os.path.join(settings.logs, "prometheus.log"))

    def ask(what, **parameters):
        with network.entered(f"/run/netns/{settings.netns}"):
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", 9090, timeout=30)) as connection:
                try:
                    connection.request("GET", f"/api/v1/{what}?{urllib.parse.urlencode(parameters)}")
                except ConnectionRefusedError:
                    return None
                response = connection.getresponse()
                text = response.read().decode()
        if response.status == 503:
            return None
        expect(response.status == 200, f"Prometheus refuses {parameters}: {text}")
        return json.loads(text)["data"]

    try:
        yield ask
    finally:
        server.terminate()
        server.wait(60)


def _values(ask, query):
    return [float(series["value"][1]) for series in (ask("query", query=query) or {"result": []})["result"]]


def _check_dashboard(c, ask):
    """Each variable has values and each query of each panel has data, with the variables as Grafana would fill them."""
    dashboard = json.loads(_shipped("duet-dashboard.json"))
    variables = {"$__rate_interval": "10m"}

    def filled(query):
        return re.sub(r"\$\w+", lambda found: variables[found.group(0)], query)

    for variable in dashboard["templating"]["list"]:
        if variable["type"] == "query":
            selector, label = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["query"]).groups()
            found = ask(f"label/{label}/values", **{"match[]": filled(selector)})
            expect(found, f"the variable {variable['name']} has no values")
            variables["$" + variable["name"]] = "|".join(found)
    expect(len(dashboard["panels"]) >= 10, "hardly any panel was found")
    for panel in dashboard["panels"]:
        for target in panel["targets"]:
            query = filled(target["expr"])
            series = c.wait(lambda query=query: ask("query", query=query)["result"], 10, f"data for {query}", 0.5)
            for label in re.findall(r"\{\{(\w+)\}\}", target["legendFormat"]):
                expect(label in series[0]["metric"], f"{panel['title']}: its legend needs the label {label}")


def test_clones_and_awkward_text(c):
    """Each series occurs once, and promtool and expat read a status with control characters and U+FFFE."""
    c.ready("server1")
    c.duet("server1", "resource create twin ocf:labtest:Puppet clone --wait=20")
    c.duet("server1", "constraint location hagroup rule id=public score=0 defined one")  # so the metrics have its value
    c.server1.run(["duet", "node", "attribute", "server1", "one=\x1b[2J\"\\", "other=\ufffe<&"])
    c.sh("server1", "systemctl start duet-webd")
    scrape = "curl -sf http://127.0.0.1:9664/metrics"
    c.wait(lambda: 'name="one"' in c.sh("server1", scrape, check=False), 10, "the attribute is a label")
    page = c.sh("server1", scrape) + "\n"
    series = [line.rsplit(" ", 1)[0] for line in page.splitlines() if not line.startswith("#")]
    expect(len(set(series)) == len(series) and 'duet_resource_down{resource="twin"} 0' in page, page)
    expect("[2J" in page and "\x1b" not in page, page)
    checked = subprocess.run(["promtool", "check", "metrics"], input=page, capture_output=True, text=True, check=False)
    expect(set(checked.stderr.splitlines()) <= INHERITED, checked.stderr)
    status = ElementTree.fromstring(c.duet("server1", "status xml").stdout)
    expect(status.find(".//attribute[@name='other']").get("value").endswith("<&"), "the attribute is missing")
    c.duet("server1", "node attribute server1 one= other=")
    c.duet("server1", "constraint delete public")
    c.duet("server1", "resource delete twin")


def test_promtool_accepts_rules_and_metrics(c):
    """promtool passes the tests of every alert, and finds no fault in the metrics but two inherited names."""
    tests = os.path.join(HERE, "monitoring", "rules_test.yml")
    for words in (["check", "rules", os.path.join(SHIPPED, "duet.rules.yml")], ["test", "rules", tests]):
        done = procs.run(["promtool", *words], check=False, timeout=300)
        expect(done.returncode == 0, done.stdout + done.stderr)
    with open(tests, encoding="utf-8") as text:
        tested = set(re.findall(r"alertname: (\w+)", text.read()))
    expect(tested == set(re.findall(r"- alert: (\w+)", _shipped("duet.rules.yml"))), "an alert has no test")
    c.ready("server1")
    c.duet("server1", ["node", "attribute", "server1", 'note=a"} 1 \\ <b>'])
    web.enable(c.lab)
    c.wait(lambda: 'name="note"' in web_load.get(c.server1, "/metrics").text, 10, "the attribute is a label")
    done = subprocess.run(["promtool", "check", "metrics"], input=web_load.get(c.server1, "/metrics").text, text=True,
                          capture_output=True, timeout=120, check=False)
    expect(set((done.stdout + done.stderr).strip().splitlines()) == INHERITED, done.stdout + done.stderr)


def test_prometheus_sees_a_failover(c):
    """Prometheus records a real failover and raises its alert; every rule and panel refers to data that exists."""
    c.ready("server1")
    certificate = _protect(c)
    address = f"{c.server4.spec.address}:{web.PORT}"
    for words, status in (([], "401"), (["-u", "admin:wrong"], "401"), (["-u", f"admin:{TOKEN}"], "200")):
        found = c.server1.run(["curl", "-s", "--cacert", "/etc/duet-webd/cert.pem", "-o", "/dev/null", "-w",
                               "%{http_code}", *words, f"https://{address}/"], check=False).stdout
        expect(found == status, f"curl {words}: {found}")
    expect(c.server1.run(["curl", "-s", f"http://{address}/"], check=False).returncode != 0, "plain HTTP is served")
    survivor = f'{{instance="{address}"}}'
    with _prometheus(c, certificate) as ask:
        c.wait(lambda: _values(ask, 'duet_health{state="ok"}') == [1, 1], 120, "both nodes are scraped", 0.5)
        expect(not _values(ask, "ALERTS"), f"alerts of a healthy cluster: {ask('alerts')}")
        c.server1.crash()
        c.wait(lambda: _values(ask, f"sum(duet_failover_total{survivor})") == [1], 60, "one failover is counted", 0.5)
        c.wait(lambda: _values(ask, "duet_failover_duration_seconds_count" + survivor) == [1], 60, "it has ended", 0.5)
        took = json.loads(c.duet("server4", "events --output-format=json").stdout)["fail_over"]["served_after_ms"]
        for name in ("duet_failover_duration_seconds_sum", "duet_last_failover_duration_seconds"):
            expect(_values(ask, name + survivor) == [took / 1000], f"{name} is not {took} ms")
        c.wait(lambda: _values(ask, 'ALERTS{alertname="DuetFailover",alertstate="firing"}'), 10, "DuetFailover", 0.5)
        c.wait(lambda: _values(ask, 'duet_health{state="ok"}') == [1, 1], 90, "server1 is back", 0.5)
        c.sh("server4", "systemctl kill -s KILL haproxy")  # for a fail count
        _check_dashboard(c, ask)
        known = set(ask("label/__name__/values"))
        for rule in ask("rules")["groups"][0]["rules"]:
            used = set(re.findall(r"\b(?:duet|ha_cluster)_\w+", rule["query"]))
            expect(rule["health"] == "ok" and used <= known, f"{rule['name']}: {rule['health']}, {used - known}")
