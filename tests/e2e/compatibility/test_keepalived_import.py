# SPDX-License-Identifier: Apache-2.0
"""duet import of two nodes' keepalived.conf: a real pair takes the commands, and then does what the files say."""

from harness.runner import expect

WEB, LEFT, RIGHT, FAR = "10.77.0.101", "10.77.0.102", "10.77.0.103", "10.90.0.0/16"
CONF = """global_defs {
    script_user root
    vrrp_garp_master_repeat 2
}
vrrp_script well {
    script "/usr/bin/test ! -e '/run/not well'"
    interval 0.5
    weight -60
}
vrrp_instance web {
    interface eth0
    priority %(web)d
    virtual_ipaddress { 10.77.0.101/24 label eth0:web }
    track_script { well }
    notify /usr/local/bin/note
}
include /etc/keepalived/conf.d/*.conf
"""
GATEWAY = """vrrp_sync_group gateway {
    group { left right }
}
$PRIORITY=100
@server4 $PRIORITY=150
vrrp_instance left {
    interface eth0
    priority $PRIORITY
    nopreempt
    virtual_ipaddress { 10.77.0.102 }
    virtual_routes { 10.90.0.0/16 dev eth0 src 10.77.0.102 }
@server4 notify_master "/usr/local/bin/note 'it\\'s' left" nobody
}
vrrp_instance right {
    interface eth0
    priority $PRIORITY
    nopreempt
    virtual_ipaddress { 10.77.0.103/24 }
}
"""


def _wait_held(c, name, *parts):
    def holders(part):
        return [one for one in c.nodes if part in c.sh(one, "ip -o address; ip route")]
    c.wait(lambda: all(holders(part) == [name] for part in parts), 40, f"only {name} has {parts}", 0.3)


def _wait_told(c, name, call):
    c.wait(lambda: c.sh(name, "grep INSTANCE /run/calls | tail -1") == call, 30, f"{name} is told {call}", 0.3)


def test_imported_files_run(c):
    """The commands that two nodes' files become place the addresses and call the scripts as keepalived would."""
    c.ready("server1")
    for (name, node), priority in zip(c.nodes.items(), (150, 100)):
        c.sh("server1", f"mkdir -p /root/{name}/conf.d")
        c.server1.write(f"/root/{name}/keepalived.conf", CONF % {"web": priority})
        c.server1.write(f"/root/{name}/conf.d/gateway.conf", GATEWAY)
        node.write("/usr/local/bin/note", '#!/bin/sh\necho "$*" >>/run/calls\n', 0o755)
        node.sh("install -m 666 /dev/null /run/calls")
    files = " ".join(f"{name}=/root/{name}/keepalived.conf" for name in c.nodes)
    c.duet("server1", f"import {files} /root/cluster.duet")
    for part in c.sh("server1", "cat /root/cluster.duet").split("\n\n"):
        head, *lines = part.splitlines()
        for name, node in c.nodes.items():
            if head.endswith(f"readiness.conf on {name}:"):
                listed = node.sh("cat /etc/duet/readiness.conf", check=False)
                node.write("/etc/duet/readiness.conf", "\n".join([listed, *(line[1:] for line in lines), ""]))

    c.duet("server1", "apply -f /root/cluster.duet --wait=60")
    _wait_held(c, "server1", f"{WEB}/24", "eth0:web")
    _wait_held(c, "server4", f"{LEFT}/32", f"{RIGHT}/24", FAR)
    _wait_told(c, "server1", "INSTANCE web MASTER 150")
    _wait_told(c, "server4", "INSTANCE web BACKUP 100")
    c.wait(lambda: "it's left" in c.sh("server4", "cat /run/calls"), 30, "notify_master of a member", 0.3)
    history = c.duet("server1", "history").stdout
    c.duet("server1", "apply -f /root/cluster.duet")
    expect(c.duet("server1", "history").stdout.count("\n") == history.count("\n"), "the second apply has committed")

    c.sh("server1", "touch '/run/not well'")
    _wait_held(c, "server4", WEB)
    _wait_told(c, "server1", "INSTANCE web BACKUP 90")
    c.duet("server1", "node standby server4 --wait=60")
    _wait_held(c, "server1", WEB, LEFT, RIGHT, FAR)
    c.duet("server1", "node unstandby server4 --wait=60")
    _wait_held(c, "server4", WEB)
    _wait_held(c, "server1", LEFT, RIGHT, FAR)  # nopreempt
    c.sh("server1", "rm '/run/not well'")
    _wait_held(c, "server1", WEB)
    expect(not c.failed_actions(), c.text_status("server1"))
