# SPDX-License-Identifier: Apache-2.0
"""Alerts on real nodes: Debian's agents, a webhook receiver on each node's loopback address, agents that hang."""

import hashlib
import hmac
import json
import os
import re
import tempfile
import time

from harness.cluster import HERE
from harness.runner import expect, figure
from harness.watch import Watch
from lab import network, procs, rootfs
from lab.settings import HOST_IP

LOG = "/var/log/cluster-alerts.log"
TOLD = "/var/lib/duet-alert/told"
HOOK = "/var/lib/hook"
SECRET = "canary-of-the-webhook"
# A real sendmail is setuid or setgid, so this fake also records whether such a program would gain its privileges.
SENDMAIL = '#!/bin/sh\n{ cat; id -un; grep NoNewPrivs /proc/self/status; echo ---; } >>"$HOME/mail"\n'


def _without_alerts(c):
    c.ready("server1")
    for alert in json.loads(c.duet("server1", "alert --output-format=json").stdout)["alerts"]:
        c.duet("server1", f"alert delete {alert['id']}")
    c.pair()


def _text(c, node, path):
    return c.sh(node, f"cat {path} 2>/dev/null", check=False)


def _reasons(c, node):
    return " | ".join(reason["text"] for reason in c.status(node)["health"]["reasons"])


def _certificates():
    """A test authority, and the receiver's certificates with their keys: good, for another name, and self-signed."""
    with tempfile.TemporaryDirectory() as folder:
        def make(name, *more):
            key, certificate = (os.path.join(folder, name + end) for end in (".key", ".crt"))
            procs.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                       "-subj", f"/CN={name}", "-keyout", key, "-out", certificate, *more])
            with open(certificate, encoding="ascii") as public, open(key, encoding="ascii") as private:
                return public.read() + ("" if name == "ca" else private.read())
        signed = ("-CA", os.path.join(folder, "ca.crt"), "-CAkey", os.path.join(folder, "ca.key"))
        loopback = ("-addext", "subjectAltName=IP:127.0.0.1")
        return {"ca": make("ca"), "good": make("good", *signed, *loopback), "unsigned": make("unsigned", *loopback),
                "misnamed": make("misnamed", *signed, "-addext", "subjectAltName=DNS:other.example")}


def _start_receiver(c, node):
    c.sh(node, f"systemctl stop hook; systemd-run --unit=hook --collect python3 {HOOK}/receiver.py {HOOK}")
    c.wait(lambda: ":8443" in c.sh(node, "ss -Hltn"), 20, "the receiver listens", 0.2)


def _create_webhook(c, meta=""):
    with open(os.path.join(HERE, "agents", "webhook_receiver.py"), encoding="utf-8") as source:
        files = {"receiver.py": source.read(), "status": "200", "requests": "", "key": SECRET}
    certificates = _certificates()
    files.update({f"{name}.pem": text for name, text in certificates.items()}, **{"server.pem": certificates["good"]})
    for name, node in c.nodes.items():
        for file, text in files.items():
            node.write(f"{HOOK}/{file}", text)
        _start_receiver(c, name)
    c.duet("server1", f"alert create id=hook type=webhook url=https://127.0.0.1:8443/duet ca-file={HOOK}/ca.pem "
                      f"secret=@{HOOK}/key token=@{HOOK}/key {meta}")


def _posted(c, node):
    """The bodies that the node's receiver has accepted; each must be signed and carry the token."""
    bodies = []
    for line in _text(c, node, f"{HOOK}/requests").split():
        head, body = bytes.fromhex(line).split(b"\r\n\r\n", 1)
        signature = hmac.new(SECRET.encode(), body, hashlib.sha256).hexdigest()
        for header in (f"X-Duet-Signature: sha256={signature}", f"Authorization: Bearer {SECRET}"):
            expect(header in head.decode().split("\r\n"), f"no {header} in {head}")
        bodies.append(json.loads(body))
    return bodies


def _install_samples(c):
    samples = os.path.join(rootfs.ensure("pacemaker")[0], "usr/share/pacemaker/alerts")
    for name, node in c.nodes.items():
        for agent in ("alert_file.sh", "alert_smtp.sh"):
            with open(os.path.join(samples, agent + ".sample"), "rb") as sample:
                node.write(f"/usr/local/bin/{agent}", sample.read(), 0o755)
        node.write("/usr/sbin/sendmail", SENDMAIL, 0o755)
        c.sh(name, f"install -m 640 -o duet-alert /dev/null {LOG}")


def test_failover_is_told(c):
    """Debian's file agent logs each step of a failover once. Its SMTP agent and a webhook get one summary."""
    _without_alerts(c)
    _install_samples(c)
    for line in ("create id=log path=/usr/local/bin/alert_file.sh", f"recipient add log value={LOG}",
                 "create id=mail path=/usr/local/bin/alert_smtp.sh options email_sender=ha@example.org",
                 "recipient add mail value=ops@example.org meta summary=true"):
        done = c.duet("server1", f"alert {line}")
        expect("Warning" not in done.stderr, done.stderr)
    _create_webhook(c, "meta summary=true")
    tested = c.duet("server4", "alert test").stdout
    expect(tested.count("sent from server4") == 3, tested)
    expect("Attribute 'alert-test' on node 'server4'" in _text(c, "server4", LOG), _text(c, "server4", LOG))
    c.sh("server4", f": >{LOG}; : >{HOOK}/requests; rm /var/lib/duet-alert/mail")

    c.duet("server1", "property set stonith-action=off")
    cut = c.server1.crash()
    c.wait_served("server4", 40)
    c.wait(lambda: _posted(c, "server4"), 30, "the summary", 0.2)
    figure("power cut to the summary at the receiver", time.time() - cut)
    time.sleep(8)  # long enough for a duplicate summary to arrive
    lines = [line.split(": ", 1)[1] for line in _text(c, "server4", LOG).splitlines()]
    steps = [re.sub(r" \(ref=\d+\)", "", line) for line in lines if not line.endswith("'DOWN'")]
    expect(steps == ["Node 'server1' is now 'lost'",
                     "Fencing Operation off of server1 by server4 for duetd@server4: OK",
                     "Resource operation 'start' for 'VIP' on 'server4': ok",
                     "Resource operation 'start' for 'haproxy' on 'server4': ok",
                     "Attribute 'cluster-health' on node 'server4' was updated to 'WARNING'"], f"the log has {lines}")
    mail = _text(c, "server4", "/var/lib/duet-alert/mail")
    cluster = c.status("server4")["cluster"]["name"]
    subject = rf"Subject: \S+ {cluster}: Fencing .*hagroup started on server4.*health is WARNING"
    expect(mail.count("---") == 1 and re.search(subject, mail) and "To: ops@example.org" in mail, mail)
    expect("\nduet-alert\nNoNewPrivs:\t0" in mail, mail)
    posted = _posted(c, "server4")
    expect([body["kind"] for body in posted] == ["summary"] and posted[0]["summary"]["served"], f"posted: {posted}")

    c.ready("server4")
    c.wait(lambda: "updated to 'OK'" in _text(c, "server4", LOG), 20, "health OK is told", 0.5)
    expect("Node 'server1' is now 'member'" in _text(c, "server4", LOG), _text(c, "server4", LOG))
    expect("Fencing" not in _text(c, "server1", LOG), f"the fenced node told: {_text(c, 'server1', LOG)}")
    c.duet("server1", "property unset stonith-action")


def test_webhook(c):
    """A webhook is signed and refuses bad certificates. What a receiver misses reaches it after a reboot."""
    _without_alerts(c)
    _create_webhook(c, "meta kinds=resource")
    for node in c.nodes:
        c.duet(node, "alert test hook")
        expect([body["kind"] for body in _posted(c, node)] == ["test"], f"{node} posted {_posted(c, node)}")
    for change, error in (("cp unsigned.pem server.pem", "certificate"), ("cp misnamed.pem server.pem", "subject name"),
                          ("cp good.pem server.pem; echo 503 >status", "HTTP status 503")):
        c.sh("server1", f"cd {HOOK}; {change}")
        done = c.duet("server1", "alert test", check=False)
        expect(done.returncode == 1 and error in done.stdout, f"{change}: {done.stdout}{done.stderr}")
    expect(len(_posted(c, "server1")) == 1, "a receiver with a bad certificate got a request")

    c.sh("server1", f"systemctl stop hook; echo 200 >{HOOK}/status")
    c.duet("server1", "resource restart haproxy")
    c.wait(lambda: re.search("alert hook failed on server1: .*connect", _reasons(c, "server4")), 15, "server4 knows")
    state = "/var/lib/duet-alertd/state.json"
    c.wait(lambda: "haproxy on server1: started" in _text(c, "server1", state), 15, "the queue is stored")
    c.server1.crash()
    c.wait_served("server4", 40)
    c.wait(c.server1.is_on, 40, "server1 is on again")
    c.server1.wait_booted(40)
    _start_receiver(c, "server1")
    c.wait(lambda: len(_posted(c, "server1")) >= 3, 60, "the queue is delivered", 0.5)
    actions = [body["event"]["action"] for body in _posted(c, "server1")[1:]]
    expect(actions == ["stop", "start"], f"delivered: {actions}")
    c.wait_online(40)
    c.wait_settled()
    for node in c.nodes:
        seen = c.sh(node, "(duet config; duet export; journalctl -q --no-pager; cat /var/lib/duet/*) | tr -cd a-z-")
        expect(SECRET not in seen, f"{node} shows the secret")


def test_chat_services(c):
    """Slack and Teams get plain text. The URL's path shows nowhere, and Retry-After is honoured."""
    _without_alerts(c)
    _create_webhook(c, "meta kinds=attribute")
    c.duet("server1", "alert update hook format=slack url=https://127.0.0.1:8443/services/canar%79path")
    c.duet("server1", "alert recipient add hook value=https://127.0.0.1:8443/?sig=canarypath options format=teams")
    for node in c.nodes:
        c.duet(node, "alert test")
        c.sh(node, f"echo 429 >{HOOK}/status; : >{HOOK}/requests; systemctl start duet-webd")
    # Alerts have the value of an attribute that a rule reads.
    c.duet("server1", "constraint location hagroup rule id=noted score=0 defined note")
    began = time.monotonic()
    c.duet("server1", "node attribute server1 'note=<!channel>'")
    c.wait(lambda: _reasons(c, "server1").count("429: POST <hidden>") == 2, 15, "the health shows the answers", 0.2)
    for node in c.nodes:
        c.sh(node, f"echo 200 >{HOOK}/status")
    c.wait(lambda: len(_posted(c, "server1") + _posted(c, "server4")) == 2, 30, "both are delivered", 0.3)
    expect(time.monotonic() - began > 8, "Retry-After was ignored")
    slack, teams = sorted(_posted(c, "server1") + _posted(c, "server4"), key=lambda body: "type" in body)
    expect(slack["text"].endswith("&lt;!channel&gt;") and slack["mrkdwn"] is False, f"{slack}")
    expect(teams["attachments"][0]["content"]["body"][0]["inlines"][0]["text"].endswith("<!channel>"), f"{teams}")
    for node in c.nodes:
        seen = c.sh(node, "set -e; curl -sf http://127.0.0.1:9664/; duet events; journalctl -q --no-pager; "
                          "duet export; duet export cmd; duet cluster cib; "
                          "duet report /root/chat.tar.gz; tar -xOf /root/chat.tar.gz; systemctl stop duet-webd")
        expect("canarypath" not in seen and SECRET not in seen, f"{node}: {re.findall('.*canary.*', seen)}")
    c.duet("server1", "node attribute server1 note=")
    c.duet("server1", "constraint delete noted")


def test_alertmanager(c):
    """Debian's Alertmanager says why it refuses Duet's own payload, and lists the alert in its format."""
    _without_alerts(c)
    settings, url = c.lab.settings, f"http://{HOST_IP}:9093/api/v2/alerts"
    with open(f"{settings.data}/alertmanager.yml", "w", encoding="utf-8") as out:
        json.dump({"route": {"receiver": "nobody"}, "receivers": [{"name": "nobody"}]}, out)
    command = ["prometheus-alertmanager", f"--config.file={out.name}", f"--storage.path={settings.data}/alertmanager",
               f"--web.listen-address={HOST_IP}:9093", "--cluster.listen-address="]
    server = procs.spawn(network.inside(settings, command), os.path.join(settings.logs, "alertmanager.log"))
    try:
        c.wait(lambda: c.sh("server1", f"curl -sf {url}", check=False) == "[]", 30, "Alertmanager answers", 0.3)
        c.duet("server1", f"alert create id=am type=webhook url={url} meta kinds=fencing")
        refused = c.duet("server1", "alert test", check=False).stdout
        expect("HTTP status 400" in refused and "cannot unmarshal" in refused, refused)
        c.duet("server1", "alert update am format=alertmanager")
        c.duet("server1", "alert test")
        [alert] = json.loads(c.sh("server1", f"curl -sf {url}"))
        expect((alert["labels"]["kind"], alert["annotations"]["summary"]) == ("test", "test alert from server1"), alert)
    finally:
        server.terminate()
        server.wait(60)


def test_hung_agent(c):
    """An agent that hangs delays no takeover, is killed at its timeout, and shows in the status until it works."""
    _without_alerts(c)
    for node in c.nodes.values():
        node.write("/usr/local/bin/hangs", "#!/bin/sh\n[ -e /run/works ] || sleep 4242\n", 0o755)
    c.duet("server1", "alert create id=slow path=/usr/local/bin/hangs meta timeout=4s")
    c.duet("server1", "alert create id=slower path=/usr/local/bin/hangs meta timeout=10min")
    c.duet("server1", "node standby server4 --wait")
    c.duet("server1", "resource restart haproxy")
    c.duet("server1", "node unstandby server4 --wait")
    c.wait(lambda: "alert slow failed on server1: timed out after 4s" in _reasons(c, "server4"), 20, "server4 knows")
    with Watch(c) as watch:
        c.server1.crash()
        watch.wait_served(30)
        seen = watch.stop(2)
    figure("power cut while alert agents hang: outage", seen.gap(), 2)
    c.wait(lambda: "alert slow failed on server4" in _reasons(c, "server4"), 20, "the status shows the timeout")
    users = set(c.sh("server4", "ps -C sleep -o user:20=,args= | grep 4242 | cut -d' ' -f1").split())
    expect(users == {"duet-alert"}, f"agents run as {users}")
    c.sh("server4", "touch /run/works")
    c.duet("server4", "alert delete slower")
    c.wait(lambda: "4242" not in c.sh("server4", "ps -eo args"), 15, "no agent is left")
    c.duet("server4", "alert test slow")
    c.wait(lambda: "failed on server4" not in _reasons(c, "server4"), 10, "the warning ends")
    c.duet("server4", "alert delete slow")


def test_new_reason_and_planned_job(c):
    """A fault is posted beside a lasting warning, and the alerts of a planned reboot say that it is planned."""
    def health():
        return [body for name in c.nodes for body in _posted(c, name) if body["kind"] == "health"]

    _without_alerts(c)
    _create_webhook(c)
    c.duet("server1", "alert test")  # duet-alertd runs, and knows the present health
    c.duet("server1", "property set stonith-enabled=false")
    c.wait(health, 20, "the lasting warning", 0.5)
    c.sh("server4", "echo blance >>/etc/haproxy/haproxy.cfg")
    c.wait(lambda: any("new: server4 is not ready" in body["text"] for body in health()), 60, "the new reason", 0.5)
    c.sh("server4", "sed -i '$d' /etc/haproxy/haproxy.cfg; sync")
    c.duet("server1", "property set stonith-enabled=true")
    c.wait_settled(60)
    before = len(_posted(c, "server1"))
    c.duet("server1", "node reboot server4", timeout=180)
    lost = [body for body in _posted(c, "server1")[before:] if body["kind"] == "node"]
    expect(lost and all(body["planned_job"] == "reboot of server4" for body in lost), str(lost))
    _without_alerts(c)


def test_agent_that_cannot_run(c):
    """An agent is refused if either node's unprivileged user cannot run it; forced, it shows before any event."""
    _without_alerts(c)
    c.server1.write("/usr/local/bin/half", "#!/bin/sh\n", 0o755)
    for node in c.nodes.values():
        node.write("/usr/local/bin/private", "#!/bin/sh\n", 0o700)
    for agent, error in (("half", "cannot be run on server4"), ("private", "Permission denied for user duet-alert")):
        done = c.duet("server1", f"alert create path=/usr/local/bin/{agent}", check=False)
        expect(done.returncode == 1 and error in done.stderr, f"{agent}: {done.stderr}")
    c.duet("server1", "alert create id=half path=/usr/local/bin/half --skip-check=agent")
    c.wait(lambda: "alert half failed on server4" in _reasons(c, "server1"), 15, "the status shows the missing agent")
    c.duet("server1", "alert delete half")
    c.wait_settled()


def test_without_duetd(c):
    """A node reports that its duetd is gone. An agent can reach no socket of Duet; without alerts nothing runs."""
    _without_alerts(c)
    agent = ('#!/bin/sh\necho "$DUET_alert_text" >>"$HOME/told"\n'
             'for path in /run/duet/*.sock /var/lib/duet-alertd; do [ -w $path ] && echo $path >>"$HOME/told"; done\n'
             'exit 0\n')
    for node in c.nodes.values():
        node.write("/usr/local/bin/tell", agent, 0o755)
    c.duet("server1", "alert create id=tell path=/usr/local/bin/tell meta kinds=health")
    c.duet("server1", "alert test")
    memory = c.sh("server1", "grep ^Pss: /proc/$(systemctl show -p MainPID --value duet-alertd)/smaps_rollup")
    print(f"      duet-alertd: {' '.join(memory.split())}", flush=True)
    c.sh("server4", "systemctl stop duetd", timeout=60)
    c.wait(lambda: "server4 is offline" in _text(c, "server1", TOLD), 20, "WARNING is told", 0.5)
    c.sh("server1", "systemctl stop duetd", timeout=60)
    c.wait(lambda: "duetd does not answer on server1" in _text(c, "server1", TOLD), 30, "UNKNOWN is told", 0.5)
    told = _text(c, "server1", TOLD)
    expect("/run/duet" not in told and "/var/lib" not in told, f"an agent has access: {told}")
    _without_alerts(c)
    c.wait(lambda: not any(c.sh(node, "pgrep -x duet-alertd", check=False) for node in c.nodes), 20, "it exits", 0.5)
    expect(not c.sh("server1", "ls /var/lib/duet-alertd"), "its state is left")
