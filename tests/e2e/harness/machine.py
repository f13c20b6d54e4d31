# SPDX-License-Identifier: Apache-2.0
"""What duet-admind asks of duet-execd, spoken from outside a node: local-ipc.md in a second hand."""

import socket
import struct

ORDER, REPLY = 0xD009, 0xD00A
KINDS = {"corosync_conf": 1, "corosync_key": 2, "fence_key": 3}
VERBS = {"start": 1, "stop": 2, "kill": 3, "enable": 4, "disable": 5, "destroy": 6}


class Refused(Exception):
    """The error of a reply: code, what, why, fix."""

    def __init__(self, code, what, why, fix):
        super().__init__(f"{what}: {why}" + (f" ({fix})" if fix else ""))
        self.code, self.what, self.why, self.fix = code, what, why, fix


def _varint(number):
    out = b""
    while number > 0x7F:
        out += bytes([number & 0x7F | 0x80])
        number >>= 7
    return out + bytes([number])


def _field(number, value):
    """One Protobuf field: a number, bytes, or text."""
    if isinstance(value, int):
        return _varint(number << 3) + _varint(value)
    data = value.encode() if isinstance(value, str) else value
    return _varint(number << 3 | 2) + _varint(len(data)) + data


def _fields(data):
    """{number: value of the last field with it}"""
    found, at = {}, 0

    def varint():
        nonlocal at
        value = shift = 0
        while True:
            byte = data[at]
            at += 1
            value |= (byte & 0x7F) << shift
            shift += 7
            if byte < 0x80:
                return value

    while at < len(data):
        key = varint()
        value = varint()
        if key & 7 == 2:
            at += value
            value = data[at - value:at]
        found[key >> 3] = value
    return found


class Machine:
    """A connection to the duet-execd of a node (harness node object). A method returns when the order is done, or
    raises Refused."""

    def __init__(self, node, timeout=120):
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        self.socket.settimeout(timeout)
        self.socket.connect(f"/proc/{node.init()}/root/run/duet/execd-admin.sock")
        self.number = 0

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.socket.close()

    def _receive(self, size):
        data = b""
        while len(data) < size:
            part = self.socket.recv(size - len(data))
            if not part:
                raise ConnectionError("duet-execd has gone")
            data += part
        return data

    def ask(self, field, body):
        """Sends the order with this field of MachineOrder; the fields of its reply."""
        self.number += 1
        order = _field(1, self.number) + _field(field, body)
        frame = struct.pack("<HBBI", ORDER, 1, 0, len(order)) + order
        self.socket.sendall(struct.pack("<I", len(frame)) + frame)
        frame = self._receive(struct.unpack("<I", self._receive(4))[0])
        kind, _, _, size = struct.unpack("<HBBI", frame[:8])
        assert kind == REPLY and size == len(frame) - 8, frame[:8]
        reply = _fields(frame[8:])
        assert reply.get(1) == self.number, f"reply {reply.get(1)} to order {self.number}"
        if 2 in reply:
            error = _fields(reply[2])
            raise Refused(error[1], *(error.get(part, b"").decode() for part in (2, 3, 4)))
        return reply

    def stage(self, change, **files):
        """files: corosync_conf=..., corosync_key=..., fence_key=... (bytes or text)"""
        body = _field(1, change)
        for kind, content in files.items():
            body += _field(2, _field(1, KINDS[kind]) + _field(2, content))
        self.ask(2, body)

    def switch(self, change):
        """The files of this change take effect."""
        self.ask(3, _field(1, change))

    def drop(self, change):
        """The files of this change are forgotten."""
        self.ask(4, _field(1, change))

    def read(self, kind):
        """Content (of corosync_conf) and SHA-256 of a file; None if it is not there."""
        state = _fields(self.ask(5, _field(1, KINDS[kind]))[3])
        return (state.get(2, b""), state[3].decode()) if state.get(1) else None

    def control(self, verb):
        """start, stop, kill, enable, disable, destroy"""
        self.ask(6, _field(1, VERBS[verb]))

    def check_password(self, user, password):
        """Refused if it is not right."""
        self.ask(7, _field(1, user) + _field(2, password))
