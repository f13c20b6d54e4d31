# SPDX-License-Identifier: Apache-2.0
"""A host that limits its key to the pair, the key's files on the nodes, and the question before a confirmation."""

import re
import shlex

from harness.runner import expect
from lab import fencehost
from lab.settings import HOST_IP

KEY = "/etc/cluster/fence_xvm.key"
MAP = "pcmk_host_map=server1:Node1;server4:Node4"


def _on_host(c, command, new=False):
    return fencehost.set_up(c.lab.settings, c.journal, shlex.split(command)[1:], new)


def test_keys_are_for_root_alone(c):
    """The key, a copy of it and a device's own key_file are closed as soon as a device uses them."""
    c.ready("server1")
    files = f"{KEY} /etc/cluster/copy /etc/own"
    for name in c.nodes:
        c.sh(name, f"cp {KEY} /etc/cluster/copy; cp {KEY} /etc/own; chmod 644 {files}; chown nobody /etc/own")
    c.duet("server1", f"stonith create own fence_xvm key_file=/etc/own {MAP}")
    for name in c.nodes:
        c.wait(lambda name=name: c.sh(name, f"stat -c %U:%a {files} | sort -u") == "root:600", 10, f"closed on {name}")
    c.duet("server1", "stonith delete own")


def test_any_administrator_is_stopped_by_the_device(c):
    """A member of haclient cannot read the key, but its confirmation is refused in the device's words."""
    c.ready("server1")
    c.sh("server4", "useradd -G haclient operator1")
    said = c.sh("server4", "su operator1 -c 'duet stonith confirm server1 --yes' 2>&1", check=False)
    expect("vmfence says that Node1 is running" in said, said)


def _move_server4(c, old, new):
    """The host does not know the new address. After its printed command, fencing works without the old one."""
    c.sh("server4", f"ip address add {new}/24 dev eth0")
    said = c.duet("server1", f"cluster link update 0 server4={new}").stderr
    command = re.search(r"duet-virtd setup --domains=.*", said)
    expect(command and f"fencing fails without {old}" in said, said)
    done = _on_host(c, command[0])
    expect(done.returncode == 0, done.stdout + done.stderr)
    c.sh("server4", f"sysctl -w net.ipv4.conf.eth0.promote_secondaries=1; ip address del {old}/24 dev eth0")
    c.duet("server1", "stonith test")


def test_a_new_address_gets_the_hosts_command(c):
    """A new host takes the machines from the device's map. While the old address still works, `link update` finds out
    whether the host knows the new one, with both agents."""
    c.ready("server1")
    c.pair()
    done = _on_host(c, c.duet("server1", "stonith key distribute HOST").stdout, new=True)
    expect(done.returncode == 0 and "no groups" not in done.stdout, done.stdout + done.stderr)
    _move_server4(c, "10.77.0.14", "10.77.0.24")

    expect(_on_host(c, f"duet-virtd setup --listener=tcp --address={HOST_IP}").returncode == 0, "no TCP listener")
    c.duet("server1", f"stonith create tcp fence_virt ipaddr={HOST_IP} {MAP}")
    c.duet("server1", "stonith delete vmfence")
    _move_server4(c, "10.77.0.24", "10.77.0.34")

    c.sh("server4", "ip address add 10.77.0.24/24 dev eth0")
    said = c.duet("server1", "cluster link update 0 server4=10.77.0.24").stderr
    expect("fencing" not in said, f"the host knows that address: {said}")


test_a_new_address_gets_the_hosts_command.fresh = True
