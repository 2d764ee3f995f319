"""Times streams for versions.sh and paths.sh.

stream_times.py serve PORT
stream_times.py compare ROUNDS SECONDS NAME=HOST:PORT...
stream_times.py beside PAUSED HOST:PORT
stream_times.py crowd STREAMS HOST:PORT

Each round measures all targets in turn, so that a change of the machine's load hits them alike.
"""

import contextlib
import random
import socket
import statistics
import sys
import threading
import time

BLOCK = random.Random(1).randbytes(1 << 20)


def connect(address: str, request: bytes) -> socket.socket:
    host, port = address.split(":")
    session = socket.create_connection((host, int(port)), 60)
    session.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    session.sendall(request)
    return session


def answer(client: socket.socket) -> None:
    with client, contextlib.suppress(OSError):
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        block = BLOCK if client.recv(1) == b"d" else b""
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


def is_whole(download: socket.socket, count: int) -> bool:
    """Returns whether a download that was never read begins with that many of the service's bytes."""
    download.settimeout(120)
    with download.makefile("rb") as data:
        return all(data.read(len(BLOCK)) == BLOCK for _ in range(count // len(BLOCK)))


def beside(count: int, address: str) -> bool:
    """Returns whether paused downloads leave another half of its rate, and an echo under twice its time."""

    def measure() -> tuple[float, float]:
        rates, echoes = zip(*[(megabytes_per_second(address, 2), echo_micros(address)) for _ in range(5)])
        return statistics.median(rates), statistics.median(echoes)

    measure()  # lets Java compile
    rate, echo = measure()
    paused = [connect(address, b"d") for _ in range(count)]
    time.sleep(10)
    rate_beside, echo_beside = measure()
    print(f"{rate:.0f} MB/s and {echo:.0f} us alone, {rate_beside:.0f} MB/s and {echo_beside:.0f} us beside {count}")
    return all(is_whole(one, 10 << 20) for one in paused) and 2 * rate_beside >= rate and echo_beside < 2 * echo


def crowd(count: int, address: str) -> bool:
    """Pauses streams in both directions, and returns whether each is whole afterwards."""
    paused = []
    for _ in range(count):
        paused.append(connect(address, b"d"))
        paused[-1].recv(1, socket.MSG_PEEK)
        paused[-1].setblocking(False)
    for _ in range(20):
        for session in paused:
            with contextlib.suppress(BlockingIOError):
                session.sendall(BLOCK)
        time.sleep(1)
    print(f"{count} streams are paused", flush=True)
    time.sleep(70)  # longer than every timer of a stream that works
    return all(is_whole(one, len(BLOCK)) for one in paused)


if sys.argv[1] in ("beside", "crowd"):
    sys.exit(not (beside if sys.argv[1] == "beside" else crowd)(int(sys.argv[2]), sys.argv[3]))
if sys.argv[1] == "serve":
    server = socket.create_server(("", int(sys.argv[2])), backlog=2048)
    while True:
        threading.Thread(target=answer, args=server.accept()[:1], daemon=True).start()
compare(int(sys.argv[2]), float(sys.argv[3]), dict(target.split("=") for target in sys.argv[4:]))
