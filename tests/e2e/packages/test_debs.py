# SPDX-License-Identifier: Apache-2.0
"""The Debian packages, as administrators meet them: lintian, owners and modes, upgrade under a running group, removal,
purge, and life beside the packages whose place they take."""

import fnmatch
import os
import re

from harness.runner import expect, figure
from harness.watch import Watch
from lab import debs, layer, packages, procs, rootfs
from lab.build import ROOT

HERE = os.path.dirname(os.path.abspath(__file__))
OURS, ORIGINAL = "/usr/sbin/fence_xvm", "/usr/sbin/fence-virt.fence_xvm"
DAEMONS = ("duetd", "duet-execd")


def _copy(c, node, path):
    """Copies a package into a node; returns where it is there."""
    target = f"/root/{os.path.basename(path)}"
    with open(path, "rb") as package:
        c.nodes[node].write(target, package.read())
    return target


def _units(c, node):
    """{unit: (enabled, active)} of both daemons."""
    return {unit: (c.sh(node, f"systemctl is-enabled {unit}", check=False),
                   c.sh(node, f"systemctl is-active {unit}", check=False)) for unit in DAEMONS}


def test_lintian_is_silent(c):
    """lintian has neither errors nor warnings, each override in debian/ tells its reason, and versions agree."""
    made = debs.make(c.build_dir)
    version = c.sh("server1", "duet --version").split()[-1]
    expect(f"_{version}_" in made.files["duet"], f"duet says {version}, debian/changelog: {made.files['duet']}")
    with open(os.path.join(c.build_dir, "docs/man/duet.8"), encoding="utf-8") as page:
        expect(f'"Duet {version}"' in page.read(), f"the manual page does not name version {version}")
    done = procs.run(["lintian", "--allow-root", "--fail-on", "error,warning", *made.files.values()], check=False,
                     timeout=600)
    expect(done.returncode == 0, f"lintian: exit {done.returncode}:\n{done.stdout}{done.stderr}")
    folder = os.path.join(ROOT, "debian")
    with open(os.path.join(folder, "control"), encoding="utf-8") as text:
        needed = set(re.findall(r"^ ([a-z0-9-]+)[, ]", text.read().split("\n\n")[0], re.MULTILINE))
    left = set(packages.load("build")) - needed - {"build-essential"}
    expect(not left, f"in tools/packages.txt, but not in Build-Depends: {left}")
    for name in os.listdir(folder):
        if name.endswith(".lintian-overrides"):
            with open(os.path.join(folder, name), encoding="utf-8") as text:
                for block in text.read().strip().split("\n\n"):
                    expect(block.startswith("#"), f"{name}: an override without its reason: {block}")


def test_upgrade_keeps_resources(c):
    """A newer package on one node after the other: new daemons, 0 restarts of resources, 0 fencings, nobody leaves."""
    c.ready("server1")
    later = debs.current_version() + "+test"
    newer = debs.make(c.build_dir, version=later).files["duet"]
    boots, fencings, served = c.boots(), c.fencings(), c.unit_start("server1")
    with Watch(c) as watch:
        for node in c.nodes:
            before = {unit: c.unit_start(node, unit) for unit in DAEMONS}
            since = c.now()
            text = c.install(node, newer)
            version = c.sh(node, "dpkg-query -W -f '${Version} ${db:Status-Status}' duet")
            expect(version == f"{later} installed", f"{node}: {version}:\n{text}")
            c.wait(lambda node=node, before=before: all(c.unit_start(node, unit) != before[unit] for unit in DAEMONS),
                   10, f"{node} runs new daemons")
            c.wait(lambda node=node: c.where("haproxy", node) == "server1" and c.is_online(node, node), 12,
                   f"{node} adopted its resources")
            figure("upgrade of a node's package, until its resources are taken up", c.now() - since, 20)
            c.wait_online(10)
            log = c.sh(node, f"journalctl -q --no-pager -u duetd --since=@{since - 1:.0f}")
            expect("asked to make way" in log and "leaving the cluster" not in log, f"{node}: duetd left:\n{log}")
        seen = watch.stop(2)
    expect(c.unit_start("server1") == served, "haproxy was restarted")
    expect(len(seen.pictures) == 1, f"the address was touched: {seen.pictures}")
    seen.check_undisturbed()
    expect(c.boots() == boots and c.fencings() == fencings, "a node was fenced")
    expect(not c.failed_actions(), f"failed actions: {c.failed_actions()}")


test_upgrade_keeps_resources.alone = True  # dpkg and its Perl helpers compute for most of the measured time


def test_upgrade_of_libraries(c):
    """What needrestart runs for duetd after that replaces the daemon and nothing else."""
    c.ready("server1")
    served, before = c.unit_start("server1"), c.unit_start("server1", "duetd")
    with Watch(c) as watch:
        c.sh("server1", "/etc/needrestart/restart.d/duetd.service")
        c.wait(lambda: c.unit_start("server1", "duetd") != before and c.where("haproxy", "server1") == "server1", 12,
               "another duetd has taken up haproxy")
        seen = watch.stop(1)
    expect(c.unit_start("server1") == served and len(seen.pictures) == 1, f"something was restarted: {seen.pictures}")
    seen.check_undisturbed()


def test_upgrade_during_a_start(c):
    """Both daemons are replaced while a resource starts: it is started once, and its result is taken over."""
    c.ready("server1")
    c.duet("server1", "resource create slow ocf:labtest:Puppet start_delay=25 op start timeout=60s --disabled")
    c.duet("server1", "constraint location slow prefers server1=INFINITY")
    package = _copy(c, "server1", debs.make(c.build_dir).files["duet"])
    c.sh("server1", ": >/var/log/puppet.log")
    c.duet("server1", "resource enable slow")

    def calls():
        return [entry[2:] for entry in c.puppet_log("server1") if entry[1:3] == ("slow", "start")]
    c.wait(calls, 10, "the start has begun")
    c.sh("server1", f"dpkg -i {package} 2>&1", timeout=60)
    expect(calls() == [("start", "begin")], f"the start was over before the upgrade: {calls()}")
    c.wait_started("slow", "server1", 40)
    expect(calls() == [("start", "begin"), ("start", "0")], f"not one start: {calls()}")
    expect(not c.failed_actions(), f"failed actions: {c.failed_actions()}")


def _manifest():
    """[(allowed modes, owner:group, pattern)] of manifest.txt."""
    with open(os.path.join(HERE, "manifest.txt"), encoding="utf-8") as lines:
        entries = [line.split() for line in lines if line.strip() and not line.startswith("#")]
    return [(modes.split("/"), owner, pattern) for modes, owner, pattern in entries]


def test_owners_and_modes(c):
    """Every file of Duet, installed or made at run time, has owner and mode of manifest.txt, and none is elsewhere."""
    c.ready("server1")
    manifest = _manifest()
    script = ("{ dpkg -L duet | while read -r path; do [ -d \"$path\" ] || echo \"$path\"; done;"
              " find /etc /usr /var /run /tmp /dev/shm -name '*duet*' -o -path '*/duet/*' -o -user duet; } | sort -u |"
              " xargs -d '\\n' stat -c '%a %U:%G %n' 2>/dev/null")
    for node in c.nodes:
        found = c.sh(node, script, check=False).splitlines()
        expect(len(found) > 30, f"{node}: hardly a file was found: {found}")
        for line in found:
            mode, owner, path = line.split(" ", 2)
            entry = next((entry for entry in manifest if fnmatch.fnmatchcase(path, entry[2])), None)
            expect(entry, f"{node}: not in the manifest: {line}")
            expect(entry[0] == ["-"] or (mode in entry[0] and owner == entry[1]),
                   f"{node}: {line}; the manifest says {'/'.join(entry[0])} {entry[1]}")


def test_frequent_programs_load_few_libraries(c):
    """Loading a large library takes longer than the work of an agent. The quick build does not keep to this."""
    c.ready("server1")
    for program, unwanted in {"libexec/duet/fence_xvm": "libcrypto|libstdc",
                              "libexec/duet/fence_virt": "libcrypto|libstdc",
                              "lib/ocf/resource.d/duet/IPaddr2": "libcrypto|libstdc",
                              "libexec/duet/tools/crm_attribute": "libcrypto"}.items():
        loaded = c.sh("server1", f"ldd /usr/{program}")
        expect("libc.so" in loaded and not re.search(unwanted, loaded), f"{program} loads:\n{loaded}")


def test_remove_moves_the_group_first(c):
    """dpkg -r on the active node: the group moves in order, nobody is fenced, configuration and state stay; installed
    again, the node is what it was."""
    c.ready("server1")
    boots, fencings = c.boots(), c.fencings()
    with Watch(c) as watch:
        c.sh("server1", "dpkg -r duet 2>&1", timeout=120)
        c.wait_served("server4", 10)
        seen = watch.stop(1)
    seen.check_exclusive()
    figure("gap: removal of the active node's package", seen.gap(), 2)
    expect(c.boots() == boots and c.fencings() == fencings, "a node was fenced")
    left = c.sh("server1", "pgrep -a duet; ls /usr/sbin/duet* /usr/bin/duet 2>/dev/null", check=False)
    expect(not left, f"still there: {left}")
    c.sh("server1", "test -e /etc/corosync/uidgid.d/duet && test -e /var/lib/duet/store.db")
    expect("duet" not in c.sh("server1", "systemctl show -P DropInPaths haproxy"), "the gate has outlasted the package")
    c.install("server1", debs.make(c.build_dir).files["duet"])
    c.sh("server1", "systemctl start duetd")
    c.wait_online(30)
    expect(_units(c, "server1") == dict.fromkeys(DAEMONS, ("enabled", "active")), f"units: {_units(c, 'server1')}")


def test_purge_and_first_installation(c):
    """dpkg -P leaves only what the administrator made; a first installation starts the executor, not the cluster; then
    duetd is let into a corosync that was running all the time."""
    c.ready("server4")
    c.sh("server1", "dpkg -P duet 2>&1", timeout=120)
    # The drop-ins and readiness.conf are the lab's: an administrator's, to the package.
    left = c.sh("server1", "find /etc /usr /var/lib /run -name '*duet*' -not -path '/run/systemd/*' -not -name '*.deb' "
                           "-not -name 'duet*.service.d'")
    expect(left == "/etc/duet", f"left after the purge: {left}")
    kept = c.sh("server1", "ls -A /etc/duet")
    expect(kept == "readiness.conf", f"in /etc/duet after the purge: {kept}")
    c.sh("server1", "test -e /etc/cluster/fence_xvm.key && test -e /etc/corosync/corosync.conf")
    c.sh("server1", "test ! -e /run/systemd/system/haproxy.service.d/50-duet.conf")
    unit = set(c.sh("server1", "systemctl show -p Restart,ActiveState,UnitFileState haproxy").split())
    expect(unit == {"Restart=always", "ActiveState=inactive", "UnitFileState=disabled"}, f"haproxy has {unit}")
    c.sh("server1", "systemctl restart corosync")  # now it has never heard of user duet
    c.install("server1", debs.make(c.build_dir).files["duet"])
    expect(_units(c, "server1") == {"duetd": ("disabled", "inactive"), "duet-execd": ("enabled", "active")},
           f"after a first installation: {_units(c, 'server1')}")
    c.sh("server1", "dpkg -L duet | grep -x /etc/duet")
    c.sh("server1", "systemctl enable --now duetd")
    c.wait_online(30)
    expect(c.where("haproxy", "server1") == "server4", "it did not take the configuration over")


def test_upgrade_of_corosync(c):
    """corosync's package restarts it: the node leaves in order and comes back; nobody is fenced, never both serve."""
    c.ready("server1")
    boots, fencings = c.boots(), c.fencings()
    package = debs.download(c.build_dir, "corosync")
    for node, serves in (("server4", "server1"), ("server1", "server4")):
        pid = c.sh(node, "pidof corosync")
        with Watch(c) as watch:
            c.install(node, package)
            expect(c.sh(node, "pidof corosync") != pid, f"{node}: corosync was not restarted")
            c.wait_online(40)
            c.wait_served(serves)
            seen = watch.stop(2)
        seen.check_exclusive()
        figure(f"gap: upgrade of corosync on {node}", seen.gap(), 2)
        expect(c.boots() == boots and c.fencings() == fencings, f"{node}: a node was fenced")


def test_beside_fence_virt(c):
    """Whichever is installed first: fence_xvm is Duet's while Duet is there, fence-virt's before and after."""
    c.ready("server1")
    ours, theirs = debs.make(c.build_dir).files["duet"], debs.download(c.build_dir, "fence-virt")

    def which(path=OURS):
        text = c.sh("server4", f"{path} --version 2>&1; {path} -V 2>&1", check=False)
        return "ours" if re.search("duet", text, re.IGNORECASE) else "theirs" if "fence_xvm" in text else text

    def check_fence_virt(duets, when):
        """That name is never taken from fence-virt, whose other modes Pacemaker may be using."""
        text = c.sh("server4", "/usr/sbin/fence_virt -V")
        expect(("Duet" in text) == duets, f"fence_virt, {when}: {text}")

    check_fence_virt(False, "both installed")
    expect((which(), which(ORIGINAL)) == ("ours", "theirs"), f"both installed: {which()}, {which(ORIGINAL)}")
    c.sh("server4", "dpkg -r duet 2>&1", timeout=120)
    expect(which() == "theirs", f"Duet removed: {which()}")
    expect(not c.sh("server4", f"dpkg-divert --list duet; ls {ORIGINAL} 2>/dev/null", check=False), "still diverted")
    c.sh("server4", "dpkg -r fence-virt 2>&1")
    c.install("server4", ours)
    expect(which() == "ours", f"Duet alone: {which()}")
    check_fence_virt(True, "Duet alone")
    c.sh("server4", "fence_virt -o monitor 2>&1 | grep 'install the package fence-virt'")
    link = "-L /usr/sbin/fence_virt"
    c.sh("server4", f"test {link} && dpkg -r duet 2>&1 && test ! {link}", timeout=120)
    c.install("server4", ours)
    c.install("server4", theirs)
    expect((which(), which(ORIGINAL)) == ("ours", "theirs"), f"fence-virt came later: {which()}, {which(ORIGINAL)}")
    check_fence_virt(False, "fence-virt came later")
    c.sh("server4", "dpkg -r fence-virt 2>&1")
    check_fence_virt(True, "fence-virt removed")
    c.install("server4", theirs)
    c.sh("server4", "systemctl start duetd")
    c.wait_online(30)


def test_beside_pacemaker(c):
    """The packages install where pacemaker, pcs and fence-virt are; all their dependencies are in the nodes' roots."""
    made = debs.make(c.build_dir)
    target = os.path.join(c.lab.settings.data, "beside")
    for recipe in ("pacemaker", "host"):
        layer.install(rootfs.ensure(recipe)[0], recipe, made, target)
        with open(os.path.join(target, "var/lib/dpkg/status"), encoding="utf-8") as status:
            wanted = re.findall(r"^Package: duet.*\nStatus: (.*)", status.read(), re.MULTILINE)
        expect(wanted and set(wanted) == {"install ok installed"}, f"{recipe}: {wanted}")


def test_uninstall_under_the_service(c):
    """The steps of docs/guides/uninstalling.md remove Duet from both nodes, and no request fails."""
    c.ready("server1")
    c.pair()
    started = c.unit_start("server1")
    with Watch(c) as watch:
        c.duet("server1", "property set maintenance-mode=true")
        c.duet("server1", "cluster destroy --all --yes")
        for name in c.nodes:
            c.sh(name, "dpkg -P duet 2>&1", timeout=120)
        seen = watch.stop(0.5)
    seen.check_exclusive()
    expect({word for _, _, word in seen.requests} == {"ok"}, "a request has failed")
    expect(c.unit_start("server1") == started, "haproxy was restarted")
    expect(c.sh("server1", "systemctl show -P Restart haproxy") == "always", "systemd would not restart haproxy")


test_uninstall_under_the_service.fresh = True
