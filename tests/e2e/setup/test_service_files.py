# SPDX-License-Identifier: Apache-2.0
"""The services' files of a pair that the manual has set up: nothing is copied by hand, and no list is edited.
A roll-out, a first certificate, a second service, a replaced node, and root's consent."""

import re
import shlex
import subprocess
import tempfile
from pathlib import Path

from harness import checkers, manual, replacement
from harness.runner import expect
from lab import example
from lab.settings import VIP
from setup.test_newcomer import PASSWORD, follow_the_set_up

CONFIG, PEM, SITE = "/etc/haproxy/haproxy.cfg", "/etc/haproxy/site.pem", "/etc/nginx/sites-available/default"
SECOND = f"{VIP.rpartition('.')[0]}.101"
OWN_KEY = "/etc/cluster/host-a.key"
TLS = "listen secure\n    bind *:443 ssl crt " + PEM + "\n    http-request return status 200 hdr X-Tls yes\n"


def _later_commands():
    """The commands that the manual gives after the set-up."""
    return [manual.command(page, words).removeprefix("duet ") for page, words in (
        ("docs/guides/rollouts.md", "duet rollout"), ("docs/guides/rollouts.md", "site.pem site.pem"),
        ("docs/guides/services.md", "--service=nginx"), ("docs/incidents/replacing-a-node.md", "node replace"))]


def certificate():
    key = subprocess.check_output(["openssl", "ecparam", "-genkey", "-name", "prime256v1", "-noout"], text=True)
    sign = ["openssl", "x509", "-new", "-subj", "/CN=site", "-key", "/dev/stdin", "-days", "2"]
    return key + subprocess.check_output(sign, input=key, text=True)


def _on_both(c, script):
    return {c.sh(name, script, check=False) for name in c.nodes}


def _await_header(c, url, header):
    c.wait(lambda: header in c.lab.host(["curl", "-ski", "-m2", "--noproxy", "*", url], check=False).stdout.lower(),
           20, f"{header} from {url}", 0.3)


def _in_root(c, words, node="server1", check=True):
    return c.nodes[node].run(["env", "-C", "/root", "duet", *shlex.split(words)], timeout=180, check=check)


def test_the_manuals_way(c):
    """A fenced pair, a change of haproxy.cfg, a first certificate, a second service and a replaced node."""
    change, certify, extend, replace = _later_commands()
    with tempfile.NamedTemporaryFile() as empty:
        files = {"/etc/systemd/system/apache2.service": (empty.name, 0o644)}  # masked: it stands for "not installed"
        c.lab.up(c.journal, "web", c.build_dir, cluster=False, enable=False, stock=True,
                 files={**files, **checkers.node_files(c.lab.settings)})
        for name in c.nodes:
            c.wait(lambda name=name: c.sh(name, "systemctl is-active corosync haproxy nginx | xargs") ==
                   "active active active", 30, f"the packaged services run on {name}")
            c.sh(name, "rm /etc/cluster/fence_xvm.key; systemctl stop haproxy; systemctl disable --now nginx")
        checkers.observe(c)
        count = follow_the_set_up(c)

        draft = Path(example.FOLDER, "haproxy.cfg").read_text(encoding="utf-8")
        c.server1.write("/root/draft.cfg", draft)
        _in_root(c, change)
        _await_header(c, f"http://{VIP}/", "web")

        c.server4.write("/root/draft.cfg", draft + TLS)
        c.server4.write("/root/site.pem", certificate())
        _in_root(c, certify, "server4")
        _await_header(c, f"https://{VIP}/", "x-tls")
        expect(_on_both(c, f"stat -c '%a %U:%G' {PEM}") == {"600 root:root"}, "the key is not root's alone")

        _on_both(c, f"sed -i 's/80 default_server/8080 default_server/' {SITE}")
        _in_root(c, extend)
        _await_header(c, f"http://{SECOND}:8080/", "nginx")
        c.sh("server1", f"sed '/^.root /a add_header X-Site new;' {SITE} >/root/site")
        _in_root(c, "rollout default site")  # the link in sites-enabled has that name too
        _await_header(c, f"http://{SECOND}:8080/", "x-site")

        _on_both(c, f"cp -p /etc/cluster/fence_xvm.key {OWN_KEY}; mkdir /etc/nginx/more; echo 1 >/etc/nginx/more/one;"
                    "ln -s one /etc/nginx/more/link")
        c.duet("server1", f"stonith update vmfence key_file={OWN_KEY}")
        c.duet("server1", "stonith fence server4 --off --yes")
        c.wait_served("server1")
        replacement.reinstall(c, "server4", files)
    done = _in_root(c, replace.replace("CODE", c.duet("server4", "token").stdout.strip()))
    print(done.stderr + done.stdout, flush=True)
    expect(re.findall(r"still lacks (\S+):", done.stderr) == ["/etc/nginx/more/link"], done.stderr)
    sums = _on_both(c, f"sha256sum {CONFIG} {PEM} {SITE} {OWN_KEY} /etc/nginx/more/one")
    expect(len(sums) == 1, f"the nodes differ: {sums}")
    c.wait_settled()
    c.duet("server1", "node standby server1 --safe --wait=60")
    _await_header(c, f"https://{VIP}/", "x-tls")
    _await_header(c, f"http://{SECOND}:8080/", "x-site")
    c.duet("server1", "node unstandby server1")

    for path in (CONFIG, PEM, SITE):
        c.sh("server1", f"echo '# only here' >>{path}")
    c.wait(lambda: all(f"the file {name} of" in c.duet("server4", "doctor", check=False).stdout
                       for name in ("haproxy.cfg", "haproxy/site.pem", "sites-available")), 60, "the edits show", 2)
    expect(_on_both(c, "ls /etc/duet | xargs") == {"consent gate"}, "there is a list")
    print(f"commands of Duet: {count} for the pair, and 5 for the four changes", flush=True)


test_the_manuals_way.own_lab = test_the_manuals_way.slow = True


def test_consent_is_roots_on_each_node(c):
    """A password, an unused code and another user give no consent. With one, a clone in maintenance takes a new file,
    and a failed trial leaves none."""
    def refused(words, reason, code=1):
        done = _in_root(c, words, check=False)
        expect(done.returncode == code and reason in done.stderr, f"{words}: {done}")
        expect(_on_both(c, f"cat {CONFIG}") == {old} and _on_both(c, f"ls {PEM}") == {""}, f"{words} has written")

    _on_both(c, f"echo 'hacluster:{PASSWORD}' | chpasswd; hostname >/etc/haproxy/own.map")
    expect("run code as root" in c.duet("server4", "token").stderr, "the code does not say what it allows")
    c.sh("server1", f"echo '{PASSWORD}' | duet cluster auth server4 --accept-new -u hacluster -p -")
    said = c.duet("server1", f"init TestCluster server4 --fence-map=server1:Node1;server4:Node4 --vip={VIP}/24 "
                             "--service=haproxy --on-both --check-url=http://127.0.0.2/alive --wait=60").stderr
    for words in ("not compared: own.map.", "on server1: duet consent give", "on server4: duet consent give"):
        expect(words in said, said)
    old = c.sh("server1", f"cat {CONFIG}")
    c.server1.write("/root/site.pem", certificate())
    c.server1.write("/root/good", f"{old}\n{TLS}")
    c.server1.write("/root/bad", f"{old}\n{TLS}".replace("monitor-uri /alive", "tcp-request connection reject"))
    both = f"{PEM} site.pem {CONFIG}"
    refused(f"rollout {both} good", "root has not consented")
    c.duet("server1", "consent give")
    denied = c.nodes["server4"].run(["setpriv", "--reuid=hacluster", "--regid=haclient", "--clear-groups", "duet",
                                     "consent", "give"], check=False)
    expect(denied.returncode == 77, str(denied))
    refused(f"rollout {both} good", "server4: root has not consented")
    c.duet("server4", "consent give")
    refused("rollout /etc/passwd good", "no consent covers", 105)
    refused("rollout /etc/cluster/new.key good", "no consent covers", 105)
    refused(f"rollout {CONFIG} good", "site.pem", 78)
    refused(f"rollout {PEM} site.pem", "nothing would read it", 107)
    refused("rollout /etc/haproxy/haproxy.conf good", "haproxy.conf does not exist, and nothing would read it", 107)
    c.duet("server1", "property set maintenance-mode=true")
    refused(f"rollout {both} bad", "does not work with the file")
    _in_root(c, f"rollout {both} good")
    c.duet("server1", "property set maintenance-mode=false")
    _await_header(c, f"https://{VIP}/", "x-tls")
    _in_root(c, "rollout haproxy.cfg --back")
    expect(_on_both(c, f"cat {CONFIG}") == {old} and _on_both(c, f"ls {PEM}") == {PEM}, "--back has failed")
    c.wait_settled()


test_consent_is_roots_on_each_node.machines = True


def test_apache_and_a_path_of_ones_own(c):
    """A pair with a readiness.conf gets Apache, and a service in a directory that root names."""
    _on_both(c, "systemctl disable --now nginx apache2; sed -i 's/Listen 80$/Listen 8081/' /etc/apache2/ports.conf;"
                "mkdir /etc/myapp; echo old >/etc/myapp/conf; echo 'ServerName new' >/root/draft")
    c.ready("server1")
    c.pair()
    for name, node in c.nodes.items():
        node.write("/etc/systemd/system/myapp.service",
                   "[Service]\nExecStart=/bin/sleep infinity\nExecReload=/bin/cp /etc/myapp/conf /run/myapp\n")
        c.duet(name, "consent give /etc/myapp/")
    for unit, compared in (("apache2", "ready-files=apache2.conf,ports.conf,"), ("myapp", "ready-files=conf\n")):
        said = c.duet("server1", f"init TestCluster server4 --service={unit} --wait=60").stderr
        expect(compared in said and "not compared" not in said, said)
    _in_root(c, "rollout /etc/apache2/conf-enabled/name.conf draft", "server4")
    for words, reason in (("/etc/apache2/sites-enabled/000-default.conf", "is a symbolic link"),
                          ("/etc/myapp/conf", "nothing tests whether myapp")):
        done = _in_root(c, f"rollout {words} draft", check=False)
        expect(done.returncode != 0 and reason in done.stderr, str(done))
    _in_root(c, "rollout conf draft --force")
    expect(c.sh("server1", "cat /run/myapp") == "ServerName new", "myapp has not read the file")
    c.wait_settled()
    c.duet("server4", "consent withdraw /etc/apache2")
    done = _in_root(c, "rollout name.conf draft", check=False)
    expect("server4: root has not consented" in done.stderr, str(done))


test_apache_and_a_path_of_ones_own.fresh = test_apache_and_a_path_of_ones_own.slow = True
test_apache_and_a_path_of_ones_own.recipe = "web"
