#!/usr/bin/python3 -IS
# SPDX-License-Identifier: Apache-2.0
"""Runs libvirt_lxc, the controller of a container, and holds it until libvirtd is ready for its first event.

libvirtd reads from its new connection to the controller before it has registered the handlers. If the first event comes
in between, as it can on a busy machine, libvirtd closes the connection without a word. It then never learns that this
boot has ended: the domain stays "running", and a reboot leaves the node off.

This program changes only that timing. libvirt still decides whether a container is started again.
"""

import os
import signal
import sys

PROGRAMS = ("/usr/lib/libvirt/libvirt_lxc", "/usr/libexec/libvirt_lxc")


def relay_handshake(controller: int, from_controller: int, from_daemon: int, to_daemon: int) -> None:
    """The controller sends two bytes: its cgroups exist, and libvirtd may connect. `controller` is a pidfd."""
    os.write(to_daemon, os.read(from_controller, 1))
    may_connect = os.read(from_controller, 1)
    if not may_connect:  # the controller has failed, and libvirtd reports why
        return
    signal.pidfd_send_signal(controller, signal.SIGSTOP)
    try:
        os.write(to_daemon, may_connect)
        os.read(from_daemon, 1)  # libvirtd closes this pipe at the end of the start
    finally:
        signal.pidfd_send_signal(controller, signal.SIGCONT)


def main() -> None:
    """Takes the arguments of libvirt_lxc, and becomes that program."""
    from_daemon, to_daemon = map(int, sys.argv[sys.argv.index("--handshakefds") + 1].split(":"))
    controller = os.pidfd_open(os.getpid())
    from_controller, to_relay = os.pipe()
    if os.fork() == 0:
        if os.fork() == 0:  # the container's init must be the controller's only child
            os.close(to_relay)
            relay_handshake(controller, from_controller, from_daemon, to_daemon)
        os._exit(0)
    os.wait()
    os.dup2(to_relay, to_daemon)
    for number in (signal.SIGPIPE, signal.SIGXFSZ):  # Python ignores them, which the node would inherit
        signal.signal(number, signal.SIG_DFL)
    program = next(filter(os.path.exists, PROGRAMS), PROGRAMS[0])
    os.execv(program, [program, *sys.argv[1:]])


if __name__ == "__main__":
    main()
