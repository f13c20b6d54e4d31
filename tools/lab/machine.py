# SPDX-License-Identifier: Apache-2.0
"""Nodes that are virtual machines: libvirt's QEMU driver, and how to work in them."""

import contextlib
import ctypes
import mmap
import os
import re
import shlex
import statistics
import tarfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from . import bootable, hypervisor, network, procs
from .node import PATH, Node
from .settings import BRIDGE, LabError

# libvirtd has no users, log daemon and cgroups of its own in a lab.
QEMU_CONF = """user = "root"
group = "root"
security_driver = "none"
stdio_handler = "file"
cgroup_controllers = [ ]
namespaces = [ ]
remember_owner = 0
"""

# What costs an emulated processor most and protects nothing here: guards against speculation, a clock that is a device,
# and random addresses, for which each program is translated again.
LEAN = "mitigations=off tsc=reliable init_on_alloc=0 audit=0 norandmaps"

SPARE_SIZE = "32M"  # of the empty disk vdc, for DRBD
SHARED_SIZE = 512 << 20  # of vdd and vde, which both machines have if their root has LVM
SHARED_DISK = """<disk type='file' device='disk'>
      <driver name='qemu' type='raw' cache='writeback'/><source file='{path}'/><target dev='{name}' bus='virtio'/>
      <shareable/>
    </disk>"""

# on_crash=preserve: a panic that the guest reports is seen as "crashed", and stays to be looked at until it is fenced.
# pit=off: a kernel that has to wait for the host while it measures its processor against that timer can get a sixtieth
# of the speed, and believes it more than the HPET. Its clock races then, and each service of its boot times out.
# ioeventfd=off: a write to a channel returns when it is in the host's file, which so has both machines in true order.
DOMAIN = """<domain type='{accelerator}' xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>
  <name>{domain}</name>
  <memory unit='MiB'>1024</memory>
  <vcpu>1</vcpu>
  <os>
    <type arch='x86_64' machine='q35'>hvm</type>
    <kernel>{kernel}</kernel><initrd>{initrd}</initrd>
    <cmdline>root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 systemd.machine_id={machine_id} {options}</cmdline>
  </os>
  <features><acpi/></features>
  <clock offset='utc'/>
  <on_poweroff>destroy</on_poweroff>
  <on_reboot>restart</on_reboot>
  <on_crash>preserve</on_crash>
  <devices>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='writeback'/><source file='{disk}'/><target dev='vda' bus='virtio'/>
    </disk>
    <disk type='file' device='disk'>
      <driver name='qemu' type='raw'/><source file='{files}'/><target dev='vdb' bus='virtio'/><readonly/>
    </disk>
    <disk type='file' device='disk'>
      <driver name='qemu' type='raw' cache='writeback'/><source file='{spare}'/><target dev='vdc' bus='virtio'/>
    </disk>
    {shared}
    <interface type='bridge'><source bridge='{bridge}'/><mac address='{mac}'/><model type='virtio'/></interface>
    <serial type='file'><source path='{console}' append='on'/></serial>
    <channel type='file'><source path='{trace}' append='on'/><target type='virtio' name='duetd'/></channel>
    <channel type='file'><source path='{trace}' append='on'/><target type='virtio' name='execd'/></channel>
    <rng model='virtio'><backend model='random'>/dev/urandom</backend></rng>
    <panic model='isa'/>
    <controller type='usb' model='none'/>
    <memballoon model='none'/>
  </devices>
  <qemu:commandline>
    <qemu:arg value='-machine'/><qemu:arg value='pit=off'/>
    <qemu:arg value='-global'/><qemu:arg value='virtio-serial-pci.ioeventfd=off'/>
  </qemu:commandline>
</domain>
"""


def trace_path(settings):
    """The file to which both machines append what is written to their channels."""
    return os.path.join(settings.data, "traced")


def accelerator():
    """"kvm" if the processor has what it needs, else "qemu". That /dev/kvm can be opened does not say so: without that
    it may run a guest for a while and then meet an instruction that it cannot emulate."""
    with open("/proc/cpuinfo", encoding="ascii", errors="replace") as info:
        able = re.search(r"^flags\s*:.*\b(vmx|svm)\b", info.read(), re.MULTILINE)
    return "kvm" if able and os.path.exists("/dev/kvm") else "qemu"


def _clock_option() -> str:
    """An emulated machine reads this processor's time stamp counter. A kernel that has to wait for a busy host while it
    measures that counter gets a clock that is a quarter too fast, so it is told the frequency."""
    if os.uname().machine != "x86_64":
        return ""
    code = mmap.mmap(-1, mmap.PAGESIZE, prot=mmap.PROT_READ | mmap.PROT_WRITE | mmap.PROT_EXEC)
    code.write(bytes.fromhex("0f31 48c1e220 4809d0 c3"))  # rdtsc; shl rdx, 32; or rax, rdx; ret
    counter = ctypes.CFUNCTYPE(ctypes.c_uint64)(ctypes.addressof(ctypes.c_char.from_buffer(code)))
    rates = []
    for _ in range(5):
        began, first = time.monotonic(), counter()
        time.sleep(0.1)
        rates.append((counter() - first) / (time.monotonic() - began))
    return f" tsc_early_khz={statistics.median(rates) / 1000:.0f}"


def kernel_options(kind: str) -> str:
    """Returns the options for the kernel of a machine with this accelerator."""
    return LEAN + (_clock_option() if kind == "qemu" else "")


def _shared_disk(folder: str, name: str) -> str:
    """Makes the disk unless the other host has done so; returns its XML."""
    path = os.path.join(folder, f"shared-{name}.img")
    with open(path, "ab") as disk:
        disk.truncate(SHARED_SIZE)
    return SHARED_DISK.format(path=path, name=name)


def _users(settings):
    """Mounts that show libvirtd the user that Debian's libvirt-daemon-system would have made: it must exist, although
    the configuration names another."""
    mounts = []
    for name, line in (("passwd", "libvirt-qemu:x:64055:64055::/nonexistent:/usr/sbin/nologin"),
                       ("group", "libvirt-qemu:x:64055:")):
        path = os.path.join(settings.host_data, "libvirt", name)
        with open(f"/etc/{name}", encoding="utf-8") as own, open(path, "w", encoding="utf-8") as out:
            text = own.read()
            out.write(text + ("" if "\nlibvirt-qemu:" in text else line + "\n"))
        mounts.append(f"mount --bind {shlex.quote(path)} /etc/{name}")
    return mounts


def _mask_generators(root, upper):
    """None of systemd's has anything to do here, and each is a second of every boot and reload."""
    masks = os.path.join(upper, "etc/systemd/system-generators")
    os.makedirs(masks, exist_ok=True)
    for name in set(os.listdir(os.path.join(root, "usr/lib/systemd/system-generators"))) - set(os.listdir(masks)):
        if name != "rpc-pipefs-generator":  # Debian's NFS daemons need its mount unit
            os.symlink(os.devnull, os.path.join(masks, name))


def start(settings, journal, layers, prepare=()):
    """Starts libvirtd and defines the host's machines on disks over the image of `layers` (uppermost first)."""
    os.makedirs(settings.host_data, exist_ok=True)
    disk = os.path.join(settings.host_data, "base.img")
    bootable.image(layers, prepare, disk)
    kernel, initrd = bootable.kernel(layers[-1])
    conf = os.path.join(settings.host_data, "libvirt/etc/qemu.conf")  # over the machine's /etc/libvirt
    os.makedirs(os.path.dirname(conf), exist_ok=True)
    with open(conf, "w", encoding="ascii") as out:
        out.write(QEMU_CONF)
    hypervisor.launch_covered(settings, journal, _users(settings))
    kind = accelerator()
    options = kernel_options(kind)
    has_lvm = os.path.exists(os.path.join(layers[-1], "usr/sbin/lvm"))
    shared = "".join(_shared_disk(settings.data, name) for name in ("vdd", "vde") if has_lvm)
    for spec in settings.specs:
        folder = settings.node_dir(spec)
        procs.run(["qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", disk, f"{folder}/disk.qcow2"])
        procs.run(["qemu-img", "create", "-q", "-f", "raw", f"{folder}/spare.img", SPARE_SIZE])
        _mask_generators(layers[-1], f"{folder}/upper")
        with tarfile.open(f"{folder}/files.tar", "w") as archive:
            archive.add(f"{folder}/upper", arcname=".")
        hypervisor.define_domain(settings, spec, DOMAIN.format(
            accelerator=kind, domain=spec.domain, kernel=kernel, initrd=initrd, machine_id=spec.machine_id,
            disk=f"{folder}/disk.qcow2", files=f"{folder}/files.tar", bridge=BRIDGE, mac=hypervisor.mac(spec),
            spare=f"{folder}/spare.img", shared=shared,
            options=options, trace=trace_path(settings),
            console=os.path.join(settings.logs, f"{spec.name}.console")))


def make_key(settings):
    """The key with which the lab works in its machines; returns the public half."""
    path = os.path.join(settings.data, "ssh_key")
    if not os.path.exists(path):
        procs.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "lab", "-f", path])
    with open(path + ".pub", encoding="ascii") as public:
        return public.read()


class Machine(Node):
    """A node with a kernel of its own. Commands go through one ssh connection that stays open: under emulation a new
    one takes seconds."""

    boot_time = 300  # seconds; two emulated machines on two idle processors need about 50
    answers_within = 60  # the first connection, when the host is busy
    rest = 2  # a question is a second of its work

    def is_on(self):
        """Whether it executes anything, as libvirt says."""
        return self.power() == "running"

    def command(self, argv, env=None):
        """The command line that runs argv in the machine with a clean environment."""
        words = ["env", "-i", f"PATH={PATH}", "HOME=/root", "LANG=C.UTF-8", "TERM=" + os.environ.get("TERM", "dumb")]
        words += [f"{key}={value}" for key, value in (env or {}).items()]
        options = ["-F", "/dev/null", "-i", os.path.join(self.settings.data, "ssh_key"), "-q",
                   "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null", "-o", "BatchMode=yes",
                   "-o", "ConnectTimeout=50", "-o", "ServerAliveInterval=5", "-o", "ServerAliveCountMax=3",
                   "-o", "ControlMaster=auto", "-o", "ControlPersist=600",
                   "-o", f"ControlPath={self.settings.run}/{self.name}.ssh"]
        return network.inside(self.settings, ["ssh", *options, f"root@{self.spec.address}", "--",
                                              shlex.join([*words, *argv])])

    def wait_booted(self, timeout=boot_time):
        """Waits until systemd of the node answers and its boot is over; returns systemd's word for it."""
        return super().wait_booted(timeout)

    def boot_id(self):
        """The kernel's name for its present life."""
        return self.sh("cat /proc/sys/kernel/random/boot_id")

    def panic(self):
        """Lets the kernel crash, as `echo c >/proc/sysrq-trigger` does; refuses where that kernel is this machine's."""
        with open("/proc/sys/kernel/random/boot_id", encoding="ascii") as own:
            if self.boot_id() == own.read().strip():
                raise LabError(f"{self.name} has the kernel of this machine")
        self.popen(["sh", "-c", "echo 1 >/proc/sys/kernel/sysrq; echo c >/proc/sysrq-trigger"],
                   stdout=procs.subprocess.DEVNULL, stderr=procs.subprocess.DEVNULL)

    def init(self):
        """Pid of the machine's QEMU; LabError when it is off."""
        pid = hypervisor.domain_pid(self.settings, self.spec)
        if pid is None:
            raise LabError(f"{self.name} is off")
        return pid

    def cut_power(self):
        """Power cut: QEMU is gone at once. Returns the moment."""
        pid = self.init()
        return self._kill(pid, procs.start_time(pid))

    @contextlib.contextmanager
    def paused_for_job(self) -> Iterator[None]:
        """The host dumps the machine's memory into a pipe, which is read only when the block ends."""
        path = os.path.join(self.settings.node_dir(self.spec), "dump")
        os.mkfifo(path)
        with ThreadPoolExecutor() as pool, open(os.open(path, os.O_RDONLY | os.O_NONBLOCK), "rb") as pipe:
            pool.submit(hypervisor.virsh, self.host, "dump", "--memory-only", self.spec.domain, path, timeout=300)
            try:
                procs.wait_until(lambda: self.power() == "paused", 30, f"{self.name} paused", 0.2)
                yield
            finally:
                with contextlib.suppress(FileNotFoundError):
                    os.unlink(path)
                os.set_blocking(pipe.fileno(), True)
                while pipe.read(1 << 20):
                    pass

    def port(self):
        """Host-side end of the node's cable."""
        words = hypervisor.virsh(self.host, "domiflist", self.spec.domain).stdout.split()
        return words[0]
