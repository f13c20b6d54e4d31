# SPDX-License-Identifier: Apache-2.0
"""The nodes' file system, made by mmdebstrap once and cached below /var/cache/duet-lab under a hash of its recipe."""

import fcntl
import hashlib
import os
import shutil
import tempfile

from . import bootable, distribution, packages, procs, stock
from .settings import CACHE, LabError

FORMAT = "6"  # raise it when CUSTOMIZE changes what a root looks like
_FAILED = "mmdebstrap cannot make the nodes' file system:"

BASE = """systemd systemd-sysv dbus udev kmod iproute2 iputils-ping procps psmisc python3-minimal
corosync haproxy rsyslog fence-virt resource-agents curl nftables apache2-bin
libqb100 libcpg4 libquorum5 libvotequorum8 libcmap4 libcfg7 libprotobuf-lite32 libsqlite3-0 libsystemd0
libxml2 ?name(^libfmt[0-9]+$) libssl3 libmicrohttpd12""".split()  # libfmt: for the packages of 0.6.0

# "host": a node on which the fence host can run, too. "vm": a machine with a kernel.
RECIPES = {"base": BASE, "host": BASE + ["libvirt0"],
           "vm": BASE + ["linux-image-cloud-amd64", "initramfs-tools", "busybox", "openssh-server", "drbd-utils"],
           "pacemaker": BASE + ["pacemaker", "pacemaker-cli-utils", "pcs", "python3"],
           "database": BASE + ["postgresql", "resource-agents-paf", "pacemaker-remote", "pacemaker-resource-agents"]}
RECIPES["pacemaker-database"] = RECIPES["pacemaker"] + ["postgresql", "resource-agents-paf"]
RECIPES["hypervisor"] = BASE + ["libvirt-daemon-system", "libvirt-clients", "qemu-system-x86", "libxml2-utils"]
RECIPES["vm-sbd"] = RECIPES["vm"] + ["sbd", "fence-agents", "open-iscsi"]
RECIPES["vm-sbd-pacemaker"] = RECIPES["vm-sbd"] + ["pacemaker", "pacemaker-cli-utils"]
RECIPES["vm-sbd-targets"] = RECIPES["vm-sbd"] + ["tgt"]
# The cloud kernel has neither DLM nor GFS2.
RECIPES["vm-storage"] = BASE + ["linux-image-amd64", "initramfs-tools", "busybox", "openssh-server", "lvm2", "apache2",
                                "nfs-kernel-server", "dlm-controld", "lvm2-lockd", "gfs2-utils", "e2fsprogs"]
RECIPES["iscsi-target"] = ["tgt"]
RECIPES["keepalived"] = BASE + ["keepalived"]
RECIPES["servers"] = BASE + ["redis-server", "mariadb-server", "rabbitmq-server", "libxml2-utils", "python3-pika"]
RECIPES["web"] = BASE + ["nginx", "apache2", "openssl"]
RECIPES["packaged"] = BASE + ["nginx", "apache2", "redis-server"]
RECIPES["automation"] = BASE + ["ansible-core", "python3-apt", "xz-utils", "openssh-server", "sudo",
                                "prometheus-hacluster-exporter"]
RECIPES["firewalld"] = BASE + ["firewalld", "netbase", "openssl", "rpm"]
RECIPES["debian13"] = BASE
# Not a node: where the programs for those nodes are built, without the tools that only the presets need.
RECIPES["debian13-build"] = ["python3", "catch2", "libcli11-dev", "libbenchmark-dev", "procps", "iproute2", "systemd",
                             *packages.load("build", "package")]

# The packages enable their services, and corosync leaves a one-node configuration that nodes would form a ring with.
DISABLED = """corosync.service haproxy.service pacemaker.service pcsd.service pcsd-ruby.service apache2.service
apache-htcacheclean.service nftables.service logrotate.timer dpkg-db-backup.timer apt-daily.timer
apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer e2scrub_reap.service""".split()
MASKED = """systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-udev-trigger.service
systemd-logind.service getty.target console-getty.service systemd-networkd.service systemd-resolved.service
systemd-timesyncd.service systemd-firstboot.service""".split()
SKIPPED_PATHS = ("/usr/share/doc/*", "/usr/share/man/*", "/usr/share/locale/*", "/usr/share/info/*")
# mmdebstrap forks, and mounts /proc, /sys and /dev into the root. All of that ends with us, however we end.
CONTAINED = ["setpriv", "--pdeathsig=KILL", "unshare", "--pid", "--mount-proc", "--kill-child"]


def _suite(recipe):
    return distribution.DEBIAN_13 if recipe.startswith("debian13") else distribution.of_machine().suite


def _packages(recipe: str) -> list[str]:
    return packages.named_in(_suite(recipe), RECIPES[recipe])


def root_path(recipe):
    """Where the finished root of a recipe is, whether or not it exists yet."""
    text = "\n".join([FORMAT, _suite(recipe), *_packages(recipe), *DISABLED, *MASKED, *SKIPPED_PATHS])
    digest = hashlib.sha256(text.encode()).hexdigest()[:16]
    return os.path.join(CACHE, f"root-{recipe}-{digest}")


def ensure(recipe):
    """The path of the finished root; makes it first when it is missing (about half a minute). Returns (path, made)."""
    final = root_path(recipe)
    if os.path.isdir(final):  # it gets this name when it is complete; another one may take minutes
        return final, False
    os.makedirs(CACHE, mode=0o755, exist_ok=True)
    with open(os.path.join(CACHE, f"lock-root-{recipe}"), "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if os.path.isdir(final):
            return final, False
        _remove_old(recipe)
        partial = final + ".partial"
        _bootstrap(recipe, partial)
        _customise(partial)
        if recipe.startswith("vm"):
            bootable.prepare(partial)
        os.rename(partial, final)
    return final, True


def rehearse(recipe: str) -> None:
    """Raises LabError unless a root of this machine's release exists, or the package sources can supply it."""
    if os.path.isdir(root_path(recipe)):
        return
    with tempfile.TemporaryDirectory() as folder:
        try:
            procs.run(["apt-get", "download", *_packages(recipe)], timeout=20, cwd=folder)
        except LabError:  # the machine's indexes may be old; mmdebstrap fetches its own, which takes ten seconds
            _bootstrap(recipe, os.path.join(folder, "root"), "--simulate")


def _remove_old(recipe):
    """Drops half made roots. Finished roots of older recipes stay: another checkout's lab may be running on them."""
    for name in os.listdir(CACHE):
        if name.rpartition("-")[0] == f"root-{recipe}" and name.endswith(".partial"):
            shutil.rmtree(os.path.join(CACHE, name))


def _apt_options():
    """Settings of the machine's apt that its sources may need (a proxy, an archive snapshot without fresh dates)."""
    options = ["APT::Install-Recommends \"false\";", "Acquire::Languages \"none\";"]
    for line in procs.run(["apt-config", "dump"]).stdout.splitlines():
        if line.startswith(("Acquire::http", "Acquire::https", "Acquire::Check-")) and not line.endswith('"";'):
            options.append(line)
    return options


def _bootstrap(recipe, target, *options):
    suite = _suite(recipe)
    command = [*CONTAINED, "mmdebstrap", "--mode=root", "--variant=minbase", "--format=directory", *options]
    command += [f"--include={name}" for name in _packages(recipe)]
    command += [f"--aptopt={option}" for option in _apt_options()]
    command += [f"--dpkgopt=path-exclude={path}" for path in SKIPPED_PATHS]
    command += ["--dpkgopt=force-unsafe-io", suite, target, *distribution.sources_for(suite)]
    try:
        done = procs.run(command, timeout=1800, check=False)  # running labs leave it little processor time
    except LabError as failed:  # its text begins with the whole command line
        raise LabError(f"{_FAILED} {str(failed).rpartition(': ')[2]}") from None
    if done.returncode != 0:
        raise LabError(f"{_FAILED}\n{packages.complaints(done.stdout + done.stderr)}")


def _customise(root):
    stock.keep(root)
    systemctl = ["systemctl", f"--root={root}", "--quiet"]
    for unit in DISABLED:
        procs.run([*systemctl, "disable", unit], check=False)
    procs.run([*systemctl, "mask", *MASKED])
    if os.path.exists(os.path.join(root, "usr/sbin/pacemaker-remoted")):  # installed only because PAF depends on it
        procs.run([*systemctl, "mask", "pacemaker_remote.service"])
    if os.path.exists(os.path.join(root, "usr/sbin/rabbitmq-server")):  # a test starts the one that it needs
        procs.run([*systemctl, "disable", "redis-server", "mariadb", "rabbitmq-server"])
    if os.path.exists(os.path.join(root, "usr/sbin/sbd")):  # as installed, without disks, it is required by corosync
        procs.run([*systemctl, "disable", "sbd.service", "sbd_remote.service"])
    # udev names the disks and volumes that appear after the boot.
    if any(os.path.exists(os.path.join(root, "usr/sbin", program)) for program in ("iscsid", "lvm")):
        procs.run([*systemctl, "unmask", *(unit for unit in MASKED if unit.startswith("systemd-udevd"))])
    for path in ("etc/corosync/corosync.conf", "etc/machine-id", "etc/hostname", "etc/resolv.conf"):
        try:
            os.unlink(os.path.join(root, path))
        except FileNotFoundError:
            pass
    # The journal is kept on disk: a test that power-cuts a node reads afterwards what happened before.
    os.makedirs(os.path.join(root, "var/log/journal"), exist_ok=True)
    os.makedirs(os.path.join(root, "etc/systemd/journald.conf.d"), exist_ok=True)
    with open(os.path.join(root, "etc/systemd/journald.conf.d/lab.conf"), "w", encoding="ascii") as out:
        out.write("[Journal]\nStorage=persistent\nSyncIntervalSec=1s\nRateLimitIntervalSec=0\nForwardToSyslog=yes\n")
    shutil.rmtree(os.path.join(root, "var/cache/apt"), ignore_errors=True)
    shutil.rmtree(os.path.join(root, "var/lib/apt/lists"), ignore_errors=True)
