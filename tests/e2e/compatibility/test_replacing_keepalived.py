# SPDX-License-Identifier: Apache-2.0
"""`duet cluster take-over` and `hand-back` on two paired machines that keepalived serves, as
duet-keepalived(7) describes them."""

import contextlib

from harness.keepalived_pair import (CONF, FAR_NETWORK, PASSWORD, Pair, active_active_conf, gateway_conf, haproxy_conf,
                                     instance)
from harness.runner import expect
from harness.watch import Watch
from lab.settings import VIP

LIST = "/etc/duet/readiness.conf"


def _take_over(c, more="", check=True, node="server1"):
    return c.duet(node, f"cluster take-over --yes {more}", check=check, timeout=300)


def _hand_back(c, more="", check=True, node="server1"):
    return c.duet(node, f"cluster hand-back --yes {more}", check=check, timeout=300)


def _expect_in_charge(pair, manager):
    for unit in ("keepalived", "duetd", "corosync"):
        runs = (unit == "keepalived") == (manager == "keepalived")
        expect(pair.units(unit) == {"active enabled" if runs else "inactive disabled"}, f"{unit}: {pair.units(unit)}")
    for name in pair.c.nodes:
        if manager != "keepalived":
            expect(not pair.c.sh(name, "pidof keepalived", check=False), f"{name} has a process of keepalived")
            continue
        left = pair.c.sh(name, f"cat {LIST}; systemctl cat keepalived haproxy | grep -i duet; findmnt {CONF}; "
                               "ip -o address | grep 169.254", check=False)
        expect(not left and pair.units("haproxy") == {"active enabled"}, f"{name}: {left} {pair.units('haproxy')}")


@contextlib.contextmanager
def _unnoticed(pair):
    """No request is lost, no address or route moves, no notify script is called, and haproxy runs on."""
    def look():
        return [(pair.holds(name), pair.calls(name), pair.c.unit_start(name)) for name in pair.c.nodes]
    before = look()
    with Watch(pair.c) as watch:
        yield
        seen = watch.stop(5)  # a backup takes over 3.6 s after the last advertisement
    seen.check_undisturbed()
    expect(look() == before, f"before: {before}\nafter: {look()}")


def _wait_holder(pair, name):
    def is_master():
        other = pair.c.other(name)
        return (VIP in pair.holds(name) and set(pair.states(name).values()) == {"MASTER"}
                and not (pair.c.nodes[other].is_on() and pair.holds(other)))
    pair.c.wait(is_master, 40, f"{name} is master", 0.3)


def test_there_and_back(c):
    """Nobody notices either command. keepalived stays away after a start by hand and a boot, and works when it is
    back. Its file is the one of its command line, and each node permits only its own scripts."""
    pair = Pair(c, haproxy_conf).up()
    for name in c.nodes:
        files = {"keepalived.conf": "virtual_server 10.0.0.1 80 {\n}\n", "main.conf": "include web.conf\n",
                 "web.conf": haproxy_conf(name == "server1").replace("note-state", f"note-state-{name}")}
        for file, text in files.items():
            c.nodes[name].write(f"/etc/keepalived/{file}", text)
        c.nodes[name].write("/etc/default/keepalived", 'DAEMON_ARGS="-Df /etc/keepalived/main.conf"\n')
        c.sh(name, f"cp /usr/local/bin/note-state /usr/local/bin/note-state-{name}; systemctl restart keepalived")
    c.wait(lambda: set(pair.states("server4").values()) == {"BACKUP"}, 30, "server4 is backup", 0.3)
    _wait_holder(pair, "server1")
    with _unnoticed(pair):
        preview = c.duet("server1", "cluster take-over --dry-run")
        expect(f"ip={VIP}" in preview.stdout and "Nothing was changed" in preview.stdout, preview.stdout)
        expect(c.duet("server1", "cluster take-over", check=False).returncode == 107, "no confirmation is needed")
        _expect_in_charge(pair, "keepalived")
        done = _take_over(c)
        _expect_in_charge(pair, "duet")
        expect("in charge already" in _take_over(c, node="server4").stderr, "a second take-over")
        for name in c.nodes:
            c.sh(name, "systemctl restart keepalived")
            permitted = c.sh(name, f"cat {LIST}")
            expect(f"note-state-{name}" in permitted and c.other(name) not in permitted, permitted)
            told = c.sh(name, "journalctl -q; duet config; duet history; "
                              "grep -rah . /var/log/duet* /var/lib/duet* | tr -cd '[:print:]'")
            expect(PASSWORD not in told + str(preview) + str(done), f"{name} shows the password")
        _expect_in_charge(pair, "duet")
        c.wait(lambda: "Health: OK" in c.text_status("server1"), 30, "the health is OK", 0.5)
        _hand_back(c, node="server4")
        _expect_in_charge(pair, "keepalived")
        expect("in charge already" in _hand_back(c).stderr, "a second hand-back")
        _take_over(c)
    c.server1.crash()
    _wait_holder(pair, "server4")
    expect(_hand_back(c, check=False, node="server4").returncode != 0, "a hand-back without the other node")
    pair.boot("server1")
    _wait_holder(pair, "server1")
    _expect_in_charge(pair, "duet")
    with _unnoticed(pair):
        _hand_back(c)
    _expect_in_charge(pair, "keepalived")
    c.server1.crash()
    _wait_holder(pair, "server4")


def test_two_masters(c):
    """Each node of an active/active pair keeps its addresses, in both directions. One of them is of IPv6."""
    def conf(first):
        route = "    virtual_routes {\n        fd99::/64 dev eth0\n    }\n"
        return active_active_conf(first) + instance("six", 53, 100 if first else 150, "fd77::100", route)

    def ipv6():
        return [c.sh(name, "{ ip -o -6 address; ip -6 route; } | grep -o 'fd77::100\\|fd99::\\|d0e7'", False).split()
                for name in c.nodes]
    pair = Pair(c, conf).up()
    c.wait(lambda: [list(pair.states(name).values()).count("MASTER") for name in c.nodes] == [1, 2], 30,
           "each instance is on its node", 0.3)
    with _unnoticed(pair):
        for command, manager in ((_take_over, "duet"), (_hand_back, "keepalived")):
            command(c)
            _expect_in_charge(pair, manager)
            expect(ipv6() == [[], ["fd77::100", "fd99::"]], f"under {manager}: {ipv6()}")


def test_hand_back_after_changes(c):
    """A gateway is taken over beside a backup in FAULT. Once Duet has moved it, it stays there under nopreempt, and
    keepalived can remove Duet's route. A resource that keepalived lacks is refused. Changes made in Duet do not hinder
    the next take-over. A stopped cluster can go back. After a switch by hand, there is nothing to hand back to."""
    pair = Pair(c, lambda first: gateway_conf(first).replace("advert_int 1", "nopreempt"), outside=True).up()
    c.sh("server4", "systemctl stop haproxy")
    c.wait(lambda: set(pair.states("server4").values()) == {"FAULT"}, 20, "the backup is in FAULT", 0.3)
    with _unnoticed(pair):
        _take_over(c)
    c.sh("server4", "systemctl start haproxy")
    c.wait(lambda: set(pair.states("server4").values()) == {"BACKUP"}, 20, "the FAULT has ended", 0.3)
    c.duet("server1", "node standby server1 --wait")
    c.duet("server1", "node unstandby server1 --wait")
    _wait_holder(pair, "server4")
    c.duet("server1", "resource create extra ocf:duet:IPaddr2 ip=10.77.0.105 cidr_netmask=24 meta requires=nothing")
    refused = _hand_back(c, check=False)
    expect(refused.returncode != 0 and "nothing for the resource extra" in refused.stderr, refused.stderr)
    c.duet("server1", "resource delete extra --yes")
    address = next(line.split()[1] for line in c.text_status("server1").splitlines() if "IPaddr2" in line)
    c.duet("server1", f"resource update {address} arp_count=3 --wait=30")
    c.duet("server1", "node standby server1 --wait")
    _wait_holder(pair, "server4")
    c.wait(lambda: set(pair.states("server1").values()) != {"MASTER"}, 20, "the calls of the scripts", 0.3)
    with _unnoticed(pair):
        _hand_back(c)
    c.sh("server4", "systemctl restart keepalived")
    _wait_holder(pair, "server1")
    expect(pair.holds("server1").count(FAR_NETWORK) == 1, pair.picture())

    _take_over(c)
    c.duet("server1", "cluster stop --all --force")
    _hand_back(c)
    # Both start as at a boot, and under nopreempt the earlier one can stay master.
    c.wait(lambda: any(VIP in pair.holds(name) for name in c.nodes), 20, "a master", 0.3)
    _wait_holder(pair, next(name for name in c.nodes if VIP in pair.holds(name)))
    _expect_in_charge(pair, "keepalived")

    c.duet("server1", "init web server4")
    for name in ("server4", "server1"):
        c.sh(name, "systemctl disable --now keepalived")
    refused = _hand_back(c, check=False)
    expect(refused.returncode != 0 and "no take-over has stopped it" in refused.stderr, refused.stderr)
    expect(pair.units("duetd") == {"active enabled"}, f"duetd: {pair.units('duetd')}")


def test_failed_and_interrupted(c):
    """keepalived is in charge after a step that fails before its end or after it. A second command leaves a running one
    alone. A killed command can be repeated."""
    pair = Pair(c, haproxy_conf).up()

    def expect_way_back(cause):
        failed = _take_over(c, check=False)
        expect(failed.returncode != 0 and cause in failed.stderr and "keepalived is in charge again" in failed.stderr,
               failed.stderr)
        _expect_in_charge(pair, "keepalived")

    with _unnoticed(pair):
        processes = [c.unit_start(name, "keepalived") for name in c.nodes]
        c.sh("server4", "echo DUETD_OPTIONS=--no-such-option >/etc/default/duetd")
        expect_way_back("duetd.service failed to start")
        expect([c.unit_start(name, "keepalived") for name in c.nodes] == processes, "keepalived was restarted")
        c.sh("server4", "rm /etc/default/duetd")

        # The backup has been ended by then, and the master's stop fails once.
        c.server1.write("/usr/sbin/systemctl", '#!/bin/sh\n[ "$1" = stop ] && rm "$0" && exit 1\n'
                                               'exec /usr/bin/systemctl "$@"\n', 0o755)
        expect_way_back("'systemctl stop keepalived.service' has failed")

        command = c.server1.popen(["sh", "-c", "echo $$ >/run/take-over.pid; exec duet cluster take-over --yes -q"])
        c.server4.sh("until ! systemctl -q is-active keepalived; do sleep 0.01; done", timeout=120)
        c.sh("server1", "kill -STOP $(cat /run/take-over.pid)")
        for second in (_take_over, _hand_back):
            refused = second(c, check=False, node="server4")
            expect("the take-over from keepalived is in progress" in refused.stderr, refused.stderr)
        c.sh("server1", "kill -KILL $(cat /run/take-over.pid)", check=False)
        command.wait(30)
        _take_over(c, node="server4")
        _expect_in_charge(pair, "duet")


def test_refusals(c):
    """Each names its cause, and leaves the machines without a cluster."""
    pair = Pair(c, haproxy_conf).up()

    def refused(reason, code=None):
        done = _take_over(c, check=False)
        expect(done.returncode == code if code else done.returncode != 0, done.stderr)
        expect(reason in done.stderr and PASSWORD not in done.stderr, done.stderr)
        expect(not c.sh("server1", f"ls /etc/corosync/authkey {LIST}", check=False), "something was changed")
        c.sh("server4", "systemctl reset-failed")  # of the limit on starts

    c.sh("server4", f"echo '# edited' >>{CONF}")
    refused(f"server4: {CONF} has changed since")
    c.server4.write(CONF, haproxy_conf(False) + f"virtual_server {VIP} 81 {{\nreal_server 10.77.0.11 80 {{\n}}\n}}\n")
    # The lab's kernel may lack IPVS, so only the VRRP process runs.
    c.sh("server4", "echo DAEMON_ARGS=--vrrp >/etc/default/keepalived; systemctl restart keepalived")
    refused("virtual_server", 65)
    c.server4.write(CONF, haproxy_conf(False), 0o666)
    c.sh("server4", "systemctl restart keepalived")
    refused("must belong to root")
    c.sh("server4", f"chmod 644 {CONF}; chmod o+w /usr/local/bin/note-state")
    refused("could not run a script")
    c.sh("server4", "chmod o-w /usr/local/bin/note-state; systemctl stop keepalived")
    refused("keepalived does not run on server4")
    c.server4.write(CONF, haproxy_conf(False).replace(PASSWORD, "another"))
    c.sh("server4", "systemctl start keepalived")
    c.wait(lambda: pair.holds("server4"), 20, "both are master", 0.3)
    refused(f"{VIP} is on both nodes")
    c.server4.write(CONF, haproxy_conf(False))
    c.sh("server4", "systemctl restart keepalived")
    c.sh("server4", "systemctl stop duet-admind.socket duet-admind")
    refused("server4")
    c.sh("server4", "systemctl start duet-admind")

    c.duet("server1", "cluster setup other server1 server4 --start --wait=60")
    c.duet("server1", "resource create marker ocf:heartbeat:Dummy")
    done = _take_over(c, check=False)
    expect(done.returncode != 0 and "has resources already" in done.stderr, done.stderr)
    c.duet("server1", "resource delete marker --yes")
    c.wait(lambda: not pair.holds("server4") and pair.calls("server4")[-1].endswith("BACKUP"), 20, "a backup", 0.3)
    with _unnoticed(pair):
        _take_over(c)


for _test in (test_there_and_back, test_two_masters, test_hand_back_after_changes, test_failed_and_interrupted,
              test_refusals):
    _test.own_lab = True
