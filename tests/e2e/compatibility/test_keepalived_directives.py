# SPDX-License-Identifier: Apache-2.0
"""The rows of the table in duet-keepalived(7) that its example does not use.
Groups, alerts, preemption, and service checks on a clone. test_scripts.py has trackers and notify scripts."""

import time

from harness.runner import expect, figure
from lab.settings import BACKENDS

FRONT = "10.77.0.101"
LIST = "/etc/duet/readiness.conf"


def _wait_held(c, name):
    """`name` is None if no node is to have the address."""
    def holders():
        return [one for one in c.nodes if c.sh(one, f"ip -o address show to {FRONT}")]
    c.wait(lambda: holders() == ([name] if name else []), 30, f"the address is on {name}", 0.3)


def _create_front(c):
    c.ready("server1")
    c.duet("server1", f"resource create front ocf:duet:IPaddr2 ip={FRONT} cidr_netmask=32 nic=eth0 iflabel=web "
                      "meta resource-stickiness=0")
    c.duet("server1", "constraint location front prefers server1=101 server4=100 --wait=30")
    _wait_held(c, "server1")


def _leave_server1(c):
    c.duet("server1", "resource ban front server1 --wait=30")
    _wait_held(c, "server4")
    c.duet("server1", "resource clear front")


def test_group(c):
    """virtual_ipaddress, vrrp_sync_group and virtual_routes move together."""
    _create_front(c)
    c.duet("server1", "resource group add public front")
    for member in ("front6 ocf:duet:IPaddr2 ip=fd77::101 cidr_netmask=128 nic=eth0",
                   "way ocf:heartbeat:Route destination=10.90.0.0/16 device=eth0"):
        c.duet("server1", f"resource create {member} --group public --wait=30")
    c.duet("server1", "resource ban public server1 --wait=30")
    c.wait_started("way", "server4")
    for name in c.nodes:
        network = c.sh(name, "ip -o address; ip route")
        for part in (f"{FRONT}/32", "eth0:web", "fd77::101/128", "10.90.0.0/16"):
            expect((part in network) == (name == "server4"), f"{part} on {name}: {network}")
    expect(not c.failed_actions(), c.text_status("server1"))


def test_fault_and_stop_are_told(c):
    """smtp_alert: an alert names the recipient and the event."""
    def wait_told(alert):
        c.wait(lambda: any(f"ops@example.org {alert}" in c.sh(name, "cat ~duet-alert/told", check=False)
                           for name in c.nodes), 30, f"the alert '{alert}'", 0.3)

    _create_front(c)
    for node in c.nodes.values():
        node.write("/usr/local/bin/tell", "#!/bin/sh\necho $CRM_alert_recipient $CRM_alert_node $CRM_alert_rsc "
                                          "$CRM_alert_task $CRM_alert_rc >>$HOME/told\n", 0o755)
    for words in ("alert create id=tell path=/usr/local/bin/tell", "alert recipient add tell value=ops@example.org"):
        c.duet("server1", words)
    c.sh("server1", f"ip address del {FRONT}/32 dev eth0")
    wait_told("server1 front monitor 7")
    _wait_held(c, "server1")
    c.duet("server1", "cluster stop")
    wait_told("server4 front start 0")
    c.duet("server1", "cluster start --wait=60")
    c.duet("server4", "alert remove tell")


def test_preemption(c):
    """preempt_delay delays the return, and nopreempt prevents it."""
    _create_front(c)
    c.duet("server1", "resource meta front failback-delay=8s")
    began = time.monotonic()
    _leave_server1(c)
    expect("failback-delay" in c.duet("server4", "why front", check=False).stdout, "why does not name the delay")
    _wait_held(c, "server1")
    expect(time.monotonic() - began >= 8, "the address has returned early")
    c.duet("server1", "resource meta front failback-delay= resource-stickiness=2")
    _leave_server1(c)
    time.sleep(2)  # long enough for a wrong return
    _wait_held(c, "server4")


def test_tracked_script(c):
    """vrrp_script: one that is unlisted or unsafe only warns; one that fails or hangs moves the address.
    script_user: it runs as root."""
    def wait_said(words):
        c.wait(lambda: words in c.text_status("server1"), 30, f"the status says '{words}'", 0.3)

    def write_script(name, text, mode=0o755):
        c.nodes[name].write("/root/alive.new", f"#!/bin/sh\n{text}\n", mode)
        c.sh(name, f"chmod {mode:o} /root/alive.new; mv /root/alive.new /root/alive")

    _create_front(c)
    c.duet("server1", "resource create track ocf:heartbeat:Dummy op monitor interval=10s meta check-script=alive "
                      "check-interval=500ms check-failures=2 check-text=well clone")
    c.duet("server1", "constraint colocation add front with track-clone")
    wait_said("has no line 'test alive PROGRAM'")
    for name in c.nodes:
        write_script(name, '[ "$(id -u)" = 0 ] && echo "$1"')
        c.sh(name, f"echo 'test alive /root/alive well' >>{LIST}")
    c.wait_settled()
    write_script("server1", "touch /run/unsafe", 0o777)
    wait_said("the check of track cannot run")
    expect(not c.failed_actions() and not c.sh("server1", "ls /run/unsafe", check=False), c.text_status("server1"))
    for fault in ("echo well; exit 1", "echo ill", "echo well; sleep 77"):
        write_script("server1", fault)
        _wait_held(c, "server4")
        write_script("server1", "echo well")
        _wait_held(c, "server1")
    expect("sleep 77" not in c.sh("server1", "ps -o args= -C sleep", check=False), "a hung script is left")
    c.duet("server1", "resource disable track-clone")
    _wait_held(c, None)
    for name in c.nodes:
        c.sh(name, f"sed -i '/^test alive/d' {LIST}")


def test_tracked_url_and_rise(c):
    """A vrrp_script that asks a URL, and rise: the instance that keeps failing is stopped. It returns after the
    failure-timeout, and the address follows after the failback-delay."""
    server = BACKENDS["web2"]
    _create_front(c)
    c.duet("server1", f"resource create ask ocf:heartbeat:Dummy op monitor interval=10s meta check-url=http://{server}/"
                      " check-interval=500ms check-timeout=2s check-failures=2 check-start-period=0s clone --wait=30")
    c.duet("server1", "constraint colocation add front with ask-clone 20")
    c.duet("server1", "resource meta front failback-delay=5s")
    c.wait_settled()
    c.sh("server1", f"ip route add unreachable {server}")
    _wait_held(c, "server4")
    c.wait(lambda: "Stopped: [ server1 ]" in c.duet("server1", "status").stdout, 60, "the instance is stopped", 0.3)
    c.sh("server1", f"ip route del unreachable {server}")
    began = time.monotonic()
    c.duet("server1", "resource meta ask-clone failure-timeout=2s")
    _wait_held(c, "server1")
    expect(time.monotonic() - began >= 5, "the address has returned early")


def test_heartbeat(c):
    """unicast_src_ip and unicast_peer: the heartbeat uses the given addresses. advert_int: by default, a node is lost
    after about three seconds of silence."""
    for name, address in zip(c.nodes, ("10.78.0.1", "10.78.0.4")):
        c.sh(name, f"ip address add {address}/24 dev eth0")
    c.duet("server1", f"cluster auth server4 --token={c.duet('server4', 'token').stdout.strip()}")
    c.duet("server1", "cluster setup Pair server1 addr=10.78.0.1 server4 addr=10.78.0.4 --start --wait")
    c.wait_online()
    cut = c.now()
    c.sh("server4", "nft 'table ip cut { chain in { type filter hook input priority 0; "
                    "ip saddr 10.78.0.1 ip daddr 10.78.0.4 drop; }; }'")
    silence = c.lost_member("server4", cut, within=30) - cut
    expect(silence > 2.5, f"server1 was lost after {silence:.1f} s")
    figure("silence until a node is lost", silence, 4)


test_heartbeat.machines = True
