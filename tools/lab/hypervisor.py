# SPDX-License-Identifier: Apache-2.0
"""libvirtd of one lab and its two domains.

libvirtd runs in the lab's network namespace and in a mount namespace of its own, where (1) the lab's folders lie over
libvirt's, so that the machine's own libvirt is not touched, (2) the nodes' overlays are mounted, which vanish with the
namespace, and (3) on a hybrid cgroup set-up the empty cgroup2 mount is gone, which libvirt_lxc cannot work with.
"""

import glob
import os
import shlex
import shutil
import signal
import subprocess
import time
from xml.etree import ElementTree

from . import overlay, procs, shared
from .network import inside
from .settings import BRIDGE, LabError, Settings

DOMAIN = """<domain type='lxc'>
  <name>{domain}</name>
  <memory unit='MiB'>2048</memory>
  <vcpu>1</vcpu>
  <resource><partition>/{partition}</partition></resource>
  <os><type>exe</type><init>/usr/local/sbin/lab-init</init></os>
  <features><capabilities policy='allow'/></features>
  <on_poweroff>destroy</on_poweroff>
  <on_reboot>restart</on_reboot>
  <on_crash>destroy</on_crash>
  <devices>
    <emulator>{emulator}</emulator>
    <filesystem type='mount' accessmode='passthrough'><source dir='{root}'/><target dir='/'/></filesystem>
    <interface type='bridge'><source bridge='{bridge}'/><mac address='{mac}'/></interface>
    <console type='pty'/>
  </devices>
</domain>
"""

# Folders of libvirt that the lab covers with its own; those that the machine lacks are made for the mount and
# removed with the last lab.
COVERED = {"/run/libvirt": "libvirt", "/etc/libvirt": "etc", "/var/lib/libvirt": "lib", "/var/log/libvirt": "log",
           "/var/cache/libvirt": "cache"}


def _unified_mount():
    """The cgroup2 mount beside cgroup v1 ones, or None (none, or a machine with cgroup v2 only)."""
    with open("/proc/self/mounts", encoding="utf-8") as mounts:
        entries = [line.split() for line in mounts]
    v2 = [entry[1] for entry in entries if entry[2] == "cgroup2"]
    v1 = [entry for entry in entries if entry[2] == "cgroup"]
    return v2[0] if v2 and v1 else None


def make_partition(settings, journal):
    """The cgroups below which the domains live; a lab's nodes and tools get the processor before others."""
    journal.add("cgroup", name=f"{settings.cgroup}.partition")
    with open("/proc/self/mounts", encoding="utf-8") as mounts:
        entries = [line.split() for line in mounts]
    roots = [entry[1] for entry in entries if entry[2] == "cgroup"]
    v2 = [entry[1] for entry in entries if entry[2] == "cgroup2"]
    for root in roots + v2:
        path = os.path.join(root, f"{settings.cgroup}.partition")
        os.makedirs(path, exist_ok=True)
        if not roots:
            _hand_down(root)
            _hand_down(path)
        _inherit(root, path)
        _favour(path)
        if os.path.exists(os.path.join(path, "cpu.shares")):
            os.makedirs(os.path.join(path, "tools"), exist_ok=True)


def _hand_down(path):
    """Lets the groups below have the controllers that this group has (a machine with cgroup v2 only)."""
    with open(os.path.join(path, "cgroup.controllers"), encoding="ascii") as controllers:
        names = controllers.read().split()
    for name in names:
        try:
            with open(os.path.join(path, "cgroup.subtree_control"), "w", encoding="ascii") as out:
                out.write("+" + name)
        except OSError:
            continue


def _inherit(parent, path):
    """A new cpuset is empty and takes no process (cgroup v1)."""
    for name in ("cpuset.cpus", "cpuset.mems"):
        if os.path.exists(os.path.join(path, name)) and os.path.exists(os.path.join(parent, name)):
            with open(os.path.join(parent, name), encoding="ascii") as source:
                value = source.read()
            with open(os.path.join(path, name), "w", encoding="ascii") as out:
                out.write(value)


def _favour(path):
    """More processor time than other programs."""
    for name, value in (("cpu.shares", "262144"), ("cpu.weight", "10000")):
        try:
            with open(os.path.join(path, name), "r+", encoding="ascii") as knob:
                knob.write(value)
        except OSError:
            continue


def favour_process(settings, pid):
    """Puts one of the lab's own processes beside the nodes, ahead of other programs (cgroup v1; else no effect)."""
    for name in ("cpu", "cpu,cpuacct"):
        try:
            path = f"/sys/fs/cgroup/{name}/{settings.cgroup}.partition/tools/cgroup.procs"
            with open(path, "w", encoding="ascii") as out:
                out.write(str(pid))
        except OSError:
            continue


def unfavour_process(pid):
    """Takes a process back out, so that the lab's groups can be removed."""
    for name in ("cpu", "cpu,cpuacct"):
        try:
            with open(f"/sys/fs/cgroup/{name}/cgroup.procs", "w", encoding="ascii") as out:
                out.write(str(pid))
        except OSError:
            continue


def start(settings, journal, layers, prepare=()):
    """Starts libvirtd with the nodes' overlays on `layers` (uppermost first) and waits until it answers.

    `prepare`: command lines run for each node before that, with {root} replaced by the node's mounted root.
    """
    overlays = []
    for spec in settings.specs:
        base = settings.node_dir(spec)
        overlays.append(overlay.prepare(layers, base))
        overlays += [shlex.join(word.format(root=base + "/root") for word in command) for command in prepare]
    unified = _unified_mount()
    launch_covered(settings, journal, overlays + ([f"umount {unified}"] if unified else []))


def launch_covered(settings, journal, more=()):
    """Starts libvirtd in a mount namespace where the lab's folders lie over libvirt's; `more`: mounts of its own."""
    binds = []
    for target, name in COVERED.items():
        kept = os.path.join(settings.host_data, "libvirt", name)
        source = settings.libvirt_run if target == "/run/libvirt" else kept
        os.makedirs(source, exist_ok=True)
        shared.ensure_folder(target)
        binds.append(f"mount --bind {shlex.quote(source)} {target}")
    script = ["set -e", "mount --make-rprivate /", *binds, *more, "exec " + shlex.join(_daemon(settings))]
    _launch(settings, journal, ["unshare", "-m", "sh", "-c", "\n".join(script)])


def _daemon(settings):
    return ["libvirtd", "--pid-file", settings.host_run + "/libvirtd.pid"]


def _launch(settings, journal, command, **kwargs):
    """Starts libvirtd by this command and waits until it answers."""
    log = os.path.join(settings.logs, settings.process("libvirtd") + ".log")
    child = procs.spawn(inside(settings, command), log, env=_environment(settings), **kwargs)
    journal.add_process(child.pid, settings.process("libvirtd"))
    favour_process(settings, child.pid)
    socket = os.path.join(settings.libvirt_run, "libvirt-sock")

    def answers():
        if child.poll() is not None:
            raise LabError(f"libvirtd ended at once; see {log}")
        return os.path.exists(socket) and virsh(settings, "list", check=False, timeout=10).returncode == 0

    procs.wait_until(answers, 20, "libvirtd")


def mounts_pid(settings, journal):
    """A process in the mount namespace of the host's libvirtd."""
    found = journal.last_process(settings.process("mounts")) or journal.last_process(settings.process("libvirtd"))
    if found is None:
        raise LabError("libvirtd does not run")
    return found[0]


def restart_daemon(settings, journal):
    """Starts libvirtd after a power cut of its host."""
    mounts = f"--mount=/proc/{mounts_pid(settings, journal)}/ns/mnt"
    _launch(settings, journal, ["nsenter", mounts, "-W/", *_daemon(settings)])


def freeze_daemon(journal, frozen):
    """Lets the lab's libvirtd hang, or go on."""
    pid, began = journal.last_process("libvirtd")
    procs.kill(pid, began, signal.SIGSTOP if frozen else signal.SIGCONT)


def stop_daemon(settings, journal):
    """Ends the lab's libvirtd; the domains live on. Returns the function that starts it again, in the same mounts."""
    pid, began = journal.last_process("libvirtd")
    mounts = os.open(f"/proc/{pid}/ns/mnt", os.O_RDONLY | os.O_CLOEXEC)
    procs.kill(pid, began, signal.SIGKILL)
    procs.wait_until(lambda: procs.start_time(pid) != began, 60, "libvirtd ended")

    def resume():
        command = ["nsenter", f"--mount=/proc/self/fd/{mounts}", "-W/", *_daemon(settings)]
        try:
            _launch(settings, journal, command, pass_fds=[mounts])
        finally:
            os.close(mounts)
    return resume


def _drivers(settings):
    """A folder with libvirtd's drivers that the lab needs: without the user of Debian's libvirt-daemon-system that of
    QEMU ends libvirtd, unless its configuration names another (machine.py)."""
    folder = os.path.join(settings.data, "libvirt/drivers")
    os.makedirs(folder, exist_ok=True)
    for driver in glob.glob("/usr/lib/*/libvirt/connection-driver/*.so"):
        link = os.path.join(folder, os.path.basename(driver))
        other = "_lxc.so" if settings.vm else "_qemu.so"
        if not driver.endswith(other) and not os.path.lexists(link):
            os.symlink(driver, link)
    return folder


def _environment(settings):
    """A plain environment: what the caller's shell holds is nobody's business in a node."""
    return {"LIBVIRT_DRIVER_DIR": _drivers(settings),
            "PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C", "LIBVIRT_LOG_OUTPUTS": "3:stderr",
            "DBUS_SYSTEM_BUS_ADDRESS": "unix:path=/nonexistent"}  # or the machine's systemd would be asked for cgroups


def virsh(settings, *words, check=True, timeout=30):
    """One virsh command on the lab's libvirtd."""
    return procs.run(["virsh", "-q", "-c", settings.uri, *words], check=check, timeout=timeout)


def suspend_for(settings: Settings, domain: str, seconds: float) -> None:
    """Suspends a domain and resumes it. One virsh does both, because the start of a second would extend the pause."""
    argv = ["timeout", str(seconds + 30), "virsh", "-q", "-c", settings.uri]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as shell:
        def order(verb: str, outcome: str) -> None:
            print(f"{verb} {domain}; domstate {domain}", file=shell.stdin, flush=True)
            if not any(line.rstrip().endswith(outcome) for line in shell.stdout or ()):
                raise LabError(f"{domain} is not {outcome} after virsh {verb}")
        order("suspend", "paused")
        time.sleep(seconds)
        order("resume", "running")


def define(settings):
    """Makes the host's domains known to libvirtd."""
    emulator = os.path.join(settings.host_data, "libvirt/controller")  # a copy, because a lab can outlast its checkout
    shutil.copyfile(os.path.join(os.path.dirname(__file__), "controller.py"), emulator)
    os.chmod(emulator, 0o755)
    for spec in settings.specs:
        xml = DOMAIN.format(domain=spec.domain, partition=settings.cgroup, bridge=BRIDGE,
                            root=os.path.join(settings.node_dir(spec), "root"),
                            mac=mac(spec), emulator=emulator)
        define_domain(settings, spec, xml)


def define_domain(settings, spec, xml):
    """Makes one domain known to libvirtd."""
    path = os.path.join(settings.run, spec.domain + ".xml")
    with open(path, "w", encoding="utf-8") as out:
        out.write(xml)
    virsh(settings, "define", path)


def mac(spec):
    """The address of the node's network card."""
    return "52:54:00:77:00:%02x" % int(spec.address.rsplit(".", 1)[1])


def state(settings, spec):
    """libvirt's word for the domain: running, paused, shut off."""
    return virsh(settings.host_of(spec), "domstate", spec.domain, check=False).stdout.strip()


def _run_file(settings, spec, suffix):
    return os.path.join(settings.host_of(spec).libvirt_run, "qemu" if settings.vm else "lxc", spec.domain + suffix)


def known_boot(settings, spec):
    """A number for the boot that libvirtd takes for running, else None. From its own notes: that starts no process."""
    try:
        return ElementTree.parse(_run_file(settings, spec, ".xml")).find("domain").get("id")
    except FileNotFoundError:
        return None


def domain_pid(settings, spec):
    """Pid of the process that libvirt has started for the node, QEMU or libvirt_lxc; None when it is off."""
    try:
        with open(_run_file(settings, spec, ".pid"), encoding="ascii") as out:
            return int(out.read())
    except (OSError, ValueError):
        return None


def init_pid(settings, spec):
    """Pid of the node's init, or None when the node is off: the only child of libvirt_lxc."""
    controller = domain_pid(settings, spec)
    if controller is None or procs.comm(controller) != "libvirt_lxc":
        return None
    inits = procs.children(controller)
    return inits[0] if len(inits) == 1 else None
