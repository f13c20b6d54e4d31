# SPDX-License-Identifier: Apache-2.0
"""Debian's fence agents on the nodes, and a management controller for each node: ipmi_sim on the lab's bridge, which
powers its node off and on through the lab's libvirtd.

The packages are downloaded and unpacked into the lab, so neither this machine nor the nodes' base image changes."""

import contextlib
import glob
import os
import pathlib
import shlex
import subprocess

from lab import network, procs
from lab.settings import HOST_IP

USER, PASSWORD = "fencer", "simulated"
PASSWORD_FILE = "/root/bmc-password"
PORTS = {"server1": 6231, "server4": 6234}
FOR_NODES = ("fence-agents", "ipmitool", "libfreeipmi17", "libreadline8", "python3-pexpect", "python3-ptyprocess",
             "python3-pycurl", "libcurl3-gnutls")
FOR_HOST = ("openipmi", "libopenipmi0", "libpopt0")

LAN = """name "{name}"
set_working_mc 0x20
startlan 1
  addr {address} {port}
  priv_limit admin
  allowed_auths_admin md5
  guid 0000000000000000000000000000{port}
endlan
chassis_control "{script}"
user 2 true "{user}" "{password}" admin 10 md5
"""
EMULATION = """mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
mc_enable 0x20
"""
# A controller acknowledges a command first and executes it afterwards. It has standby power when its host has none.
# A container that is suspended first ends at once, as at a power cut, and not by SIGTERM.
CHASSIS = """#!/bin/sh
lab() {{ virsh -q -c {uri} "$1" {domain}; }}
off() {{
    if [ -e {folder}/seconds ]; then sleep "$(cat {folder}/seconds)"; lab suspend; fi
    lab destroy
}}
case "$*" in
"get power")
    if [ -e {power_cut} ]; then state="shut off"; else state=$(lab domstate) || exit 1; fi
    if [ "$state" = "shut off" ]; then echo power:0; else echo power:1; fi ;;
"set power 0")
    if rm {folder}/fails 2>/dev/null; then echo failed >>{log}; exit 1; fi
    echo off >>{log}; off >/dev/null 2>&1 & ;;
"set power 1") echo on >>{log}; lab start >/dev/null 2>&1 & ;;
*) exit 1 ;;
esac
"""


def _download(c, name, packages):
    """Downloads the packages into a directory of the lab and returns their paths."""
    directory = os.path.join(c.lab.settings.data, name)
    os.makedirs(directory, exist_ok=True)
    procs.run(["apt-get", "download", *packages], cwd=directory, timeout=180)
    return sorted(glob.glob(os.path.join(directory, "*.deb")))


def install_agents(c):
    """Installs fence-agents, the dependencies of fence_ipmilan and the password file on both nodes."""
    for package in _download(c, "fence-agents", FOR_NODES):
        archive = procs.run(["dpkg-deb", "--fsys-tarfile", package], text=False).stdout
        for node in c.nodes.values():
            subprocess.run(node.command(["tar", "-x", "--keep-directory-symlink", "-C", "/"]), input=archive,
                           timeout=60, check=True)
    for node in c.nodes.values():
        node.sh("ldconfig")
        node.write(PASSWORD_FILE, PASSWORD, 0o600)


def parameters(name):
    """The arguments of `stonith create` for a node's controller."""
    return [f"ip={HOST_IP}", f"ipport={PORTS[name]}", "lanplus=1", "cipher=3", f"username={USER}",
            f"password=@{PASSWORD_FILE}"]


def _path(c, name, file):
    return os.path.join(c.lab.settings.data, "bmc", name, file)


def orders(c, name):
    """The power orders that a node's controller has received: "off", "on", and "failed" for a refused "off"."""
    with open(_path(c, name, "orders"), encoding="ascii") as log:
        return log.read().split()


def behave(c, name, seconds, fails_once=False):
    """Makes the controller take `seconds` for a power-off. With `fails_once`, it refuses the next power-off."""
    pathlib.Path(_path(c, name, "seconds")).write_text(str(seconds), encoding="ascii")
    fails = pathlib.Path(_path(c, name, "fails"))
    fails.unlink(missing_ok=True)
    if fails_once:
        fails.touch()


def create_device(c, name, *more):
    """Creates the fence device ipmi-NODE for a node's controller."""
    c.duet("server1", ["stonith", "create", f"ipmi-{name}", "fence_ipmilan", *parameters(name),
                       f"pcmk_host_list={name}", *more])
    c.devices += (f"ipmi-{name}",)


def _start(c, name, root):
    settings, host = c.lab.settings, c.nodes[name].host
    os.makedirs(_path(c, name, "state"), exist_ok=True)
    files = {"orders": "", "commands": EMULATION,
             "lan.conf": LAN.format(name=name, address=HOST_IP, port=PORTS[name], script=_path(c, name, "chassis"),
                                    user=USER, password=PASSWORD),
             "chassis": CHASSIS.format(uri=shlex.quote(host.uri), domain=c.nodes[name].spec.domain,
                                       folder=_path(c, name, ""), power_cut=host.power_cut_mark,
                                       log=_path(c, name, "orders"))}
    for file, text in files.items():
        with open(_path(c, name, file), "w", encoding="ascii") as out:
            out.write(text)
    os.chmod(_path(c, name, "chassis"), 0o700)
    command = [f"{root}/usr/bin/ipmi_sim", "-n", "-c", _path(c, name, "lan.conf"), "-f", _path(c, name, "commands"),
               "-s", _path(c, name, "state")]
    libraries = f"{root}/usr/lib/{os.uname().machine}-linux-gnu"
    child = procs.spawn(network.inside(settings, command), os.path.join(settings.logs, f"bmc-{name}.log"),
                        env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C", "LD_LIBRARY_PATH": libraries})
    c.journal.add_process(child.pid, f"bmc-{name}")
    return child


@contextlib.contextmanager
def controllers(c):
    """Runs both nodes' controllers during the block."""
    root = os.path.join(c.lab.settings.data, "openipmi")
    for package in _download(c, "openipmi", FOR_HOST):
        procs.run(["dpkg-deb", "-x", package, root])

    def listen():
        sockets = procs.run(network.inside(c.lab.settings, ["ss", "-Hnlu"])).stdout
        return all(f"{HOST_IP}:{port} " in sockets for port in PORTS.values())

    children = []
    try:
        for name in c.nodes:
            children.append(_start(c, name, root))
        procs.wait_until(listen, 10, "ipmi_sim")
        yield
    finally:
        for child in children:
            child.kill()
            child.wait()
