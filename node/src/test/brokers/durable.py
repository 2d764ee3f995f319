#!/usr/bin/env python3
"""Measures messages with QoS 1 on two Egoist nodes and on two bridged mosquitto brokers with persistence.

Needs mosquitto, openssl and an idle machine, but no root. The servers keep their data in TMPDIR, which must be on a disk.
"""

import argparse
import os
import secrets
import selectors
import socket
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import clients
from compare import LAUNCHER, Servers, certify, figure, node_settings

PUBLISHERS = 100
PUBACK = b"\x40\x02"
PACKAGE_HEAP = "-Xms12m -XX:NewSize=4m -XX:MaxNewSize=16m -XX:MinHeapFreeRatio=40 -Xmx192m -Xss256k -XX:+ExitOnOutOfMemoryError"
SETTLE_SECONDS = 65  # a position in a log is saved within a minute
IDLE_SECONDS = 65


@dataclass
class System:
    """Two servers. The first forwards the topic 'far' to the second, and keeps 'near' to itself."""

    ports: list[int]
    password: bytes
    start_second: Callable[[], "subprocess.Popen[bytes]"]
    second: "subprocess.Popen[bytes]"

    def connect(self, server: int, name: bytes, clean: bool) -> socket.socket:
        connection = clients.connect(self.ports[server])
        flags = b"\x04\xc2\x02\x00" if clean else b"\x04\xc0\x02\x00"
        login = clients.mqtt_text(b"MQTT") + flags + 2 * clients.mqtt_text(name) + clients.mqtt_text(self.password)
        connection.sendall(clients.mqtt_packet(0x10, login))
        if connection.recv(4)[-1:] != b"\0":
            raise ConnectionError("the server refused the connection")
        return connection


class Subscriber:
    """A client with a persistent session, which acknowledges each message and checks its publisher's order."""

    def __init__(self, system: System, server: int, topic: bytes) -> None:
        self.socket = system.connect(server, topic, clean=False)
        self.socket.sendall(clients.mqtt_packet(0x82, b"\0\1" + clients.mqtt_text(topic) + b"\1"))
        self.id_at = 4 + len(topic)
        self.unread = b""
        self.counts = [0] * PUBLISHERS
        self.received = 0
        self.subscribed = False

    def read(self) -> None:
        data, at, answers = self.unread + clients.receive(self.socket), 0, []
        while at + 2 <= len(data) and (end := at + 2 + data[at + 1]) <= len(data):  # all packets are below 128 bytes
            if data[at] == 0x90:
                self.subscribed = True
            else:
                packet_id, publisher, number = struct.unpack_from(">2sBI", data, at + self.id_at)
                if number != self.counts[publisher]:
                    raise ValueError(f"message {number} of publisher {publisher} came in place of {self.counts[publisher]}")
                self.counts[publisher] += 1
                self.received += 1
                answers.append(PUBACK + packet_id)
            at = end
        self.unread = data[at:]
        self.socket.sendall(b"".join(answers))

    def await_subscription(self) -> None:
        while not self.subscribed:
            self.read()

    def close(self) -> None:
        clients.exchange(self.socket, b"\xc0\0", b"\xd0\0")  # the server has read all acknowledgements
        self.socket.close()


@contextmanager
def publishers(system: System) -> Iterator[list[socket.socket]]:
    with ExitStack() as stack:
        yield [stack.enter_context(system.connect(0, b"p%d" % i, clean=True)) for i in range(PUBLISHERS)]


def publish(ends: list[socket.socket], topic: bytes, window: int, more: Callable[[int], bool], subscriber: Subscriber | None) -> int:
    """Publishes 100 bytes at a time from all clients, and returns the count once all are acknowledged and received."""
    head = bytes([0x32, 104 + len(topic)]) + clients.mqtt_text(topic)
    numbers = [0] * PUBLISHERS
    sent = answer_bytes = 0
    with selectors.DefaultSelector() as selector:

        def send(i: int, count: int) -> int:
            first, numbers[i] = numbers[i], numbers[i] + count
            ends[i].sendall(b"".join(head + struct.pack(">HBI95x", n % 60_000 + 1, i, n) for n in range(first, numbers[i])))
            return count

        for i, end in enumerate(ends):
            selector.register(end, selectors.EVENT_READ, i)
            sent += send(i, window)
        if subscriber:
            selector.register(subscriber.socket, selectors.EVENT_READ)
        while answer_bytes < 4 * sent or (subscriber and subscriber.received < sent):
            ready = selector.select(clients.TIMEOUT_SECONDS)
            if not ready:
                raise TimeoutError(f"of {sent} messages, {answer_bytes // 4} were acknowledged")
            for key, _ in ready:
                if subscriber and key.data is None:
                    subscriber.read()
                else:
                    size = len(clients.receive(ends[key.data]))
                    answer_bytes += size
                    sent += send(key.data, size // 4) if more(sent) else 0
    return sent


def rate(system: System, server: int, window: int, seconds: float) -> float:
    topic = b"far" if server else b"near"
    subscriber = Subscriber(system, server, topic)
    subscriber.await_subscription()
    with publishers(system) as ends:
        began = time.perf_counter()
        count = publish(ends, topic, window, lambda _: time.perf_counter() < began + seconds, subscriber)
        result = count / (time.perf_counter() - began)
    subscriber.close()
    return result


def drain(system: System, backlog: int) -> float:
    """Publishes while the second server is stopped, and returns the rate from its first message to its last."""
    system.second.terminate()
    system.second.wait()
    with publishers(system) as ends:
        count = publish(ends, b"far", 20, lambda sent: sent < backlog, None)
    system.second = system.start_second()
    subscriber = Subscriber(system, 1, b"far")
    while not subscriber.received:
        subscriber.read()
    began = time.perf_counter()
    while subscriber.received < count:
        subscriber.read()
    result = count / (time.perf_counter() - began)
    subscriber.await_subscription()
    subscriber.close()
    return result


def mosquitto(servers: Servers) -> System:
    ports, bridge = servers.ports(), servers.ports()[0]
    own = [
        ["connection bench", f"address 127.0.0.1:{bridge}", "bridge_cafile tls.crt", "topic far out 1", "restart_timeout 1"],
        [f"listener {bridge} 127.0.0.1", "certfile tls.crt", "keyfile tls.key"],
    ]

    def start(i: int) -> "subprocess.Popen[bytes]":
        common = ["user root", "allow_anonymous true", "set_tcp_nodelay true", "max_queued_messages 0", "persistence true"]
        lines = [*common, f"persistence_file mosquitto{i}.db", f"listener {ports[i]} 127.0.0.1", *own[i]]
        return servers.start(["mosquitto"], f"mosquitto{i}.conf", lines, ports[i])

    second = start(1)
    start(0)
    return System(ports, b"none", lambda: start(1), second)


def egoist(servers: Servers) -> System:
    overlay, api, ports = servers.ports(), servers.ports(), servers.ports()
    password = secrets.token_hex(16)
    Path("overlay.key").write_text(secrets.token_hex(32))
    Path("mqtt.token").write_text(password)
    os.environ["JDK_JAVA_OPTIONS"] = PACKAGE_HEAP

    def start(i: int) -> "subprocess.Popen[bytes]":
        lines = [
            *node_settings(i, overlay, api),
            f"mqtt: {{listen: '127.0.0.1:{ports[i]}', token-file: mqtt.token}}",
            "topics: far from n0" if i else "topics: near from n0",
        ]
        return servers.start([LAUNCHER, "node", "start"], f"n{i}.yaml", lines, ports[i])

    start(0)
    return System(ports, password.encode(), lambda: start(1), start(1))


def sync_ms() -> float:
    times = []
    with open("probe", "wb", buffering=0) as file:
        for _ in range(50):
            began = time.perf_counter()
            file.write(bytes(4096))
            os.fsync(file.fileno())
            times.append(1000 * (time.perf_counter() - began))
    return statistics.median(times)


def written_while_idle() -> list[str]:
    """Returns the nodes' files that change after they have had some time to finish their work."""
    time.sleep(SETTLE_SECONDS)
    since = time.time()
    time.sleep(IDLE_SECONDS)
    return [str(file) for file in Path().glob("n?/*") if file.stat().st_mtime > since]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=7, help="measured rounds, in which the systems take turns")
    parser.add_argument("--warm-up", type=int, default=7, help="earlier rounds, in which Java compiles")
    parser.add_argument("--seconds", type=float, default=1.5, help="how long the clients publish for each rate")
    parser.add_argument("--backlog", type=int, default=100_000, help="messages that wait for the second server")
    options = parser.parse_args()
    os.environ["PATH"] += ":/usr/sbin"
    subprocess.run([LAUNCHER, "node", "--version"], check=True)
    os.umask(0o077)
    cases = {f"{name}, {window} in flight": (server, window) for server, name in enumerate(["one server", "two servers"]) for window in (1, 20)}
    with tempfile.TemporaryDirectory() as folder, Servers() as servers:
        os.chdir(folder)
        certify()
        systems = {"mosquitto": mosquitto(servers), "Egoist": egoist(servers)}
        rounds: dict[str, list[list[float]]] = {name: [] for name in systems}
        for number in range(options.warm_up + options.rounds):
            for name, system in systems.items():
                rounds[name].append([rate(system, server, window, options.seconds) for server, window in cases.values()])
                print(f"round {number + 1}, {name}:", *map(figure, rounds[name][-1]), file=sys.stderr)
        for number in range(options.warm_up, options.warm_up + options.rounds):  # last, because each restarts a server
            for name, system in systems.items():
                rounds[name][number].append(drain(system, options.backlog))
                print(f"backlog, {name}:", figure(rounds[name][number][-1]), file=sys.stderr)
        results = [[statistics.median(column) for column in zip(*rounds[name][options.warm_up :])] for name in systems]
        print("| messages a second | mosquitto | Egoist | ratio |\n| --- | --- | --- | --- |")
        for case, base, own in zip([*cases, f"a backlog of {options.backlog:,}"], *results):
            print(f"| {case} | {figure(base)} | {figure(own)} | {own / base:.2f} |")
        print(f"A sync took {sync_ms():.2f} ms. Files that idle nodes wrote in {IDLE_SECONDS} s:", *written_while_idle() or ["none"])


if __name__ == "__main__":
    main()
