# SPDX-License-Identifier: Apache-2.0
"""A third emulated machine that runs one script, for a client that needs a kernel of its own."""

import io
import json
import os
import tarfile

from . import bootable, hypervisor, machine, network, procs, rootfs
from .journal import Journal
from .settings import BRIDGE, NODES, PREFIX, Settings

ADDRESS = "10.77.0.50"
_PORT = "guest0"
_INIT = f"""#!/bin/sh
export PATH=/usr/sbin:/usr/bin
hostname guest
ip link set lo up
ip address add {ADDRESS}/{PREFIX} dev eth0
ip link set eth0 up
"""


def console(settings: Settings) -> str:
    """Returns the path of the file with the output of the script and the kernel."""
    return os.path.join(settings.logs, "guest.console")


def start(settings: Settings, journal: Journal, recipe: str, script: str) -> None:
    """Boots the nodes' image with the shell script as its first process. The machine ends with the lab."""
    files = os.path.join(settings.data, "guest.tar")
    content = (_INIT + script).encode()
    with tarfile.open(files, "w") as archive:
        entry = tarfile.TarInfo("guest-init")
        entry.size, entry.mode = len(content), 0o755
        archive.addfile(entry, io.BytesIO(content))
    overlay = procs.run(["qemu-img", "info", "-U", "--output=json", f"{settings.node_dir(NODES[0])}/disk.qcow2"])
    image = json.loads(overlay.stdout)["backing-filename"]
    kernel, initrd = bootable.kernel(rootfs.root_path(recipe))
    for line in (f"tuntap add {_PORT} mode tap", f"link set {_PORT} master {BRIDGE} up"):
        procs.run(network.inside(settings, ["ip", *line.split()]))
    options = f"root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 init=/guest-init {machine.kernel_options('qemu')}"
    command = ["qemu-system-x86_64", "-nodefaults", "-display", "none", "-machine", "q35,pit=off", "-m", "512",
               "-kernel", kernel, "-initrd", initrd, "-append", options, "-serial", f"file:{console(settings)}",
               "-drive", f"file={image},format=raw,if=virtio,snapshot=on",
               "-drive", f"file={files},format=raw,if=virtio", "-device", "virtio-rng-pci",
               "-nic", f"tap,ifname={_PORT},script=no,downscript=no,model=virtio-net-pci"]
    child = procs.spawn(network.inside(settings, command), os.path.join(settings.logs, "guest.log"))
    journal.add_process(child.pid, "guest")
    hypervisor.favour_process(settings, child.pid)
