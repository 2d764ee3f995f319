"""Times streams for versions.sh.

stream_times.py serve PORT
stream_times.py compare ROUNDS SECONDS NAME=HOST:PORT...

Each round measures all targets in turn, so that a change of the machine's load hits them alike.
"""

import contextlib
import socket
import statistics
import sys
import threading
import time


def connect(address: str, request: bytes) -> socket.socket:
    host, port = address.split(":")
    session = socket.create_connection((host, int(port)), 60)
    session.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    session.sendall(request)
    return session


def answer(client: socket.socket) -> None:
    with client, contextlib.suppress(OSError):
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        block = bytes(1 << 20) if client.recv(1) == b"d" else b""
        while block:
            client.sendall(block)
        while data := client.recv(1 << 16):
            client.sendall(data)


def megabytes_per_second(address: str, seconds: float) -> float:
    buffer, total = bytearray(1 << 20), 0
    with connect(address, b"d") as session:
        session.recv(1)
        began = time.monotonic()
        while time.monotonic() < began + seconds:
            total += session.recv_into(buffer)
        return total / (time.monotonic() - began) / 1e6


def echo_micros(address: str) -> float:
    times = []
    with connect(address, b"e") as session:
        end = time.monotonic() + 1
        while (began := time.monotonic()) < end:
            session.sendall(bytes(64))
            session.recv(64, socket.MSG_WAITALL)
            times.append(time.monotonic() - began)
    return statistics.median(times) * 1e6


def compare(rounds: int, seconds: float, targets: dict[str, str]) -> None:
    results: dict[str, list[tuple[float, float]]] = {name: [] for name in targets}
    for number in range(rounds):
        for name in reversed(targets) if number % 2 else targets:
            results[name].append((echo_micros(targets[name]), megabytes_per_second(targets[name], seconds)))
            time.sleep(0.3)
    for name, rows in results.items():
        echoes, rates = zip(*rows)
        print(
            f"{name:16} {statistics.median(rates):7.1f} MB/s ({min(rates):.1f} to {max(rates):.1f}),"
            f" echo {statistics.median(echoes):.0f} us ({min(echoes):.0f} to {max(echoes):.0f})"
        )


if sys.argv[1] == "serve":
    server = socket.create_server(("", int(sys.argv[2])), backlog=2048)
    while True:
        threading.Thread(target=answer, args=server.accept()[:1], daemon=True).start()
compare(int(sys.argv[2]), float(sys.argv[3]), dict(target.split("=") for target in sys.argv[4:]))
