#!/usr/bin/env python3
"""Measures messages between two Egoist nodes, two bridged mosquitto brokers and a cluster of two nats-servers, with TLS between them.

Needs mosquitto, nats-server, openssl and an idle machine, but no root. Prints a table with the medians of several rounds.
"""

import argparse
import os
import secrets
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from pathlib import Path

import clients
from clients import Pair

LAUNCHER = str(Path(__file__).resolve().parents[4] / "egoist")
START_SECONDS = 120
MEASURES: dict[str, Callable[[Pair], float]] = {
    "ms, 15 ms apart": lambda pair: statistics.median(pair.latencies(100, 0.015)),
    "ms, back to back": lambda pair: statistics.median(pair.latencies(2000, 0)),
    "100 B a second": lambda pair: pair.rate(100, 1.5),
    "10 kB a second": lambda pair: pair.rate(10_000, 1.5),
}


class Servers(ExitStack):
    """Runs servers in the current folder, and stops them at the end."""

    def ports(self) -> list[int]:
        """Reserves two ports. On Linux, a server can listen on a port that is merely bound."""
        holders = [self.enter_context(socket.socket()) for _ in range(2)]
        for holder in holders:
            holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            holder.bind(("127.0.0.1", 0))
        return [holder.getsockname()[1] for holder in holders]

    def start(self, command: list[str], file: str, lines: list[str], port: int) -> "subprocess.Popen[bytes]":
        Path(file).write_text("\n".join(lines) + "\n")
        log = Path(file + ".log")
        process = subprocess.Popen([*command, "-c", file], stdout=self.enter_context(log.open("w")), stderr=subprocess.STDOUT)
        self.callback(process.wait)
        self.callback(process.terminate)
        deadline = time.monotonic() + START_SECONDS
        while process.poll() is None and time.monotonic() < deadline:
            try:
                clients.connect(port).close()
                return process
            except ConnectionError:
                time.sleep(0.1)
        sys.exit(f"{command[0]} did not start:\n{log.read_text()}")


def mosquitto(servers: Servers) -> dict[str, Callable[[], Pair]]:
    ports, bridge = servers.ports(), servers.ports()[0]
    # Only when started as root does mosquitto change its user, and could then not read the key.
    common = ["user root", "allow_anonymous true", "set_tcp_nodelay true", "max_queued_messages 0"]
    own = [
        ["connection bench", f"address 127.0.0.1:{bridge}", "bridge_cafile tls.crt", "topic # both 0"],
        [f"listener {bridge} 127.0.0.1", "certfile tls.crt", "keyfile tls.key"],
    ]
    for i in 1, 0:
        servers.start(["mosquitto"], f"mosquitto{i}.conf", [*common, f"listener {ports[i]} 127.0.0.1", *own[i]], ports[i])
    return {"mosquitto": lambda: clients.mqtt(ports, [b"none", b"none"])}


def nats(servers: Servers) -> dict[str, Callable[[], Pair]]:
    ports, routes = servers.ports(), servers.ports()
    for i in 0, 1:
        lines = [
            f"listen: 127.0.0.1:{ports[i]}",
            f'cluster {{ name: bench, listen: "127.0.0.1:{routes[i]}", routes: ["nats://127.0.0.1:{routes[0]}"]',
            '  tls { cert_file: "tls.crt", key_file: "tls.key", ca_file: "tls.crt" } }',
        ]
        servers.start(["nats-server"], f"nats{i}.conf", lines, ports[i])
    return {"nats-server": lambda: clients.nats(ports)}


def node_settings(i: int, overlay: list[int], api: list[int]) -> list[str]:
    return [
        f"name: n{i}",
        f"listen: 127.0.0.1:{overlay[i]}",
        f"data-dir: n{i}",
        f"overlay: {{bootstrap: '127.0.0.1:{overlay[1 - i]}'}}",
        "security: {overlay-key-file: overlay.key}",
        f"api: {{listen: '127.0.0.1:{api[i]}'}}",
        "messages: {source-rate: 100000000, rate: 100000000}",
    ]


def egoist(servers: Servers) -> dict[str, Callable[[], Pair]]:
    overlay, api, mqtt = servers.ports(), servers.ports(), servers.ports()
    Path("overlay.key").write_text(secrets.token_hex(32))
    for i in 0, 1:
        lines = [
            *node_settings(i, overlay, api),
            f"mqtt: {{listen: '127.0.0.1:{mqtt[i]}'}}",
            "topics: bench from n0" if i else "",
        ]
        servers.start([LAUNCHER, "node", "start"], f"n{i}.yaml", lines, api[i])

    def tokens(file: str) -> list[bytes]:
        return [Path(f"n{i}", file).read_bytes().strip() for i in (0, 1)]

    return {
        "Egoist, MQTT": lambda: clients.mqtt(mqtt, tokens("mqtt.token")),
        "Egoist, HTTP": lambda: clients.http(api, tokens("api.token")),
    }


def certify() -> None:
    request = "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=bench -addext subjectAltName=IP:127.0.0.1"
    subprocess.run(request.split(), check=True, capture_output=True)


def measure(connect: Callable[[], Pair]) -> list[float]:
    with closing(connect()) as pair:
        pair.await_route()
        return [take(pair) for take in MEASURES.values()]


def figure(value: float) -> str:
    return f"{value:.2f}" if value < 100 else f"{round(value, -2):,.0f}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=5, help="measured rounds, in which the systems take turns")
    parser.add_argument("--warm-up", type=int, default=3, help="earlier rounds, in which Java compiles")
    options = parser.parse_args()
    os.environ["PATH"] += ":/usr/sbin"
    for program in "mosquitto", "nats-server", "openssl":
        if not shutil.which(program):
            sys.exit(f"{program} is not installed")
    subprocess.run([LAUNCHER, "node", "--version"], check=True)
    os.umask(0o077)
    with tempfile.TemporaryDirectory() as folder, Servers() as servers:
        os.chdir(folder)
        certify()
        systems = mosquitto(servers) | nats(servers) | egoist(servers)
        rounds: dict[str, list[list[float]]] = {name: [] for name in systems}
        for number in range(options.warm_up + options.rounds):
            for name, connect in systems.items():
                rounds[name].append(measure(connect))
                print(f"round {number + 1}, {name}:", *map(figure, rounds[name][-1]), file=sys.stderr)
    medians = {name: [statistics.median(column) for column in zip(*rows[options.warm_up :])] for name, rows in rounds.items()}
    print("| system (ratio to mosquitto) |", " | ".join(MEASURES), "|\n|" + " --- |" * (1 + len(MEASURES)))
    for name, row in medians.items():
        print(f"| {name} |", " | ".join(f"{figure(own)} ({own / base:.2f})" for own, base in zip(row, medians["mosquitto"])), "|")


if __name__ == "__main__":
    main()
