#!/usr/bin/env python3
"""Compares the simulator's model of sending with the kernel's TCP, on the same overlay and emulated links.

Needs root, Linux with CUBIC, iproute2 and a C compiler. Prints the time until 90 % of the peers have a message, in each case, and
writes tcp.csv. Exits with 1 if the simulator is off by more than 15 % in a case that it models.
"""

import argparse
import csv
import fnmatch
import json
import os
import resource
import selectors
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

from network import (
    HERE,
    PROJECT,
    Delays,
    Network,
    address,
    links,
    ninetieth,
    node_jar,
    run_promptly,
    simulate,
)

# KernelTcpTest simulates the same scenario.
SCENARIO = PROJECT / "sim/src/test/resources/kernel-tcp/scenario.yaml"
POLICY, PEERS, SOURCES, UP_MBIT = "best-response", 20, (0, 8, 16), 10
CHUNK_BYTES = 16_384
TOLERANCE = 0.15
# The time in which the window of an idle connection falls to ten segments, by the size of the last message.
IDLE_SECONDS = {62: 2.0, 1000: 5.0}


@dataclass(frozen=True)
class Case:
    rule: str
    kbytes: int
    sending: str
    # open: no window limits a connection. warm: it has carried the same message before. idle: that was seconds ago.
    state: str
    down_mbit: int = 0

    def name(self) -> str:
        return f"{self.rule}-{self.kbytes}-{self.sending}-{self.state}" + ("-downlink" if self.down_mbit else "")

    def modelled(self) -> bool:
        """Returns whether the model claims the case. A serial flood needs windows that hold a whole copy, which one earlier message does not open."""
        return (self.rule, self.sending, self.state) != ("flood", "serial", "warm")

    def application(self) -> str:
        """Returns the entry of a scenario that simulates the case."""
        rule = "{rule: tree, wait: 10s}" if self.rule == "tree" else self.rule  # the peers of this script never request a message
        return (
            f"{{application: propagation, as: {self.name()}, sources: 3, validation: 0s, forwarding: {rule}, message-kbytes: {self.kbytes},"
            f" uplink-mbps: {UP_MBIT}, downlink-mbps: {self.down_mbit}, sending: {self.sending}, slow-start: {str(self.state == 'idle').lower()}}}"
        )


CASES = [
    Case(rule, kbytes, sending, state, down)
    for kbytes in (62, 1000)
    for rule in ("flood", "tree")
    for sending, down in (("serial", 0), ("shared", 0), ("shared", 5))
    for state in ("open", "warm", "idle")
    if not (down and (state == "open" or (rule, kbytes) == ("flood", 1000)))  # to save minutes
]


class Peers:
    """All peers, with a TCP connection for each link. They forward bytes, and do nothing else."""

    def __init__(self, delays: Delays) -> None:
        self.delays = delays
        self.sockets: dict[tuple[int, int], socket.socket] = {}
        self.selector = selectors.DefaultSelector()
        listeners = []
        for low, high in (link for link in delays if link[0] < link[1]):
            listener, dialler = self.open(high), self.open(low)
            listener.listen()
            dialler.setblocking(False)
            dialler.connect_ex(listener.getsockname())
            self.sockets[low, high] = dialler
            listeners.append((high, low, listener))
        for high, low, listener in listeners:
            with listener:
                listener.settimeout(10)
                self.sockets[high, low] = listener.accept()[0]
            # The handshake cannot announce a receive window above 64 kB; the first segment does.
            self.sockets[high, low].send(bytes(1))
        for high, low, _ in listeners:
            self.sockets[low, high].settimeout(10)
            self.sockets[low, high].recv(1)
        for link, each in self.sockets.items():
            each.setblocking(False)
            self.selector.register(each, selectors.EVENT_READ, link)

    @staticmethod
    def open(host: int) -> socket.socket:
        opened = socket.socket()
        opened.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        # A whole message fits into the send buffer, so that a write never blocks. 32 is SO_SNDBUFFORCE.
        opened.setsockopt(socket.SOL_SOCKET, 32, 4 << 20)
        opened.bind((address(host), 0))
        return opened

    def spread(self, source: int, size: int, children: list[list[int]] | None) -> float:
        """Sends a message in chunks along a tree, or floods it. Returns the time in ms until 90 % have it, once all copies have arrived."""
        began = time.monotonic()
        arrivals = {source: 0.0}
        forwarded = [0] * PEERS
        received = dict.fromkeys(self.sockets, 0)
        pending = 0

        def forward(peer: int, sender: int, available: int) -> int:
            nearest = sorted((delay, to) for (at, to), delay in self.delays.items() if at == peer and to not in (sender, source)) if children is None else []
            targets = [to for _, to in nearest] if children is None else children[peer]
            sent = 0
            while forwarded[peer] < size:
                piece = min(size - forwarded[peer], size if children is None else CHUNK_BYTES)
                if forwarded[peer] + piece > available:
                    break
                forwarded[peer] += piece
                for target in targets:
                    self.sockets[peer, target].sendall(bytes(piece))
                    sent += piece
            return sent

        pending += forward(source, source, size)
        while pending:
            ready = self.selector.select(30)
            if not ready:
                raise RuntimeError("nothing has arrived for 30 s")
            for key, _ in ready:
                peer, sender = key.data
                count = len(self.sockets[key.data].recv(1 << 20))
                pending -= count
                received[key.data] += count
                if received[key.data] == size:
                    arrivals.setdefault(peer, 1000 * (time.monotonic() - began))
                if children is not None or received[key.data] == size:
                    pending += forward(peer, sender, received[key.data])
            time.sleep(0.0005)
        return ninetieth(list(arrivals.values()), PEERS)

    def close(self) -> None:
        self.selector.close()
        for each in self.sockets.values():
            each.close()


def trees(jar: Path, delays: Delays, kbytes: int) -> list[list[list[int]]]:
    """Returns each peer's children for each source."""
    command = ["java", "-cp", str(jar), str(HERE / "Pushes.java"), str(PEERS), str(UP_MBIT), str(1000 * kbytes)]
    text = "".join(f"{sender} {receiver} {round(1000 * delay)}\n" for (sender, receiver), delay in delays.items())
    return [json.loads(line) for line in subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()]


def measure(network: Network, delays: Delays, case: Case, tree: list[list[list[int]]]) -> tuple[float, float]:
    """Returns the mean time of the sources on new connections, and the emulator's lateness, in ms."""
    network.set_rates(UP_MBIT, case.down_mbit, case.sending == "shared")
    network.set_windows(kept=case.state != "idle", opened=case.state == "open")
    peers = Peers(delays)
    times, late = [], []
    for source in SOURCES:
        children = tree[source] if case.rule == "tree" else None
        if case.state == "warm" and (case.rule == "tree" or case.kbytes < 1000 or source == SOURCES[0]):
            peers.spread(source, 1000 * case.kbytes, children)
        time.sleep(0.4 if case.state != "idle" or source == SOURCES[0] else IDLE_SECONDS[case.kbytes])
        network.counts()
        times.append(peers.spread(source, 1000 * case.kbytes, children))
        late.append(network.counts().late_ms)
    peers.close()
    return statistics.mean(times), max(late)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cases", nargs="*", default=["*"], help="patterns of the cases to run, like 'tree-62-*'")
    parser.add_argument("--egoist", default=str(PROJECT / "egoist"), help="the launcher")
    parser.add_argument("--out", type=Path, default=PROJECT / "node/target/spread", help="the folder for tcp.csv")
    options = parser.parse_args()
    cases = [case for case in CASES if any(fnmatch.fnmatch(case.name(), pattern) for pattern in options.cases)]
    if not cases:
        parser.error("no case matches; the cases are " + ", ".join(case.name() for case in CASES))
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    options.out.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        # The times of a group are measures for every application but the first.
        applications = "".join(f"  - {each}\n" for each in ["propagation", *(case.application() for case in cases)])
        (folder / "scenario.yaml").write_text(f"{SCENARIO.read_text()}applications:\n{applications}")
        simulate(options.egoist, folder / "scenario.yaml", folder / "results")
        rows = csv.DictReader((folder / "results/measures.csv").read_text().splitlines())
        simulated = {row["measure"]: float(row["value"] or "nan") for row in rows if row["at"] == "group-sources"}
        delays = links(folder / "results", POLICY)
        jar = node_jar(options.egoist)
        tree = {kbytes: trees(jar, delays, kbytes) for kbytes in {case.kbytes for case in cases}}
        network = Network(folder, PEERS, delays)
    missed = 0
    run_promptly(os.getpid())
    try:
        with (options.out / "tcp.csv").open("w") as table:
            print("case,tcp_ms,modelled,application", file=table)
            print(f"{'case':32} {'TCP ms':>8} {'model ms':>8} {'error':>7} {'emulator late ms':>16}")
            for case in cases:
                real, late = measure(network, delays, case, tree[case.kbytes])
                model = simulated[f"{case.name()}/propagation-p90-ms"]
                missed += case.modelled() and not abs(model / real - 1) <= TOLERANCE
                print(f"{case.name():32} {real:8.0f} {model:8.0f} {model / real - 1:+7.1%} {late:16.2f}{'' if case.modelled() else '  not modelled'}", flush=True)
                print(f'{case.name()},{real:.0f},{str(case.modelled()).lower()},"{case.application()}"', file=table, flush=True)
    finally:
        network.close()
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
