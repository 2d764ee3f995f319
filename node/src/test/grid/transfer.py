"""The service and the client of the grid's transfers.

transfer.py serve PORT
transfer.py download|upload HOST PORT SECONDS    prints the bytes that arrived in each second, as JSON
"""

import json
import socket
import socketserver
import sys
import threading
import time

BLOCK = bytes(256 * 1024)


def send(connection: socket.socket) -> None:
    try:
        while True:
            connection.sendall(BLOCK)
    except OSError:
        pass  # the receiver has had enough


def count(connection: socket.socket, seconds: int, began: float) -> list[int]:
    counts = [0] * seconds
    buffer = bytearray(len(BLOCK))
    while (left := began + seconds - time.monotonic()) > 0:
        connection.settimeout(left)
        try:
            length = connection.recv_into(buffer)
        except TimeoutError:
            break
        if length == 0:
            raise ConnectionError("the transfer ended early")
        counts[min(seconds - 1, int(time.monotonic() - began))] += length
        if length < len(buffer) // 2:
            time.sleep(0.005)  # fewer, larger reads leave more CPU time to the nodes
    return counts


class Service(socketserver.BaseRequestHandler):
    """A request is one byte: 0 asks for data, and any other value is the length of an upload in seconds."""

    def handle(self) -> None:
        request = self.request.recv(1)
        if request == b"\0":
            send(self.request)
        elif request:
            counts = count(self.request, request[0], time.monotonic())
            self.request.settimeout(None)
            self.request.sendall(json.dumps(counts).encode() + b"\n")
            try:
                while self.request.recv(len(BLOCK)):
                    pass
            except OSError:
                pass  # the client has its result


def main() -> None:
    if sys.argv[1] == "serve":
        socketserver.ThreadingTCPServer(("", int(sys.argv[2])), Service).serve_forever()
    seconds, began = int(sys.argv[4]), time.monotonic()
    with socket.create_connection((sys.argv[2], int(sys.argv[3]))) as connection:
        if sys.argv[1] == "download":
            connection.sendall(b"\0")
            print(json.dumps(count(connection, seconds, began)))
        else:
            connection.sendall(bytes([seconds]))
            threading.Thread(target=send, args=(connection,), daemon=True).start()
            print(connection.makefile().readline().strip())


if __name__ == "__main__":
    main()
