#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""webhook_receiver.py DIRECTORY: takes HTTPS requests on the loopback address of a lab node, port 8443.

It presents DIRECTORY/server.pem, answers with the status in DIRECTORY/status, and appends each request that it accepts
to DIRECTORY/requests, as a line of hexadecimal digits. Its answer repeats the request, decoded; that of 429 asks for
a pause.
"""

import os
import re
import socket
import ssl
import sys


def serve(connection):
    """Handles one request."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("server.pem")
    with context.wrap_socket(connection, server_side=True) as secure, secure.makefile("rb") as stream:
        head = b""
        while (line := stream.readline()).strip():
            head += line
        length = re.search(rb"(?i)content-length: (\d+)", head)
        if not length:
            return
        body = stream.read(int(length.group(1)))
        with open("status", encoding="ascii") as wanted:
            status = wanted.read().strip()
        if status == "200":
            with open("requests", "a", encoding="ascii") as log:
                log.write((head + b"\r\n" + body).hex() + "\n")
        pause = "Retry-After: 8\r\n" if status == "429" else ""
        head = re.sub(rb"%([0-9a-fA-F]{2})", lambda code: bytes([int(code[1], 16)]), head)
        secure.sendall(f"HTTP/1.1 {status} Status\r\n{pause}Content-Length: {len(head)}\r\n\r\n".encode() + head)


def main():
    """Serves requests until the process is stopped."""
    os.chdir(sys.argv[1])
    with socket.create_server(("127.0.0.1", 8443)) as listener:
        while True:
            connection, _ = listener.accept()
            connection.settimeout(10)
            try:
                serve(connection)
            except OSError as error:
                print(error, flush=True)
            connection.close()


main()
