# SPDX-License-Identifier: Apache-2.0
"""The pages of docs/incidents, typed on real nodes after the faults that they describe."""

from harness import replacement
from harness.manual import Page, first_cluster
from harness.runner import expect
from lab import fencehost

CONFIG = "/etc/haproxy/haproxy.cfg"


def test_symptoms(c):
    """The account of a failover, and a start that fails."""
    first_cluster(c)
    with Page(c, "docs/incidents/symptoms.md") as page:
        c.server1.crash()
        page.step()
        c.wait_online(60)
        c.wait_settled()
        c.sh("server4", f"echo blance >>{CONFIG}; systemctl stop haproxy")
        c.wait_served("server1")
        page.step()
        c.sh("server4", f"sed -i '$d' {CONFIG}")
        page.play()
    c.wait_settled(60)


def test_nothing_is_taken_over(c):
    """The page's commands bring the service back after the death of a host, and on a node that boots alone."""
    first_cluster(c)
    host = c.lab.hosts()["hv1"]
    with Page(c, "docs/incidents/nothing-is-taken-over.md") as page:
        host.cut_power()
        page.play(before="status --compact")
        page.step()
        host.power_on(c.journal)
        c.wait_online(60)
        c.wait_settled()
        for settings in c.lab.settings.hosts():  # or a fencing would power the first node on again
            fencehost.stop(c.journal, settings)
        for node in c.nodes.values():
            node.crash()
        fencehost.start(c.lab.settings, c.journal)
        c.server4.start()
        c.server4.wait_booted()
        page.play()


def test_power_cut_in_maintenance(c):
    """The health names the service, and the commands that `why` prints bring it back in their order."""
    first_cluster(c)
    c.duet("server1", "property set maintenance-mode=true")
    c.server1.crash()
    c.wait(lambda: "Health: UNKNOWN - hagroup may be down" in c.text_status("server4"), 30, "the health says so", 0.3)
    advice = c.duet("server4", "why hagroup").stdout
    print(advice, flush=True)
    confirm, end = "stonith confirm server1", "property set maintenance-mode=false"
    expect(0 < advice.find(confirm) < advice.find(end), advice)
    c.duet("server4", f"{confirm} --yes")
    c.wait(lambda: "Health: DOWN - hagroup runs on no node" in c.text_status("server4"), 10, "it is down", 0.3)
    c.duet("server4", end)
    c.wait_served("server4")


def test_replacing_a_node(c):
    """A stock machine takes the place of server4."""
    first_cluster(c)
    with Page(c, "docs/incidents/replacing-a-node.md") as page:
        page.step()
        replacement.reinstall(c, "server4")
        page.play()


test_symptoms.machines = test_nothing_is_taken_over.machines = test_replacing_a_node.machines = True
test_power_cut_in_maintenance.machines = test_nothing_is_taken_over.two_hosts = True
