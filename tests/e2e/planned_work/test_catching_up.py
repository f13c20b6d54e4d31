# SPDX-License-Identifier: Apache-2.0
"""Roll-outs while a node is away, the comparison of rolled-out files, and certificates that expire.
The files and what clients are served judge."""

import os
import pathlib
import random
import ssl
import subprocess
import tempfile
import time

from harness.runner import expect

CONFIG = "/etc/haproxy/haproxy.cfg"
PEM = "/etc/haproxy/certs/site.pem"
HOOK = pathlib.Path(__file__).resolve().parents[3] / "examples/haproxy-pair/renewal-hook.sh"
RENEW = "RENEWED_LINEAGE=/root/live sh /root/hook"
SERVED = "openssl s_client -connect 10.77.0.100:8443 </dev/null 2>/dev/null | openssl x509"
# Before OpenSSL 3.4, only this command sets the beginning of a certificate.
AUTHORITY = ("[ca]\ndefault_ca=own\n[own]\ndatabase=index\nserial=serial\nnew_certs_dir=.\ndefault_md=sha256\n"
             "policy=any\n[any]\ncommonName=supplied\n")
BACKDATED = ("openssl req -new -key key -subj /CN=site -out request; openssl ca -batch -notext -config ca.conf "
             "-create_serial -selfsign -keyfile key -in request -days 10 "
             "-startdate $(date -ud '-80 days' +%y%m%d%H%M%SZ)")


def _issue(c, node, days=90):
    """Puts a new certificate and its key where certbot would, and both into /root/site.pem. Returns the certificate."""
    key = subprocess.check_output(["openssl", "ecparam", "-genkey", "-name", "prime256v1", "-noout"], text=True)
    sign = ["openssl", "x509", "-new", "-subj", "/CN=site", "-key", "/dev/stdin", "-days", str(days)]
    certificate = subprocess.check_output(sign, input=key, text=True)
    c.sh(node, "mkdir -p /root/live")
    for path, text in (("live/fullchain.pem", certificate), ("live/privkey.pem", key), ("site.pem", certificate + key),
                       ("hook", HOOK.read_text())):
        c.nodes[node].write("/root/" + path, text)
    return certificate


def _pair(c):
    """haproxy serves a certificate, in a fresh lab from a new directory. That changes no configuration."""
    c.ready("server1")
    c.pair()
    c.duet("server1", "cluster enable --all")
    for node in c.nodes:
        c.duet(node, "consent give")
    _issue(c, "server1")
    c.sh("server1", f"sed -e /8443/d -e '/^frontend main/a bind :8443 ssl crt {PEM}' {CONFIG} >/root/draft")
    before = c.duet("server1", "export cmd").stdout
    c.duet("server1", f"rollout {CONFIG} /root/draft {PEM} /root/site.pem")
    expect(c.duet("server1", "export cmd").stdout == before, "the roll-out has changed the configuration")


def _renew(c, node):
    certificate = _issue(c, node)
    c.sh(node, RENEW, timeout=180)
    return certificate


def _has(c, node, certificate):
    return c.sh(node, f"cat {PEM}", check=False).startswith(certificate)


def _expect_served(c, certificate):
    def served():
        text = c.lab.host(["sh", "-c", SERVED], check=False).stdout
        return text and ssl.PEM_cert_to_DER_cert(text) == ssl.PEM_cert_to_DER_cert(certificate)
    c.wait(served, 20, "the newest certificate is served", 0.3)


def _await_reason(c, words, node="server1"):
    def reasons():
        return (c.try_status(node) or {"health": {"reasons": []}})["health"]["reasons"]
    c.wait(lambda: any(words in reason["text"] for reason in reasons()), 45, f"the health says '{words}'", 0.3)


def test_a_rolled_out_file_is_compared(c):
    """The health tells of one that a node has lost, until both have deleted it. Others beside it may differ."""
    _pair(c)
    extra = "/etc/haproxy/certs/extra.pem"
    c.duet("server1", f"rollout {extra} /root/site.pem --force")
    c.sh("server4", f"hostname >/etc/haproxy/certs/own; rm {extra}")
    c.guarded("node standby server1 --safe --dry-run", "extra.pem is missing")
    _await_reason(c, "haproxy/certs/extra.pem is missing")
    c.sh("server1", f"rm {extra}")
    c.wait(lambda: not any(c.sh(node, "grep extra /var/lib/duet-execd/rolled-out", check=False) for node in c.nodes),
           45, "both nodes forget it", 0.5)
    c.wait_settled()
    c.sh("server4", f"echo >>{PEM}")
    c.guarded("node standby server1 --safe --dry-run", "site.pem of haproxy differs")
    c.duet("server1", f"rollout {PEM} {PEM}")


def test_the_record_outlasts_a_power_cut(c):
    """The node gets what was rolled out, not a later edit, and only with its consent. Until then a move to it is
    refused, but a failover is not; it then has a trial."""
    _pair(c)
    c.duet("server4", "consent withdraw")
    c.duet("server4", "cluster stop")
    certificate = _renew(c, "server1")
    expect("server4 is behind" in c.text_status("server1"), "the health does not say that server4 is behind")
    _expect_served(c, certificate)
    expect(c.sh("server1", "stat -c '%a %U' /var/lib/duet-execd/owed/*") == "600 root", "the key is not root's alone")
    c.duet("server4", "cluster start --wait=30")
    _await_reason(c, "it does not allow that file to be written", "server4")
    c.guarded("node standby server1", "server4 is behind")
    c.sh("server1", f"echo '# later' >>{PEM}; sync")
    c.server1.crash()
    c.wait_served("server4")
    c.server1.start()
    c.wait_online(60)
    c.duet("server4", "consent give")
    _expect_served(c, certificate)
    expect("later" not in c.sh("server4", f"cat {PEM}"), "server4 has got the present file")
    c.duet("server4", f"rollout {PEM} {PEM}")


def test_a_node_that_is_behind_serves_only_if_it_must(c):
    """A preference does not draw the service to it. If it serves after all, it still says that it is behind."""
    _pair(c)
    c.duet("server4", "consent withdraw")
    c.duet("server4", "cluster stop")
    c.duet("server1", "constraint location hagroup prefers server4")
    certificate = _renew(c, "server1")
    c.duet("server4", "cluster start --wait=30")
    _await_reason(c, "it does not allow that file to be written", "server4")
    expect(c.where("haproxy") == "server1", "the service has gone to the old certificate")
    c.wait(lambda: "!" in c.sh("server4", "cat /var/lib/duet-execd/rolled-out"), 20, "server4 notes its lag", 0.3)
    c.duet("server1", "cluster stop --force")
    c.sh("server4", "systemctl restart duet-execd")
    _await_reason(c, "is behind with the roll-out of haproxy/certs/site.pem", "server4")
    c.duet("server4", "consent give")
    c.duet("server1", "cluster start --wait=30")
    _expect_served(c, certificate)
    c.duet("server1", "constraint delete location-hagroup-server4-INFINITY")
    c.wait_settled()


def test_a_change_on_both_nodes_is_kept(c):
    """Nothing is overwritten, and the health names both nodes until one version is rolled out."""
    _pair(c)
    c.duet("server4", "cluster stop")
    certificate = _renew(c, "server1")
    other = _issue(c, "server4")
    c.sh("server4", f"cat /root/site.pem >{PEM}")
    c.duet("server4", "cluster start --wait=30")
    _await_reason(c, "site.pem has changed on both server1 and server4")
    expect(_has(c, "server1", certificate) and _has(c, "server4", other), "a file was overwritten")
    c.duet("server1", f"rollout {PEM} {PEM}")
    c.wait_settled()


def test_an_edit_in_place_arrives(c):
    """The node that was away has not changed its file, although it is not the one that the roll-out has replaced."""
    _pair(c)
    for node in c.nodes:
        c.sh(node, f"echo '# on both' >>{CONFIG}")
    c.duet("server1", "node standby server1 --safe --dry-run")  # the nodes report their files
    time.sleep(2)
    c.duet("server4", "cluster stop")
    c.sh("server1", f"echo '# in place' >>{CONFIG}; duet rollout {CONFIG} {CONFIG}")
    c.duet("server4", "cluster start --wait=30")
    c.wait(lambda: "in place" in c.sh("server4", f"cat {CONFIG}"), 20, "server4 catches up", 0.3)
    c.wait_settled()


def test_a_certificate_that_ends_soon(c):
    """The health warns on both nodes, until it is renewed. That refuses no reboot."""
    _pair(c)
    with tempfile.TemporaryDirectory() as folder:
        key = c.sh("server1", "cat /root/live/privkey.pem") + "\n"
        for name, text in (("index", ""), ("ca.conf", AUTHORITY), ("key", key)):
            pathlib.Path(folder, name).write_text(text, encoding="ascii")
        old = subprocess.check_output(["sh", "-ec", BACKDATED], cwd=folder, text=True, stderr=subprocess.DEVNULL)
    c.server1.write("/root/live/fullchain.pem", old)
    c.sh("server1", RENEW)
    for node in c.nodes:
        _await_reason(c, f"the certificate {PEM} of haproxy expires on", node)
    said = c.duet("server1", "node reboot server4")
    expect("rebooted; all services run" in said.stdout + said.stderr, str(said))
    _renew(c, "server4")
    c.wait_settled()


def test_a_renewal_waits_for_a_reboot(c):
    """The hook does not fail beside the job, and both nodes get the certificate."""
    _pair(c)
    with c.server1.popen(["duet", "node", "reboot", "server4"], stdout=subprocess.DEVNULL) as reboot:
        c.wait(lambda: c.status()["planned_jobs"], 20, "the reboot begins")
        certificate = _renew(c, "server1")
        expect(reboot.wait(120) == 0, "the reboot has failed")
    expect(all(_has(c, node, certificate) for node in c.nodes), "a node lacks the renewed certificate")
    c.wait_settled()


def _disturb(c, fault):
    """Takes server4 away. Returns what brings it back, as a person or its boot would."""
    if fault == "reboot":
        c.sh("server4", "systemctl reboot --no-block", check=False)
        return lambda: None
    if fault == "stop":
        c.duet("server4", "cluster stop")
        return lambda: c.duet("server4", "cluster start")
    boot = c.boots()["server4"]
    c.server4.unplug()
    return lambda: c.wait(lambda: c.boots()["server4"] not in (boot, None), 60, "server4 is fenced", 0.3)


def test_ten_renewals(c):
    """The example's hook runs on server1, while server4 is rebooted, cut off or stopped at random moments. In the end
    either node serves the newest certificate, and nobody has typed a command for that."""
    seed = int(os.environ.get("DUET_SEED", random.randrange(1_000_000)))
    print(f"      DUET_SEED={seed}", flush=True)
    draw = random.Random(seed)
    _pair(c)
    for _ in range(10):
        fault, offset = draw.choice(("reboot", "cut", "stop")), draw.uniform(-3, 4)
        c.wait_online(90)
        if fault != "cut" and draw.random() < 0.4:  # after a cut, the node that serves would fence the other
            c.duet("server1", "resource move hagroup server4 --force --wait", check=False)
        elif c.where("haproxy") != "server1":
            c.duet("server1", "resource move hagroup server1 --force --wait")
        c.wait_heartbeats()
        certificate, boot = _issue(c, "server1"), c.boots()["server4"]
        script = f"sleep {max(0.0, -offset):.2f}; {RENEW}"
        with c.server1.popen(["sh", "-c", script], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as hook:
            time.sleep(max(0.0, offset))
            bring_back = _disturb(c, fault)
            time.sleep(draw.uniform(0, 6))
            bring_back()
            said = hook.communicate(timeout=240)[0]
        print(f"      {fault} {offset:+.1f} s after the hook began: {said!r}", flush=True)
        expect(hook.returncode == 0 and _has(c, "server1", certificate), "the renewal is lost")
        if fault == "reboot":
            c.wait(lambda boot=boot: c.boots()["server4"] not in (boot, None), 60, "server4 reboots", 0.3)
    c.wait_online(90)
    c.wait(lambda: _has(c, "server4", certificate), 40, "server4 catches up", 0.3)
    c.wait(lambda: "behind" not in c.text_status("server1"), 20, "the health knows that", 0.3)
    for _ in c.nodes:
        _expect_served(c, certificate)
        other = c.other(c.where("haproxy"))
        c.duet("server1", f"resource move hagroup {other} --wait")
        c.wait_served(other)
    _expect_served(c, certificate)


test_ten_renewals.long = True


def test_a_start_that_lacked_the_file_is_repeated(c):
    """The instance of a clone starts before the catch-up, and fails. Nobody has to clean that up."""
    _pair(c)
    c.duet("server1", "resource group remove hagroup haproxy")
    c.duet("server1", "resource clone haproxy --wait=30")
    c.duet("server4", "cluster stop")
    c.duet("server4", "consent withdraw")
    c.sh("server4", f"rm {PEM}")
    _renew(c, "server1")
    c.duet("server4", "cluster start")
    c.wait(lambda: "start failed" in c.text_status("server1"), 40, "the failed start", 0.3)
    c.duet("server4", "consent give")
    c.wait(lambda: c.runs_haproxy("server4"), 45, "haproxy runs on server4", 0.5)


test_a_start_that_lacked_the_file_is_repeated.fresh = True
