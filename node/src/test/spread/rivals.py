#!/usr/bin/env python3
"""Spreads messages among real GossipSub nodes, and then among real Egoist nodes, on the same emulated delays and uplinks.

Needs root, Linux with CUBIC, iproute2, a C compiler, a JDK, and Node.js 20 with npm. Prints the time until 90 % of the nodes have a
message and the bytes that a node receives, and writes rivals.csv. Exits with 1 if Egoist misses a target.

Each system's nodes run in one process, which prints a line when they have started, and answers each command with one line:

  publish SOURCE BYTES   the times in ms at which the nodes got the message, in JSON
  describe               the mean number of partners, and what else the system counts
"""

import argparse
import base64
import csv
import json
import os
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass
from pathlib import Path

from network import (
    HERE,
    PROJECT,
    Network,
    address,
    links,
    ninetieth,
    node_jar,
    simulate,
)

PACKAGES = [
    "@chainsafe/libp2p-gossipsub@14.1.2",
    "@chainsafe/libp2p-noise@16.1.5",
    "@chainsafe/libp2p-yamux@7.0.4",
    "@libp2p/identify@3.0.39",
    "@libp2p/tcp@10.1.19",
    "libp2p@2.10.0",
]
# This date pins their dependencies too. Later ones do not work together.
PUBLISHED_BEFORE = "2025-09-23"
PARTNERS = 8
# The number of measured messages of each size in kB. Each has another source.
MESSAGES = {1: 10, 62: 10, 1000: 4}
SETTLE_SECONDS = 10
# The network counts as quiet when a node receives less than this for a step.
QUIET_BYTES_PER_SECOND, STEP_SECONDS = 6_000, 0.25
TARGET_RATIO, TARGET_COPIES = 0.7, 1.2


@dataclass(frozen=True)
class Result:
    """The means over the messages of one size. Bytes include all headers, acknowledgements and control traffic."""

    system: str
    kbytes: int
    p90_ms: float
    slowest_p90_ms: float
    received_kbytes: float
    process_cores: float
    machine_cores: float
    emulator_late_ms: float


def cpu_seconds(process: int) -> tuple[float, float]:
    """Returns the CPU time of a process and that of the whole machine."""
    own = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[11:13]
    ticks = [int(count) for count in Path("/proc/stat").read_text().split()[1:8]]
    return sum(map(int, own)) / os.sysconf("SC_CLK_TCK"), (sum(ticks) - ticks[3] - ticks[4]) / os.sysconf("SC_CLK_TCK")


class System:
    """The process of one system's nodes."""

    def __init__(self, name: str, process: subprocess.Popen[str], network: Network, nodes: int) -> None:
        self.name, self.process, self.network, self.nodes = name, process, network, nodes

    def answer(self) -> str:
        assert self.process.stdout
        line = self.process.stdout.readline()
        if not line:
            sys.exit(f"the nodes of {self.name} have stopped; see {self.name}.log")
        return str(line).strip()

    def ask(self, command: str) -> str:
        print(command, file=self.process.stdin, flush=True)
        return self.answer()

    def await_quiet(self) -> int:
        """Waits until the last copies have arrived, and returns their bytes."""
        total = 0
        for _ in range(200):
            time.sleep(STEP_SECONDS)
            step = self.network.counts().bytes
            total += step
            if step < QUIET_BYTES_PER_SECOND * STEP_SECONDS * self.nodes:
                break
        return total

    def spread(self, source: int, kbytes: int) -> Result:
        self.network.counts()
        began, before = time.monotonic(), cpu_seconds(self.process.pid)
        times = json.loads(self.ask(f"publish {source} {1000 * kbytes}"))
        seconds, after, counts = time.monotonic() - began, cpu_seconds(self.process.pid), self.network.counts()
        if len(times) < self.nodes:
            print(f"{self.name}: {kbytes} kB from node {source} reached only {len(times)} nodes; {self.ask('describe')}", flush=True)
        p90, received = ninetieth(times, self.nodes), (counts.bytes + self.await_quiet()) / (self.nodes - 1) / 1000
        return Result(self.name, kbytes, p90, p90, received, (after[0] - before[0]) / seconds, (after[1] - before[1]) / seconds, counts.late_ms)

    def measure(self, sizes: list[int]) -> list[Result]:
        self.answer()
        time.sleep(SETTLE_SECONDS)
        # These messages open connections and streams, and let the compilers work.
        for source in range(self.nodes):
            self.ask(f"publish {source} 1000")
        self.await_quiet()
        results = []
        for kbytes in sizes:
            sources = [turn * self.nodes // MESSAGES[kbytes] for turn in range(MESSAGES[kbytes])]
            for source in sources if kbytes > 1 else []:  # opens the congestion windows
                self.spread(source, kbytes)
            each = [self.spread(source, kbytes) for source in sources]
            means = {name: statistics.mean(asdict(one)[name] for one in each) for name in list(asdict(each[0]))[2:]}
            result = Result(self.name, kbytes, **(means | {"slowest_p90_ms": max(one.p90_ms for one in each)}))
            results.append(result)
            print(
                f"{self.name:9} {kbytes:4} kB: 90 % after {result.p90_ms:5.0f} ms (slowest source {result.slowest_p90_ms:.0f}),"
                f" {result.received_kbytes:6.1f} kB received; cores busy: {result.process_cores:.2f} by the nodes, {result.machine_cores:.2f} in all;"
                f" emulator {result.emulator_late_ms:.2f} ms late; {self.ask('describe')}",
                flush=True,
            )
        return results


def gossipsub_command(options: argparse.Namespace, _: Path) -> list[str]:
    folder = options.out / "npm"
    folder.mkdir(exist_ok=True)
    install = ["npm", "install", "--silent", "--no-audit", "--no-fund", "--ignore-scripts", "--save-exact", "--prefix", str(folder)]
    subprocess.run([*install, f"--before={PUBLISHED_BEFORE}", *PACKAGES], check=True)
    script = shutil.copy(HERE / "gossipsub.mjs", folder)
    return ["node", str(script), str(PARTNERS // 2), *map(address, range(options.nodes))]


def egoist_command(options: argparse.Namespace, folder: Path) -> list[str]:
    (folder / "key").touch(0o600)
    (folder / "key").write_bytes(base64.b64encode(os.urandom(32)))
    files = [folder / f"n{node}.yaml" for node in range(options.nodes)]
    for node, file in enumerate(files):
        lines = [
            f"name: n{node}",
            f"listen: {address(node)}:7001",
            f"data-dir: n{node}.data",
            "security: {overlay-key-file: key}",
            f"overlay: {{bootstrap: '{address(0)}:7001'}}" if node else "",
            f"k: {PARTNERS}",
            "policy: {policy: best-response, links: both-ways}",
            "topics: test from all",
            *options.setting,
        ]
        file.write_text("\n".join(lines))
    return ["java", "-XX:+UseSerialGC", "-Xms1g", "-Xmx3g", "-cp", str(node_jar(options.egoist)), str(HERE / "EgoistNodes.java"), *map(str, files)]


SYSTEMS: dict[str, Callable[[argparse.Namespace, Path], list[str]]] = {"gossipsub": gossipsub_command, "egoist": egoist_command}


def verdict(results: list[Result]) -> int:
    """Prints how Egoist compares, and returns the number of missed targets."""
    missed = 0
    rival = {result.kbytes: result.p90_ms for result in results if result.system == "gossipsub"}
    for result in results:
        if result.system == "egoist" and result.kbytes in rival:
            ratio, copies = result.p90_ms / rival[result.kbytes], result.received_kbytes / result.kbytes
            print(f"{result.kbytes:4} kB: Egoist needs {ratio:.2f} of GossipSub's time, and receives {copies:.2f} times the message's bytes")
            missed += result.kbytes > 1 and not (ratio <= TARGET_RATIO and copies <= TARGET_COPIES)
    return missed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nodes", type=int, default=30)
    parser.add_argument("--mbit", type=float, default=10, help="the rate of each uplink; at higher rates, check that no core is full")
    parser.add_argument("--sending", choices=["shared", "serial"], default="shared", help="a fair queue on each uplink, or first-in-first-out")
    parser.add_argument("--kbytes", type=int, nargs="+", choices=list(MESSAGES), default=list(MESSAGES))
    parser.add_argument("--only", choices=list(SYSTEMS))
    parser.add_argument("--setting", action="append", default=[], help="a further line for the configuration of each Egoist node")
    parser.add_argument("--egoist", default=str(PROJECT / "egoist"), help="the launcher")
    parser.add_argument("--out", type=Path, default=PROJECT / "node/target/spread", help="the folder for rivals.csv, logs and npm packages")
    options = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    options.out.mkdir(parents=True, exist_ok=True)
    results = []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        scenario = f"peers: {options.nodes}\nk: 2\nseeds: 1\npolicies: [full-mesh]\nnetwork: {{latency: geographic}}\ngame: {{epochs: 1}}\n"
        (folder / "delays.yaml").write_text(scenario)
        simulate(options.egoist, folder / "delays.yaml", folder / "delays")
        delays = links(folder / "delays", "full-mesh")
        print(f"{options.nodes} nodes, uplinks of {options.mbit:g} Mbit/s, mean one-way delay {statistics.mean(delays.values()):.0f} ms", flush=True)
        commands = {system: command(options, folder) for system, command in SYSTEMS.items() if options.only in (None, system)}
        network = Network(folder, options.nodes, delays)
        try:
            network.set_rates(options.mbit, 0, options.sending == "shared")
            for system, command in commands.items():
                with (options.out / f"{system}.log").open("w") as log:
                    process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True)
                try:
                    results += System(system, process, network, options.nodes).measure(options.kbytes)
                finally:
                    process.kill()
                    process.wait()
        finally:
            network.close()
    with (options.out / "rivals.csv").open("w", newline="") as table:
        writer = csv.DictWriter(table, list(asdict(results[0])))
        writer.writeheader()
        writer.writerows({key: round(value, 2) if isinstance(value, float) else value for key, value in asdict(result).items()} for result in results)
    return 1 if verdict(results) else 0


if __name__ == "__main__":
    sys.exit(main())
