# SPDX-License-Identifier: Apache-2.0
"""The README and the pages of docs/start, typed on real nodes. setup/ has the tutorial and the virtual machines."""

from compatibility.test_takeover import install_duet, pacemaker_pair
from harness import bmc
from harness.keepalived_pair import Pair, haproxy_conf
from harness.manual import Page
from harness.runner import expect
from lab.settings import HOST_IP


def test_readme(c):
    """The README's session makes the first cluster, and accounts for a power cut."""
    with Page(c, "README.md") as page:
        page.play(before="duet events")
        c.server1.crash()
        page.play()
    c.wait_online(60)


def test_physical_machines(c):
    """The page leads to a pair that fences through fence_ipmilan."""
    values = {f"ip=10.0.9.{name[-1]}": f"ip={HOST_IP} ipport={port} cipher=3" for name, port in bmc.PORTS.items()}
    bmc.install_agents(c)
    with bmc.controllers(c), Page(c, "docs/start/physical-machines.md", {**values, "=admin": f"={bmc.USER}"}) as page:
        page.play()


def test_two_hosts(c):
    """The page leads to a pair on two hosts. fencing/test_sbd runs the scripts of its last step."""
    for name in c.nodes:
        c.sh(name, "rm /etc/cluster/fence_xvm.key")
    with Page(c, "docs/start/two-hosts.md") as page:
        page.play()
    c.wait_settled()


test_readme.machines = test_physical_machines.machines = test_two_hosts.machines = test_two_hosts.two_hosts = True


def test_from_keepalived(c):
    """The page replaces keepalived, and returns to it."""
    Pair(c, haproxy_conf).up()
    with Page(c, "docs/start/from-keepalived.md") as page:
        page.play()


def test_from_pacemaker(c):
    """The page replaces Pacemaker, and returns to it."""
    pacemaker_pair(c)
    with Page(c, "docs/start/from-pacemaker.md") as page:
        page.play(before="apt install")
        install_duet(c)
        page.play(before="take-over")
        said = page.step()
        expect(said.count("have-watchdog") == 1, f"what has no effect is not told once:\n{said}")
        page.play()


test_from_keepalived.own_lab = test_from_pacemaker.own_lab = True
