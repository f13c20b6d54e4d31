# SPDX-License-Identifier: Apache-2.0
"""A node that returns and cannot answer its probes does not interrupt the one that serves."""

from harness.runner import expect
from harness.watch import Watch

AT_BOOT = "/etc/tmpfiles.d/puppet.conf"


def _return_with(c, files):
    """Prepares server1's next boot; `files` control its agent. With its lower id, it would win a placement tie."""
    c.ready("server4")
    c.duet("server4", "resource create first ocf:labtest:Puppet op monitor interval=30s timeout=5s op stop timeout=3s "
                      "--group hagroup --before VIP --wait=20")
    c.wait_served("server4")
    c.server1.write(AT_BOOT, "".join(f"f /run/puppet/first/{name} - - - - {text}\n" for name, text in files.items()))
    c.sh("server1", ": >/var/log/puppet.log")
    c.duet("server4", "stonith fence server1 --off --yes")
    return c.fencings(), c.unit_start("server4")


def _calls(c, action):
    return [word for _, _, name, word in c.puppet_log("server1") if name == action]


def _expect_undisturbed(c, before, seen):
    expect((c.fencings(), c.unit_start("server4")) == before, "a second fencing, or a restart of haproxy")
    expect(seen.held("server4"), f"server4 does not have the address: {seen.pictures}")
    seen.check_undisturbed()
    c.sh("server1", f"rm -f {AT_BOOT} /run/puppet/first/*")
    c.duet("server4", "resource delete first")


def test_probe_that_times_out_is_repeated(c):
    """A probe that times out is repeated, as a stop would time out too. The health recovers without a cleanup."""
    before = _return_with(c, {"monitor.delay": 30, "stop.delay": 30})
    with Watch(c) as watch:
        c.server1.start()
        c.server1.wait_booted()
        c.wait(lambda: len(_calls(c, "monitor")) >= 3, 40, "a third probe", 0.3)
        health = c.duet("server4", "status --check", check=False)
        c.sh("server1", "rm /run/puppet/first/*")
        expect(health.returncode == 1, health.stdout)
        c.wait_settled()
        seen = watch.stop(1)
    expect(not _calls(c, "stop") and not c.failed_actions(), c.text_status("server4"))
    _expect_undisturbed(c, before, seen)


def test_probe_that_fails_is_followed_by_a_stop(c):
    """A failed probe is followed by a stop, only on the node where it failed."""
    before = _return_with(c, {"monitor.exit": 1})
    with Watch(c) as watch:
        c.server1.start()
        c.server1.wait_booted()
        c.wait(lambda: "0" in _calls(c, "stop"), 40, "the stop on server1", 0.3)
        seen = watch.stop(2)
    _expect_undisturbed(c, before, seen)
