# SPDX-License-Identifier: Apache-2.0
"""Scripts that were written for pcs, run under its name from the package duet-pcs."""

import json

from harness.runner import expect
from lab import debs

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


test_copy_change_push.fresh = True
test_host_auth_from_a_script.fresh = True
