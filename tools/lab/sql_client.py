# SPDX-License-Identifier: Apache-2.0
"""A PostgreSQL client for the lab's host: inserts a row every 20 ms until its input closes.

usage: sql_client.py PATIENCE FLOATING-ADDRESS FIRST-ROW [NODE-ADDRESS...]
It prints "ROW TIME" for each acknowledged row, and "two TIME" whenever all the named nodes are primaries.
It waits 0.2 s for a connection and 1 s for an answer, each plus PATIENCE seconds.
The nodes trust the lab's network, so the protocol needs only its start-up message and simple queries.
"""

import select
import socket
import struct
import sys
import time


def query(address: str, text: str, patience: float = 0) -> str | None:
    """The first column of the last row, or ""; None if the server does not confirm the statement in time."""
    start = b"\0\3\0\0user\0postgres\0\0"
    statement = text.encode() + b"\0"
    try:
        with socket.create_connection((address, 5432), timeout=0.2 + patience) as line:
            line.settimeout(1 + patience)
            line.sendall(struct.pack("!i", len(start) + 4) + start)
            reader, value, ready = line.makefile("rb"), "", 0
            while ready < 2:
                kind, size = struct.unpack("!ci", reader.read(5))
                body = reader.read(size - 4)
                if kind in b"EN":  # a notice says that a commit has not reached the standby
                    return None
                value = body[6:].decode() if kind == b"D" else value
                ready += kind == b"Z"
                if kind == b"Z" and ready == 1:
                    line.sendall(b"Q" + struct.pack("!i", len(statement) + 4) + statement)
            return value
    except (OSError, struct.error):
        return None


def main() -> None:
    """Inserts rows until standard input closes."""
    patience, floating, row, nodes = float(sys.argv[1]), sys.argv[2], int(sys.argv[3]), sys.argv[4:]
    while not select.select([sys.stdin], [], [], 0.02)[0]:
        row += 1
        if query(floating, f"insert into rows values ({row})", patience) is not None:
            print(row, time.time(), flush=True)
        # The first node is asked again: it may have been demoted between two answers.
        if nodes and all(query(node, "select pg_is_in_recovery()", patience) == "f" for node in [*nodes, nodes[0]]):
            print("two", time.time(), flush=True)


if __name__ == "__main__":
    main()
