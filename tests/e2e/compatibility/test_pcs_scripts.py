# SPDX-License-Identifier: Apache-2.0
"""Scripts that were written for pcs, run under its name from the package duet-pcs.
A copy of the CIB changed and pushed, `host auth -u -p`, tracing, `influence`, queries, completion and pcsd."""

import json
import shlex
import tempfile
from pathlib import Path

from harness.runner import expect
from lab import debs, procs

SCRIPT = """set -e
cd /root
pcs cluster cib work.xml
pcs -f work.xml resource create marker ocf:heartbeat:Dummy op monitor interval=30s
pcs -f work.xml constraint colocation add marker with VIP INFINITY
pcs -f work.xml constraint order VIP then marker
pcs -f work.xml constraint colocation add VIP haproxy
pcs -f work.xml constraint order VIP then hagroup
pcs -f work.xml constraint location vmfence avoids server1
pcs -f work.xml property set cluster-recheck-interval=1min
pcs -f work.xml stonith
crm_verify -x work.xml
pcs cluster cib-push work.xml --config --wait=30
crm_verify -LV
stonith_admin -L
"""
NEWER_WORDS = """set -e
for id in one two three; do pcs resource create $id ocf:heartbeat:Dummy; done
pcs constraint colocation add three with one
pcs resource clone three
pcs resource update one trace_ra=1
pcs resource create four ocf:heartbeat:Dummy group extra --future
pcs constraint colocation add two with one score=INFINITY influence=false
pcs constraint colocation delete three-clone one
pcs status wait 30
"""
# Maps the keys that are typed after "pcs" to the arguments that result.
COMPLETED = {
    "resource create a ocf:heartbeat:IPsr\tcidr\t24": "resource create a ocf:heartbeat:IPsrcaddr cidr_netmask=24",
    "resource update VI\tni\teth0 meta is-m\tf\t": "resource update VIP nic=eth0 meta is-managed=false",
    "stonith describe fence_xv\t": "stonith describe fence_xvm",
    "property set maint\tt\t": "property set maintenance-mode=true",
    "help exit\t": "help exit-codes",
}


def _install_names(c, node):
    c.install(node, debs.make(c.build_dir).files["duet-pcs"])


def test_copy_change_push(c):
    """A script changes a copy of the CIB and pushes it; nothing restarts, and the group still moves."""
    c.ready("server1")
    _install_names(c, "server1")
    started = c.unit_start("server1")
    c.sh("server1", SCRIPT)
    expect(c.where("marker") == "server1" and c.unit_start("server1") == started, c.text_status("server1"))
    expect('<resource id="marker"' in c.sh("server1", "crm_mon -1X"), "crm_mon does not show the new resource")
    c.sh("server1", "pcs cluster standby server1 --wait=30")
    c.wait_served("server4")
    c.wait_started("marker", "server4")


def test_host_auth_from_a_script(c):
    """With -u and -p, the password goes only to a node whose key is in /etc/duet/trusted-keys."""
    _install_names(c, "server1")
    for name in c.nodes:
        c.sh(name, "id hacluster || useradd -r -G haclient hacluster; echo hacluster:lab-password | chpasswd")
    status = ["pcs", "cluster", "pcsd-status", "server4"]
    auth = ["pcs", "host", "auth", "server4", "-u", "hacluster", "-p", "lab-password"]
    expect(c.server1.run(status, check=False).returncode == 2, "server4 counts as authorized")
    c.server1.write("/etc/duet/trusted-keys", "SHA256:" + "0" * 64 + "\n")
    refused = c.server1.run(auth, check=False)
    expect(refused.returncode == 107 and "trusted-keys" in refused.stderr, refused.stderr)
    key = json.loads(c.duet("server4", "token --output-format=json").stdout)["token"]["fingerprint"]
    c.server1.write("/etc/duet/trusted-keys", f"SHA256:{key}  # server4\r\n")
    c.server1.run(auth)
    c.server1.run(status)


def test_newer_words(c):
    """Tracing, --future, influence, a clone's name for its resource's constraint, and the queries have their effect."""
    c.ready("server1")
    _install_names(c, "server1")
    c.sh("server1", NEWER_WORDS)
    for query, answer in (("VIP get-nodes", "server1"), ("hagroup get-members", "VIP\nhaproxy"),
                          ("extra get-members", "four"), ("three-clone get-nodes", "server1\nserver4")):
        printed = c.sh("server1", f"pcs status query resource {query}")
        expect(printed == answer, f"{query}: {printed}")
    node = c.where("one")
    c.guarded(f"resource ban two {node}", "two would stop")
    c.sh("server1", f"pcs resource ban two {node} --force && pcs status wait 30")
    expect(c.where("one") == node and not c.where("two"), c.text_status("server1"))
    for words, trace in (("trace_ra=1", "/var/lib/heartbeat/trace_ra/Dummy/one.*"),
                         ("trace_dir=/var/log/traces", "/var/log/traces/Dummy/one.*"),
                         ("trace_file=/var/log/one.trace", "/var/log/one.trace")):
        c.sh("server1", f"pcs resource update one {words}")
        c.wait(lambda trace=trace: any(c.sh(name, f"grep -l dummy_ {trace}", check=False) for name in c.nodes), 30,
               f"the agent has written {trace}")
        for name in c.nodes:
            read = c.sh(name, f"setpriv --reuid=nobody --regid=nogroup --clear-groups cat {trace} 2>/dev/null",
                        check=False)
            expect(not read, f"any user of {name} reads {trace}")


def test_completion_as_pcs(c):
    """An interactive bash loads the completion for pcs, and Tab completes agents, settings and topics."""
    c.ready("server1")
    _install_names(c, "server1")
    with tempfile.TemporaryDirectory() as folder:
        procs.run(["apt-get", "download", "bash-completion"], cwd=folder, timeout=180)
        c.install("server1", str(next(Path(folder).glob("*.deb"))))
    keys = '. /usr/share/bash-completion/bash_completion\npcs() { echo "$*"; }\n'
    keys += "".join(f"pcs {typed}\n" for typed in COMPLETED)
    printed = c.sh("server1", f"printf %s {shlex.quote(keys)} | TERM=dumb setsid --wait bash --norc -i")
    expect(printed.splitlines() == list(COMPLETED.values()), printed)


def test_pcsd(c):
    """The unit pcsd can be enabled and starts duet-admind. The doctor accepts it, and its removal stops nothing."""
    c.ready("server1")
    _install_names(c, "server1")
    for verb in ("start", "enable --now"):
        c.sh("server1", "systemctl stop duet-admind.socket duet-admind && ! systemctl is-active pcsd")
        c.sh("server1", f"systemctl {verb} pcsd && systemctl is-active pcsd && systemctl is-active duet-admind")
    c.sh("server1", "systemctl is-enabled pcsd && systemctl --no-pager status pcsd")
    findings = c.duet("server1", "doctor foreign -v", check=False).stdout
    expect("pcsd.service only starts duet-admind" in findings, findings)
    c.sh("server1", "dpkg --purge duet-pcs && ! systemctl is-active pcsd && systemctl is-active duet-admind")


test_newer_words.fresh = test_completion_as_pcs.fresh = test_pcsd.fresh = True
test_copy_change_push.fresh = True
test_host_auth_from_a_script.fresh = True
