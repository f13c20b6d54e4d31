# SPDX-License-Identifier: Apache-2.0
"""The RPMs: rpmlint, their files beside Debian's, and a cluster of them behind firewalld. The nodes are Debian's, with
the log directory and the PAM files of RHEL, so this says nothing about SELinux or the names of dependencies."""

import functools
import json
import os
import re
import shlex
from pathlib import Path

from harness import checkers
from harness.host_daemon import HostDaemon
from harness.runner import expect
from harness.terminal import Terminal
from harness.watch import Watch
from lab import debs, example, fencehost, procs, rpms
from lab.settings import BRIDGE, HOST_IP, VIP

PASSWORD = "s3cret of both"
# Maps a Debian path to (the RPM's path or None, the reason for the difference).
DIFFERENT = {
    "/usr/lib/pam.d/duet": ("/etc/pam.d/duet", "where RHEL has them"),
    "/usr/share/zsh/vendor-completions/_duet": ("/usr/share/zsh/site-functions/_duet", "where RHEL has them"),
    "/usr/share/man/man5/fence_virt.conf.5.gz": ("/usr/share/man/man5/fence_virt.conf.5duet.gz", "no diversion"),
    "/etc/needrestart/restart.d/duetd.service": (None, "needrestart is Debian's"),
}
OF_THE_FORMAT = re.compile(r"/usr/share/(doc/[^/]+/(copyright|changelog.*)|lintian/.*|licenses/.*)|.*/LICENSE")
LIKE_RHEL = r"""set -e
dpkg --purge fence-virt
userdel hacluster
groupdel haclient
mv /var/log/corosync /var/log/cluster
cd /etc/pam.d
printf 'auth required pam_unix.so\naccount required pam_unix.so\n' >password-auth
printf 'auth required pam_deny.so\naccount required pam_deny.so\n' >other
rm common-auth common-account
firewall-cmd --permanent --remove-service=ssh --remove-service=dhcpv6-client
firewall-cmd --permanent --add-service=http
firewall-cmd --reload
"""
# The back ends of haproxy are on the lab's host, too.
LIBVIRT_ZONE = f"""set -e
firewall-cmd --permanent --new-zone=libvirt
firewall-cmd --permanent --zone=libvirt --add-interface={BRIDGE}
firewall-cmd --permanent --zone=libvirt --add-service=http
firewall-cmd --reload
"""
CLASSIC = f"""set -e
pcs cluster setup --name TestCluster server1 server4
pcs cluster start --all --wait=60
pcs cluster enable --all
pcs property set stonith-enabled=false
pcs resource create VIP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=24 op monitor interval=30s
pcs resource create haproxy systemd:haproxy op monitor interval=60s
pcs resource group add hagroup VIP haproxy
pcs stonith create vmfence fence_xvm pcmk_host_map="server1:Node1;server4:Node4" op monitor interval=30s
pcs property set stonith-enabled=true
"""

made = functools.cache(rpms.make)


def _install(c, node, packages):
    """Installs or upgrades the RPMs, with --nodeps because the nodes' RPM database knows no dependency."""
    paths = [packages[name] for name in ("duet", "duet-pcs", "duet-fence-virt")]
    for path in paths:
        c.nodes[node].write(f"/root/{Path(path).name}", Path(path).read_bytes())
    done = c.nodes[node].run(["rpm", "--upgrade", "--nodeps", *(f"/root/{Path(path).name}" for path in paths)],
                             timeout=120)
    complaints = [line for line in done.stderr.splitlines() if re.search("(?i)fail|error|warning|not found", line)]
    expect(not complaints, f"{node}: {done.stderr}")


def _machines(c):
    """Boots two machines with the RPMs, whose firewalld admits only HTTP. The host runs the RPM's duet-virtd."""
    settings, packages = c.lab.settings, made(c.build_dir)
    c.lab.up(c.journal, "firewalld", cluster=False, files={**example.files(), **checkers.node_files(settings)})
    checkers.observe(c)
    os.makedirs(fencehost.unpacked(settings))
    procs.run(["sh", "-c", 'rpm2cpio "$0" | cpio -id', packages["duet-virtd"]], cwd=fencehost.unpacked(settings))
    fencehost.stop(c.journal)
    fencehost.start(settings, c.journal)
    for name in c.nodes:
        c.sh(name, LIKE_RHEL, timeout=120)
        _install(c, name, packages)
        c.sh(name, f"echo 'hacluster:{PASSWORD}' | chpasswd")
        expect(c.sh(name, "id hacluster") == "uid=189(hacluster) gid=189(haclient) groups=189(haclient)", "other ids")
    for name in c.nodes:
        c.wait(lambda name=name: "duet" in c.sh(name, "firewall-cmd --permanent --get-services").split(), 30,
               "firewalld has noticed the new services", 1)


def _printed_command(text):
    found = re.search(r"firewall-cmd --permanent .*? && firewall-cmd --reload", text)
    expect(found, f"no command that opens the port: {text}")
    return found.group(0)


def _form(c):
    refused = c.server1.run(["pcs", "cluster", "auth", "server1", "server4", "-u", "hacluster", "-p", PASSWORD],
                            check=False)
    expect(refused.returncode != 0 and "2224" in refused.stdout + refused.stderr, refused.stdout + refused.stderr)
    for name in c.nodes:
        c.sh(name, _printed_command(refused.stdout + refused.stderr))
        expect(c.sh(name, "firewall-cmd --list-services") == "duet http", "other services are open")
    with Terminal(c.server1, shlex.split("pcs cluster auth server1 server4")) as terminal:
        terminal.answer("(yes/no)? ", "yes")
        terminal.answer("Username: ", "hacluster")
        terminal.answer("Password: ", PASSWORD, hidden=True)
        code, text = terminal.finish()
    expect(code == 0, text)
    c.sh("server1", CLASSIC, timeout=180)
    c.wait(lambda: c.where("haproxy"), 30, "haproxy started")
    c.wait_settled()


def _serving(c):
    """Reuses the previous test's pair or builds a new one. Returns (the active node, the other node)."""
    if not (c.server1.is_on() and c.sh("server1", "rpm -q duet", check=False).startswith("duet-")):
        _machines(c)
        _form(c)
    c.wait_settled(90)
    active = c.where("haproxy")
    return active, c.other(active)


def test_classic_sequence(c):
    """The commands of pcs 0.9, with only the shipped service open: password, setup, group, standby, a pulled cable."""
    _machines(c)
    _form(c)
    for name in c.nodes:
        c.sh(name, "test -s /var/log/cluster/corosync.log && test ! -e /var/log/corosync")
        c.sh(name, "systemctl enable --now pcsd && systemctl is-active pcsd && systemctl is-active duet-admind")
        c.sh(name, "systemctl is-active pacemaker && systemctl is-enabled pacemaker")
        expect("Node4" in c.sh(name, "fence_xvm -o list"), "the host does not list the machines")
    first, active = _serving(c)
    c.sh(first, f"pcs cluster standby {first} --wait=30")
    c.wait_served(active)
    c.sh(first, f"pcs cluster unstandby {first} --wait=30")
    active, other = _serving(c)
    with Watch(c) as watch:
        c.nodes[active].unplug()
        c.wait_served(other, 40)
        watch.wait_served(20)
        seen = watch.stop(1)
    seen.check_exclusive()
    fenced = seen.fenced(c.nodes[active].spec.domain)
    expect(fenced and fenced[0] <= seen.held(other)[0], f"{other} took the address before {active} was fenced")
    c.wait_online(120)
    report = c.sh(other, "duet report /root/report.tar.gz >/dev/null && tar -xOf /root/report.tar.gz --wildcards "
                         "'*system.txt'")
    expect(re.search(r"^duet-pcs-\d.*noarch$", report, re.MULTILINE), f"the report lacks the RPMs:\n{report}")


def _findings(c, node, areas):
    report = json.loads(c.duet(node, f"doctor {areas} --output-format=json", check=False).stdout)
    return [f"{check['text']}: {check['fix']}" for check in report["checks"] if check["grade"] != "ok"]


def _answers(c, address, port):
    return c.lab.host(["bash", "-c", f": </dev/tcp/{address}/{port}"], check=False).returncode == 0


def test_doctor_names_closed_ports(c):
    """Each closed port is named with a command that opens it. Ports that are open in another way are not named."""
    node, _ = _serving(c)
    address = c.nodes[node].spec.address
    c.duet(node, "stonith update vmfence notice=yes")
    expect(not _findings(c, node, "firewall fence"), f"{_findings(c, node, 'firewall fence')}")
    c.sh(node, "firewall-cmd --add-service=high-availability && firewall-cmd --remove-service=duet")
    found = _findings(c, node, "firewall")
    expect(len(found) == 2 and "tcp 1229" in found[0] and "udp 1229" in found[1], f"{found}")
    rule = f'rule family="ipv4" source address="{HOST_IP}" port port="1229" protocol="udp" accept'
    c.nodes[node].run(["firewall-cmd", "--add-rich-rule", rule])
    expect(_findings(c, node, "firewall") == found[:1], "the rich rule is not understood")
    silent = _findings(c, node, "fence")
    expect(len(silent) == 1 and "TCP port 1229" in silent[0], f"{silent}")
    c.sh(node, "firewall-cmd --permanent --remove-service=duet && firewall-cmd --add-service=duet")
    found = _findings(c, node, "firewall")
    expect(len(found) == 4 and all("only until its next reload" in text for text in found), f"{found}")
    c.sh(node, _printed_command(silent[0]))
    expect(not _findings(c, node, "firewall fence"), "the printed command has not helped")

    c.nodes[node].write("/etc/sysconfig/duet-webd", "DUET_WEBD_OPTIONS='--listen 0.0.0.0 --token-file /etc/web/token "
                                                    "--tls-cert /etc/web/cert --tls-key /etc/web/key'\n")
    c.sh(node, "mkdir /etc/web && cd /etc/web && openssl rand -hex 16 >token && "
               "openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=node -keyout key -out cert && "
               "chown duet-web * && chmod 600 * && systemctl start duet-webd")
    found = _findings(c, node, "firewall")
    expect(len(found) == 1 and "tcp 9664" in found[0] and not _answers(c, address, 9664), f"{found}")
    c.sh(node, _printed_command(found[0]))
    expect(not _findings(c, node, "firewall") and _answers(c, address, 9664), "the page is not reachable")


def test_firewalld_on_the_host(c):
    """A host that drops the requests is named with the command that admits them, by multicast and by TCP."""
    node, _ = _serving(c)
    settings = c.lab.settings
    # Where br_netfilter is loaded, the host's firewall would also stand between the nodes.
    c.lab.host(["sysctl", "--ignore", "net.bridge.bridge-nf-call-iptables=0"])
    host = HostDaemon(c, settings, "firewalld", "firewalld",
                      "mkdir -p /run/dbus; dbus-daemon --system --fork; exec firewalld --nofork --nopid")
    host.launch("firewall-cmd --state")
    try:
        host.run('echo "$service" >/usr/lib/firewalld/services/duet-virtd.xml\n' + LIBVIRT_ZONE, service=Path(
            fencehost.unpacked(settings), "usr/lib/firewalld/services/duet-virtd.xml").read_text())
        silent = _findings(c, node, "fence")
        expect(len(silent) == 1 and "--add-service=duet-virtd" in silent[0], f"{silent}")
        host.run(_printed_command(silent[0]))
        expect(not _findings(c, node, "fence"), "the printed command has not helped")
        fencehost.stop(c.journal)
        fencehost.start(settings, c.journal, "tcp")
        listed = c.sh(node, f"/usr/libexec/duet/fence_virt -T {HOST_IP} -o list")
        expect("Node4" in listed, f"the TCP listener lists: {listed}")
    finally:
        host.stop()
        c.lab.host(["nft", "delete", "table", "inet", "firewalld"])
        fencehost.stop(c.journal)
        fencehost.start(settings, c.journal)


def test_upgrade_keeps_resources(c):
    """rpm --upgrade on one node after the other replaces the daemons; nothing restarts, moves or is fenced."""
    active, _ = _serving(c)
    newer = made(c.build_dir, debs.current_version() + "+test")
    daemons = ("duetd", "duet-execd", "duet-admind")
    boots, served = c.boots(), c.unit_start(active)
    c.sh(active, "systemctl disable duet-alertd.service")
    with Watch(c) as watch:
        for node in c.nodes:
            before, since = {unit: c.unit_start(node, unit) for unit in daemons}, c.now()
            _install(c, node, newer)
            c.wait(lambda node=node, before=before: all(c.unit_start(node, unit) != before[unit] for unit in daemons),
                   20, f"{node} runs new daemons")
            c.wait_online(30)
            c.wait_served(active)
            log = c.sh(node, f"journalctl -q --no-pager -u duetd --since=@{since - 1:.0f}")
            expect("asked to make way" in log and "leaving the cluster" not in log, f"{node}: duetd left:\n{log}")
        seen = watch.stop(2)
    expect(c.unit_start(active) == served and len(seen.pictures) == 1, f"something was restarted: {seen.pictures}")
    seen.check_undisturbed()
    expect(c.boots() == boots, "a node was fenced")
    states = c.sh(active, "systemctl is-enabled duetd duet-alertd", check=False).split()
    expect(states == ["enabled", "disabled"], f"the upgrade has changed what starts at boot: {states}")


def test_removal_moves_the_group_first(c):
    """rpm --erase on the active node: the group moves, nobody is fenced, the state stays and nothing else."""
    active, other = _serving(c)
    boots = c.boots()
    with Watch(c) as watch:
        c.sh(active, "rpm --erase duet duet-pcs duet-fence-virt", timeout=120)
        c.wait_served(other)
        seen = watch.stop(1)
    seen.check_exclusive()
    expect(c.boots() == boots, "a node was fenced")
    left = c.sh(active, "pgrep -a duet; find /usr /etc/systemd/system/*.wants /etc/pam.d -name '*duet*'", check=False)
    expect(not left, f"still there: {left}")
    c.sh(active, "test ! -L /etc/systemd/system/multi-user.target.wants/pcsd.service")
    c.sh(active, "test -e /var/lib/duet/store.db")
    unit = set(c.sh(active, "systemctl show -p Restart,ActiveState haproxy").split())
    expect(unit == {"Restart=always", "ActiveState=inactive"}, f"haproxy has {unit}")
    gate = "systemctl show -P DropInPaths haproxy; ls /etc/duet"
    expect("gate" in c.sh(other, gate) and "gate" not in c.sh(active, gate, check=False), "the gate is not gone")


def _debian_files(path):
    """Maps each path in a Debian package to (mode, link target)."""
    found = {}
    for line in procs.run(["dpkg-deb", "--contents", path]).stdout.splitlines():
        mode, _, _, _, _, name, *link = line.split()
        found[re.sub("^/lib/", "/usr/lib/", name[1:])] = (mode, link[-1] if link else "")
    return found


def _rpm_files(path):
    listing = procs.run(["rpm", "-qp", "--qf", "[%{FILENAMES}|%{FILEMODES:perms}|%{FILELINKTOS}\n]", path]).stdout
    return {name: (mode, link) for name, mode, link in (line.split("|") for line in listing.splitlines())}


def _comparable(files):
    return {(name, mode, link and os.path.normpath(os.path.join(os.path.dirname(name), link)))
            for name, (mode, link) in files.items() if mode[0] != "d" and not OF_THE_FORMAT.fullmatch(name)}


def test_same_files_as_debian(c):
    """Each RPM has the files, modes and links of the Debian package of its name, apart from DIFFERENT."""
    ours = {name: _comparable(_rpm_files(path)) for name, path in made(c.build_dir).items()}
    names = ours.pop("duet-fence-virt")  # Debian ships these files in the package duet, with diversions
    expect("/usr/sbin/fence_xvm" in {name for name, _, _ in names}, f"duet-fence-virt has {names}")
    ours["duet"] |= names
    theirs = {name: _comparable(_debian_files(path)) for name, path in debs.make(c.build_dir).files.items()}
    expect(ours.keys() == theirs.keys(), f"RPMs: {list(ours)}; Debian: {list(theirs)}")
    expect(len(theirs["duet"]) > 100, f"hardly a file was found: {theirs['duet']}")
    for package, files in theirs.items():
        wanted = {(DIFFERENT.get(name, (name,))[0], *rest) for name, *rest in files}
        wanted = {entry for entry in wanted if entry[0]}
        expect(ours[package] == wanted, f"{package}: only the RPM has {sorted(ours[package] - wanted)}; "
                                        f"it lacks {sorted(wanted - ours[package])}")


def test_rpmlint_is_silent(c):
    """rpmlint has neither errors nor warnings about the spec and the packages, beyond those of rpm/rpmlint.toml."""
    done = procs.run(["rpmlint", "--strict", "--config", str(rpms.SPEC.with_name("rpmlint.toml")), str(rpms.SPEC),
                      *made(c.build_dir).values()], check=False, timeout=900)
    expect(done.returncode == 0, f"rpmlint: exit {done.returncode}:\n{done.stdout}{done.stderr}")


for _name, _test in list(globals().items()):
    if _name.startswith("test_"):
        _test.own_lab = _test.slow = True
del _test
