# SPDX-License-Identifier: Apache-2.0
"""Prepares a virtual machine for a kernel crash: with a panic device, without one, or with kdump."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from xml.etree import ElementTree

from . import hypervisor
from .machine import Machine

# Calls kexec_file_load(2) with KEXEC_FILE_ON_CRASH, so the nodes need no kexec-tools. The crash kernel stops
# in its initial RAM disk, and so keeps the machine running as a long dump would.
LOAD_CRASH_KERNEL = r"""
open(my $kernel, "<", (glob "/boot/vmlinuz-*")[0]) or die "kernel: $!";
open(my $initrd, "<", (glob "/boot/initrd.img-*")[0]) or die "initrd: $!";
my $options = "console=ttyS0 nr_cpus=1 reset_devices break=top\0";
syscall(320, fileno($kernel), fileno($initrd), length($options), $options, 2) == 0 or die "kexec_file_load: $!";
"""


@dataclass(frozen=True)
class Setup:
    """How a machine is configured to handle a kernel crash."""
    name: str
    device: bool = True
    kdump: bool = False
    notifiers: bool = False  # the kernel tells the device of its panic before kdump begins


DEVICE = Setup("panic device")
NO_DEVICE = Setup("no panic device", device=False)
KDUMP = Setup("panic device and kdump", kdump=True)
KDUMP_NOTIFIERS = Setup("panic device, kdump and crash_kexec_post_notifiers", kdump=True, notifiers=True)


def _definition(original: str, setup: Setup) -> str:
    domain = ElementTree.fromstring(original)
    (devices,), (options,) = domain.findall("devices"), domain.findall("os/cmdline")
    if not setup.device:
        devices[:] = [device for device in devices if device.tag != "panic"]
    if setup.kdump:
        options.text = f"{options.text} crashkernel=192M crash_kexec_post_notifiers={int(setup.notifiers)}"
    return ElementTree.tostring(domain, encoding="unicode")


def in_turn(machine: Machine, setups: Sequence[Setup]) -> Iterator[Setup]:
    """Yields each setup when the machine has it. The caller crashes the machine and waits until it is back: that boot
    brings the next setup, and finally the lab's own. The first setup must be DEVICE, which needs no boot."""
    assert setups[0] == DEVICE
    original = hypervisor.virsh(machine.host, "dumpxml", "--inactive", machine.spec.domain).stdout
    for setup, following in zip(setups, [*setups[1:], DEVICE]):
        hypervisor.define_domain(machine.host, machine.spec, _definition(original, following))
        # The lab preserves a crashed machine; users have libvirt's default.
        hypervisor.virsh(machine.host, "set-lifecycle-action", machine.spec.domain, "crash", "destroy", "--live")
        if setup.kdump:
            machine.run(["perl", "-e", LOAD_CRASH_KERNEL], timeout=120)
        machine.run(["sync"])
        yield setup
