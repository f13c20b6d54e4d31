# SPDX-License-Identifier: Apache-2.0
"""What `duet rollout` takes as evidence, what it keeps, and certificates with their keys. Clients and files judge.
Also `--back` and the renewal hook."""

import contextlib
import pathlib
import subprocess

from harness.runner import expect

CONFIG = "/etc/haproxy/haproxy.cfg"
LIST = "/etc/duet/readiness.conf"
ROLL_OUT = "haproxy.cfg /root/draft"
HOOK = pathlib.Path(__file__).resolve().parents[3] / "examples/haproxy-pair/renewal-hook.sh"
POOL = """[Service]
ExecStart=/bin/sh -c 'trap "{on_reload}" HUP; while :; do sleep 0.2; done'
ExecReload=/bin/sh -c 'kill -HUP $MAINPID'
{more}
"""
# As haproxy's master from 3.1 on: the new worker reads the file while the old one serves.
MASTER = """worker() { /usr/sbin/haproxy -db -f /etc/haproxy/haproxy.cfg -sf $(jobs -rp) & }
trap worker USR2; trap 'kill $(jobs -rp); exit 0' TERM
worker; while [ -n "$(jobs -rp)" ]; do wait; done; exit 1
"""
MASTER_UNIT = """[Service]
Type=simple
ExecStart=
ExecStart=/bin/bash /srv/rolled/master
ExecReload=
ExecReload=/bin/kill -USR2 $MAINPID
"""
APACHE = "".join(f"LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n"
                 for name in ("mpm_event", "authz_core", "status", "ssl")) + """ServerRoot /srv/rolled
ServerName localhost
PidFile /run/rolled.pid
ErrorLog /srv/rolled/log
Listen 127.0.0.1:8080
Listen 8443
<Location /server-status>
SetHandler server-status
</Location>
<VirtualHost *:8443>
SSLEngine on
SSLCertificateFile /srv/rolled/crt
SSLCertificateKeyFile /srv/rolled/key
</VirtualHost>
"""


def _on_both(c, script):
    return [c.sh(node, script) for node in c.nodes]


def _write(c, path, text):
    for node in c.nodes.values():
        node.write(path, text)


@contextlib.contextmanager
def _pair(c, *lines):
    """The tutorial's pair with these lines in readiness.conf, and a directory /srv/rolled."""
    c.ready("server1")
    c.pair()
    _on_both(c, f"mkdir -p /srv/rolled; cp {CONFIG} {LIST} /srv/rolled")
    for line in lines:
        _on_both(c, f"echo {line} >>{LIST}")
    try:
        yield
    finally:
        c.duet("server1", "property set maintenance-mode=false")
        for resource in ("pool", "web"):
            c.duet("server1", f"resource delete {resource}", check=False)
        c.duet("server1", "resource meta haproxy ready-files=haproxy.cfg")
        _on_both(c, f"cp /srv/rolled/haproxy.cfg {CONFIG}; cp /srv/rolled/readiness.conf {LIST}; "
                    "systemctl try-reload-or-restart haproxy")
        c.ready("server1")
        _on_both(c, "rm -rf /srv/rolled /etc/systemd/system/pool.service; systemctl daemon-reload")


def _roll_out(c, arguments, status=0, words="", node="server1"):
    """After a failure no file has changed. Without `words`, nothing is warned of."""
    files = f"find -L $(grep ^file {LIST} | cut -d' ' -f3) -type f -exec sha256sum {{}} +"
    before = _on_both(c, files)
    done = c.duet(node, "rollout " + arguments, check=False)
    expect(done.returncode == status and (words in done.stderr if words else "Warning" not in done.stderr), str(done))
    after = _on_both(c, files)
    expect(after == before if status else after[0] == after[1], f"{arguments}: {before} became {after}")


def _certificate(name):
    key = subprocess.check_output(["openssl", "ecparam", "-genkey", "-name", "prime256v1"], text=True)
    sign = ["openssl", "x509", "-new", "-subj", f"/CN={name}", "-key", "/dev/stdin", "-days", "2"]
    return subprocess.check_output(sign, input=key, text=True), key


def _expect_served(c, name):
    client = ["curl", "-vk", "-m", "5", "--noproxy", "*", "https://10.77.0.100:8443/"]
    c.wait(lambda: f"CN={name}" in c.lab.host(client, check=False).stderr, 10, f"clients get the {name} certificate")


def _start_pool(c, on_reload=":", more=""):
    _write(c, "/srv/rolled/pool", "old\n")
    _write(c, "/etc/systemd/system/pool.service", POOL.format(on_reload=on_reload, more=more))
    _on_both(c, "systemctl daemon-reload; echo new >/root/draft")
    c.duet("server1", "resource create pool systemd:pool meta ready-files=pool --group hagroup --before haproxy --wait")


def test_the_check_counts_in_maintenance_and_during_a_move(c):
    """A valid file with the wrong ports reaches no node, also while nothing monitors haproxy or it runs nowhere."""
    with _pair(c, "file pool /srv/rolled/pool"):
        _start_pool(c, more="ExecStartPre=/bin/sleep 5")
        c.sh("server1", f"sed '/bind/s/:80/:8099/' {CONFIG} >/root/draft")
        c.duet("server1", "property set maintenance-mode=true")
        _roll_out(c, ROLL_OUT, 1, "check of")
        c.duet("server1", "property set maintenance-mode=false --wait")
        c.duet("server1", "node standby server1")
        c.wait(lambda: c.sh("server4", "systemctl is-active pool", check=False) == "activating", 30, "the group moves")
        _roll_out(c, ROLL_OUT, 1, "server4: haproxy does not work")


def test_a_service_that_ends_in_maintenance(c):
    """The roll-out says that it stays down. The next file may be its repair, so no doubt stops that."""
    with _pair(c, "file pool /srv/rolled/pool replaceable"):
        _start_pool(c, on_reload="grep -q bad /srv/rolled/pool && exit 1")
        c.sh("server1", "echo bad >/root/bad")
        c.duet("server1", "property set maintenance-mode=true")
        _roll_out(c, "pool /root/bad", 107, "nothing tests")
        _roll_out(c, "pool /root/bad --force", 1, "systemctl start pool.service")
        _roll_out(c, "pool /root/draft --safe", 0, "nothing tests")
        c.sh("server1", "systemctl start pool.service")
        expect(_on_both(c, "cat /srv/rolled/pool") == ["new"] * 2, "the good file is not in force")


def test_a_worker_that_still_reads_is_no_evidence(c):
    """The new worker loads a script for 5 s, and then cannot open a socket. The old one passes the check."""
    drop_in = "/etc/systemd/system/haproxy.service.d/master.conf"
    with _pair(c):
        _write(c, "/srv/rolled/master", MASTER)
        c.duet("server1", "property set maintenance-mode=true")
        c.nodes["server1"].write(drop_in, MASTER_UNIT)
        try:
            c.sh("server1", f"systemctl daemon-reload; systemctl restart haproxy; sed 1i# {CONFIG} >/root/draft")
            c.wait_served("server1")
            _roll_out(c, ROLL_OUT)
            c.sh("server1", "sed -i '/^global/a stats socket /absent/sock\\nlua-load /srv/rolled/slow' /root/draft")
            _write(c, "/srv/rolled/slow", 'local began = os.time(); while os.time() < began + 5 do end\n')
            _roll_out(c, ROLL_OUT, 1, "kept its old workers")
        finally:
            c.sh("server1", f"rm {drop_in}; systemctl daemon-reload; systemctl restart haproxy")


def test_a_new_client_error_is_a_doubt(c):
    """The check accepts a 403, but a file that begins to cause one needs --force. Going back does not."""
    with _pair(c):
        c.sh("server1", f"sed 's|monitor-uri /alive|http-request return status 403|' {CONFIG} >/root/draft")
        for option in ("", " --yes", " --safe --force"):
            _roll_out(c, ROLL_OUT + option, 107, "no longer does")
        _roll_out(c, ROLL_OUT + " --force", 0, "--force overrides")
        _roll_out(c, "haproxy.cfg --back")


def test_a_doubt_about_one_instance_of_a_clone(c):
    """Both nodes keep their old file, whether the first or the last trial has the doubt."""
    with _pair(c):
        commit = c.duet("server1", "history -n 1").stdout.split()[0]
        c.sh("server1", "duet resource ungroup hagroup && duet resource clone haproxy --wait")
        try:
            for node in c.nodes:
                rules = f"http-request return status 403 if {{ hostname {node} }}\\nhttp-request return status 200"
                c.sh("server1", f"sed 's|monitor-uri /alive|{rules}|' {CONFIG} >/root/draft")
                _roll_out(c, ROLL_OUT, 107, "both nodes have their old file")
        finally:
            c.duet("server1", "resource ban haproxy-clone server4 --wait")
            c.duet("server1", f"rollback {commit} --wait=60")


def test_a_fault_beside_the_draft(c):
    """A good draft is not blamed for another file of the service. Doctor tells how to compare a listed directory."""
    with _pair(c, "file pool /srv/rolled/pool replaceable", "file parts /srv/rolled/parts"):
        _on_both(c, "cd /srv/rolled; echo old >pool; mkdir parts; hostname >parts/own; echo new >/root/draft")
        c.duet("server1", "resource meta haproxy ready-files=haproxy.cfg,pool,parts")
        c.sh("server4", f"echo '    blance roundrobin' >>{CONFIG}")
        _roll_out(c, "pool /root/draft --dry-run", 78, "also without it")
        c.wait(lambda: "sha256sum" in c.duet("server1", "doctor config", check=False).stdout, 60, "doctor's advice")


def test_a_reload_line_needs_new_workers(c):
    """haproxy keeps its old workers for a socket that it cannot open. Addresses of one node fail before that."""
    with _pair(c, "reload haproxy.cfg /bin/systemctl reload haproxy"):
        for socket, status, words in (("/missing/socket", 1, "old workers"), ("ipv4@10.77.0.11:99", 78, "server4: "),
                                      ("server1:99", 78, "server4: "), ("ipv4@127.0.0.1:99", 0, "")):
            c.sh("server1", f"sed '/^global/a stats socket {socket}' {CONFIG} >/root/draft")
            _roll_out(c, ROLL_OUT, status, words)


def test_without_evidence(c):
    """New content needs --force until the service has a test and reads the file. A node's present file does not."""
    with _pair(c, "file pool /srv/rolled/pool replaceable", "test pool /bin/grep -q . /srv/rolled/pool"):
        _start_pool(c, on_reload="test -e /srv/rolled/reads && cat /srv/rolled/pool")
        for option in ("", " --dry-run"):
            _roll_out(c, "pool /root/draft" + option, 107, "add --force")
        said = c.sh("server1", "echo yes | script -qec 'duet rollout pool /root/draft' /dev/null; echo exit $?")
        expect(said.endswith("exit 107"), said)
        _roll_out(c, "pool /root/draft --force", 0, "--force overrides")
        _roll_out(c, "pool --back", 107, "nothing tests")
        c.sh("server4", "echo edited >/srv/rolled/pool")
        _roll_out(c, "pool /srv/rolled/pool --safe", 107, "omit --safe", "server4")
        _roll_out(c, "pool /srv/rolled/pool", 0, "Warning: server1: nothing tests", "server4")
        c.duet("server1", "resource meta pool ready-test=pool")
        _roll_out(c, "pool /root/draft", 107, "not seen to open")
        c.sh("server1", "touch /srv/rolled/reads")
        _roll_out(c, "pool /root/draft --safe", 0, "pool has no check")


def test_a_file_that_only_the_active_node_has(c):
    """ExecStartPre= might provide it, so the idle node has no verdict. The active node's trial is no substitute."""
    drop_in = "/run/systemd/system/haproxy.service.d/prepare.conf"
    with _pair(c):
        c.server4.write(drop_in, "[Service]\nExecStartPre=/bin/mkdir -p /run/haproxy\n")
        try:
            c.sh("server4", "systemctl daemon-reload")
            c.sh("server1", "touch /srv/rolled/blocked; sed '/^frontend main/a http-request deny if "
                            f"{{ src -f /srv/rolled/blocked }}' {CONFIG} >/root/draft")
            _roll_out(c, ROLL_OUT, 107, "its unit may provide")
        finally:
            c.sh("server4", f"rm {drop_in}; systemctl daemon-reload")


def test_a_mounted_file(c):
    """A service with a mount of the one file would keep the old content, however it is reloaded."""
    with _pair(c, "file pool /srv/rolled/pool replaceable"):
        _start_pool(c, more="BindReadOnlyPaths=/srv/rolled/pool:/srv/rolled/inside")
        _roll_out(c, "pool /root/draft --dry-run", 1, "mount of the single file")
        _on_both(c, f"echo reload pool /bin/systemctl reload pool >>{LIST}")
        _roll_out(c, "pool /root/draft --force", 1, "mount of the single file")


def test_nothing_is_lost(c):
    """An edit of one node is announced and kept, one command brings it back, and both nodes have the event."""
    with _pair(c):
        c.sh("server1", f"echo '# urgent' >>{CONFIG}")
        c.sh("server4", f"sed 's/retries 3/retries 4/' {CONFIG} >/root/draft")
        _roll_out(c, ROLL_OUT + " --safe", 107, "an edit that only one", "server4")
        _roll_out(c, ROLL_OUT, 0, "an edit that only one", "server4")
        kept = c.sh("server1", "stat -c '%a %U' $(grep -rl '^# urgent' /etc/haproxy /var/lib/duet-execd) | uniq")
        expect(kept == "600 root", kept)
        c.wait(lambda: all("haproxy.cfg --back" in text for text in _on_both(c, "duet events -n 20")), 10, "the events")
        _roll_out(c, "haproxy.cfg --back")
        expect(_on_both(c, f"tail -1 {CONFIG}") == ["# urgent"] * 2, "the edit is not back")
        c.sh("server1", f"echo '# later' >>{CONFIG}")
        _roll_out(c, "haproxy.cfg --back", 1, "a later change")
        _roll_out(c, "haproxy.cfg", 64, "needs a FILE")


def test_a_certificate_and_its_key(c):
    """Apache, run by its agent, gets both or neither, and never a key that does not match."""
    graceful = "/usr/sbin/apache2 -f /srv/rolled/conf -k graceful"
    with _pair(c, *(line for name in ("crt", "key")
                    for line in (f"file {name} /srv/rolled/{name} replaceable", f"reload {name} {graceful}"))):
        for name, old, new in zip(("crt", "key"), _certificate("old"), _certificate("new")):
            _write(c, f"/srv/rolled/{name}", old)
            _write(c, f"/root/{name}", new)
        _write(c, "/srv/rolled/conf", APACHE)
        url = "http://127.0.0.1:8080/server-status"
        c.duet("server1", "resource create web apache configfile=/srv/rolled/conf httpd=/usr/sbin/apache2 "
                          f"statusurl={url} meta ready-files=crt,key check-url={url} --group hagroup --wait")
        process = c.sh("server1", "cat /run/rolled.pid")
        for files in ("crt /root/crt", "key /root/key", "crt /etc/hostname"):
            _roll_out(c, files, 78, "together with its")
        _roll_out(c, "crt /root/crt key /srv/rolled/key", 78, "for which it was issued")
        _roll_out(c, "crt /root/key key /root/crt", 78, "swap the two files")
        _roll_out(c, "ctr /root/crt", 105, "'crt', ")
        _roll_out(c, "crt /root/crt crt /root/crt", 1, "two contents")
        _roll_out(c, "crt /root/crt key /root/key --safe")
        _expect_served(c, "new")
        _roll_out(c, "key --back", node="server4")
        _expect_served(c, "old")
        _on_both(c, f"sed -i '/ key /d' {LIST}")
        _roll_out(c, "crt /root/crt", 78, "a key in /srv/rolled/key")
        expect(c.sh("server1", "cat /run/rolled.pid") == process, "Apache has ended")


def test_the_renewal_hook(c):
    """The example's hook takes certbot's links, and clients get the new certificate from either node."""
    with _pair(c, "file site.pem /srv/rolled/site.pem replaceable"):
        _write(c, "/srv/rolled/site.pem", "".join(_certificate("old")))
        c.duet("server1", "resource meta haproxy ready-files=haproxy.cfg,site.pem")
        c.sh("server1", f"sed '/^frontend main/a bind :8443 ssl crt /srv/rolled/site.pem' {CONFIG} >/root/draft")
        _roll_out(c, ROLL_OUT)
        c.server4.write("/srv/rolled/hook", HOOK.read_text())
        for name, text in zip(("fullchain", "privkey"), _certificate("renewed")):
            c.server4.write(f"/srv/rolled/{name}2.pem", text)
            c.sh("server4", f"ln -s {name}2.pem /srv/rolled/{name}.pem")
        c.sh("server4", "RENEWED_LINEAGE=/srv/rolled sh /srv/rolled/hook && ! ls /run/site.pem.*")
        _expect_served(c, "renewed")
        c.duet("server1", "node standby server1 --wait")
        _expect_served(c, "renewed")
        _on_both(c, "cd /srv/rolled; mv site.pem target; ln -s target site.pem")
        _roll_out(c, "site.pem /srv/rolled/target", 77, "follows no link")
