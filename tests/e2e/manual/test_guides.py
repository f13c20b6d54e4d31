# SPDX-License-Identifier: Apache-2.0
"""The pages of docs/guides, typed on real nodes. Most begin with the pair of the README."""

import tempfile

from harness import checkers, links
from harness.manual import Page, first_cluster
from harness.runner import expect
from lab import example
from lab.database import Database
from lab.settings import BACKENDS, VIP
from setup.test_service_files import SITE, TLS, certificate


def _first_cluster_with_more_software(c):
    """The nodes also have openssl, and an nginx that leaves haproxy's port alone."""
    with tempfile.NamedTemporaryFile() as empty:
        masked = {"/etc/systemd/system/apache2.service": (empty.name, 0o644)}
        c.lab.up(c.journal, "web", c.build_dir, cluster=False, enable=False,
                 files={**masked, **example.files(listed=False), **checkers.node_files(c.lab.settings)})
    for name in c.nodes:
        c.sh(name, f"systemctl disable --now nginx; sed -i 's/80 default_server/8080 default_server/' {SITE}")
    checkers.observe(c)
    first_cluster(c)


def test_services(c):
    """A second service is added, placed and removed, and haproxy then runs on both nodes."""
    _first_cluster_with_more_software(c)
    with Page(c, "docs/guides/services.md") as page:
        page.play()
    c.sh("server4", "systemctl is-active haproxy")


def test_monitoring(c):
    """The health, the status page, metrics over TLS and a webhook, whose receiver is a web server of the lab."""
    _first_cluster_with_more_software(c)
    with Page(c, "docs/guides/monitoring.md", {"https://hooks.example": f"http://{BACKENDS['web1']}"}) as page:
        page.play(before="chgrp")
        for name in ("cert.pem", "key.pem", "token"):
            c.server4.write(f"/etc/duet-webd/{name}", c.sh("server1", f"cat /etc/duet-webd/{name}") + "\n", 0o600)
        page.play()


test_services.own_lab = test_monitoring.own_lab = True


def test_health_checks(c):
    """A check restarts a frozen haproxy, and readiness finds a broken file on the idle node."""
    first_cluster(c)
    with Page(c, "docs/guides/health-checks.md") as page:
        page.step()
        c.wait_settled()  # the check has passed
        page.play(before=":81")
        c.wait_settled()
        page.play()


def test_maintenance(c):
    """Both nodes reboot, and the other commands of the page work afterwards."""
    first_cluster(c)
    with Page(c, "docs/guides/maintenance.md") as page:
        page.step(reboots=True)
        page.play(before="crash-test")
        c.wait_settled()
        page.play()


def test_rollouts(c):
    """A configuration and certificates are rolled out, and a node that was stopped gets the newest one."""
    first_cluster(c)
    newest = certificate()
    with Page(c, "docs/guides/rollouts.md") as page:
        page.play(before="site.pem")
        c.server1.write("/root/draft.cfg", c.sh("server1", "cat /root/draft.cfg") + "\n" + TLS)
        for name, text in (("site", certificate()), ("renewed", certificate()), ("newest", newest)):
            c.server1.write(f"/root/{name}.pem", text)
        page.play()
    expect(c.sh("server4", "cat /etc/haproxy/site.pem") == newest.strip(), "server4 lacks the newest certificate")


def test_configuration_file(c):
    """An export is edited and applied, and leaves a standby alone."""
    first_cluster(c)
    with Page(c, "docs/guides/configuration-file.md") as page:
        page.play()
    expect(c.node_state("server4")["standby"], "the file has ended the standby")


def test_changing_the_cluster(c):
    """The pair gets a link, a timeout, a name and new keys, and haproxy is never restarted."""
    first_cluster(c)
    links.add_addresses(c)
    started = c.unit_start("server1")
    with Page(c, "docs/guides/changing-the-cluster.md") as page:
        page.play(before="node rename")
        c.duet("server1", "cluster config update totem token=default")  # a busy machine stalls for longer than 0.8 s
        page.step()
        c.duet("server1", "cluster node rename lb4 server4")
        page.play()
    c.duet("server1", "stonith test")
    expect(c.unit_start("server1") == started, "haproxy was restarted")


def test_stateless(c):
    """A pair without a fence device outlives a power cut."""
    with Page(c, "docs/guides/stateless.md") as page:
        page.play(before="status --compact")
        page.step()
        c.server1.crash()
        page.play()
    c.duet("server4", "resource meta haproxy priority=1")


def test_backup(c):
    """A backup undoes a change, and rebuilds a pair that was destroyed."""
    first_cluster(c)
    with Page(c, "docs/guides/backup.md") as page:
        page.play(before="config restore")
        c.duet("server1", "resource create marker ocf:heartbeat:Dummy --wait")
        page.play(before="duet token")
        expect(c.resource("marker") is None, "the restore has kept a later resource")
        c.duet("server1", "cluster destroy --all --yes")
        checkers.forget_cluster(c)
        for name in c.nodes:
            c.duet(name, "host deauth")
            c.sh(name, "rm /etc/cluster/fence_xvm.key")
        page.play()


def test_uninstalling(c):
    """The service keeps its address when Duet has gone."""
    first_cluster(c)
    with Page(c, "docs/guides/uninstalling.md") as page:
        page.play()
    expect(VIP in c.sh("server1", "ip -o address"), "the address has gone")


for _test in (test_health_checks, test_maintenance, test_rollouts, test_configuration_file, test_changing_the_cluster,
              test_stateless, test_backup, test_uninstalling):
    _test.machines = True


def test_databases_and_storage(c):
    """The PostgreSQL example switches over. services/ has the tests of the page's other examples."""
    c.duet("server1", 'stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" notice=yes')
    Database(c.lab, "duet").set_up(synchronous=False)
    with Page(c, "docs/guides/databases-and-storage.md") as page:
        page.play()


test_databases_and_storage.fresh, test_databases_and_storage.recipe = True, "database"
