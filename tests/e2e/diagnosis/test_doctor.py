# SPDX-License-Identifier: Apache-2.0
"""`duet doctor` on a pair that is well, and on one where several things are wrong at once."""

import json

from harness.runner import expect
from lab.settings import VIP
from setup.test_administration import ready

HAPROXY = "/etc/haproxy/haproxy.cfg"
ILLS = [  # what somebody does on server4, what doctor says, what mends it
    ("systemctl mask haproxy", "haproxy.service is masked", "systemctl unmask haproxy"),
    (f"cp {HAPROXY} /root/cfg && echo '  blance roundrobin' >>{HAPROXY}", "unknown keyword 'blance'",
     f"mv /root/cfg {HAPROXY}"),
    ("cp -p /etc/cluster/fence_xvm.key /root/key && head -c 64 /dev/urandom >/etc/cluster/fence_xvm.key", "key differs",
     "mv /root/key /etc/cluster/fence_xvm.key"),
    ("ip link set dev eth0 mtu 1400", "large packets between them are lost", "ip link set dev eth0 mtu 1500"),
]


def _findings(c):
    done = c.duet("server1", "doctor --output-format=json", check=False)
    report = json.loads(done.stdout)
    bad = [f"{check['node']} {check['area']} {check['text']}" for check in report["checks"] if check["grade"] != "ok"]
    expect(done.returncode == (2 if report["errors"] else 1 if report["warnings"] else 0), f"exit {done.returncode}")
    expect(len(report["checks"]) > 20, f"only {len(report['checks'])} checks")
    return bad


def test_doctor_finds_what_breaks_pairs(c):
    """Nothing is said of a pair that is well; each fault is found from the other node, and gone when it is mended."""
    ready(c)
    well = _findings(c)
    for harm, finding, cure in ILLS:
        c.sh("server4", harm)
        try:
            found = _findings(c)
            expect(any(finding in text for text in found), f"'{finding}' is not among {found}")
        finally:
            c.sh("server4", cure)
    # The failed test with the wrong key has marked the device as failing, until a check passes.
    c.wait(lambda: _findings(c) == well, 15, "the findings of before, after all is mended")
    expect(well == [], f"a pair that is well: {well}")


def test_doctor_finds_an_address_that_is_taken(c):
    """A floating address that the cluster has nowhere, and that answers all the same."""
    ready(c)
    c.duet("server1", "resource disable hagroup --wait=30")
    try:
        expect(not any("in use by" in text for text in _findings(c)), "the address is free")
        c.sh("server4", f"ip address add {VIP}/24 dev eth0")
        found = _findings(c)
        expect(any(f"{VIP} is in use by" in text for text in found), f"the address is taken, found: {found}")
    finally:
        c.sh("server4", f"ip address del {VIP}/24 dev eth0", check=False)
        c.duet("server1", "resource enable hagroup --wait=30")


def test_doctor_mends_what_loses_nothing(c):
    """`--fix` keeps systemd from starting an unmanaged haproxy that has no gate; the one that runs goes on."""
    ready(c)
    node = c.where("haproxy")
    runs = c.sh(node, "systemctl show -p MainPID --value haproxy")
    c.duet(node, "resource unmanage haproxy")
    mask = "/run/systemd/system-generators/duet-gate"
    c.sh(node, f"mkdir -p $(dirname {mask}); ln -s /dev/null {mask}; systemctl enable haproxy")
    done = c.duet(node, "doctor service --fix", check=False)
    expect(done.returncode == 107, f"exit {done.returncode} without a question")
    expect(c.sh(node, "systemctl is-enabled haproxy") == "enabled", "mended without a question")
    done = c.duet(node, "doctor service --fix --yes", check=False)  # being unmanaged stays a warning
    expect("done: systemctl disable haproxy.service" in done.stdout, done.stdout + done.stderr)
    expect(c.sh(node, "systemctl is-enabled haproxy", check=False) == "disabled", "it is enabled still")
    expect(c.sh(node, "systemctl show -p MainPID --value haproxy") == runs, "haproxy was restarted")
    c.sh(node, f"rm {mask}; systemctl daemon-reload")
    c.duet(node, "resource manage haproxy")
