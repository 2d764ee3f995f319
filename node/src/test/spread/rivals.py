#!/usr/bin/env python3
"""Spreads messages among real GossipSub nodes, and then among real Egoist nodes, on the same emulated delays and uplinks.

Needs root, Linux with CUBIC, iproute2, Python 3.11, a C compiler, a JDK, and Kubo's program ipfs. Prints the time until 90 % of the nodes have a
message and the bytes that a node receives, and writes rivals.csv. Exits with 1 if, at 62 kB or 1 MB, Egoist needs more than 0.7 of GossipSub's time
or receives more than 1.2 times the message's bytes. Expect that at 62 kB, where the nodes have only just learnt their uplinks.

  network      The delays are those of the simulator's geographic model, with another seed in each run. An uplink serves its destinations
               equally. Downlinks have no limit, and nothing is lost.
  GossipSub    Each node is a process with Kubo's default parameters, but a source sends to all its partners. Each dials four random others.
  Egoist       All nodes run in one JVM, with the defaults except for k and the policy. They learn their uplinks.
  warm-up      Each fast node first publishes a small message. Each source of a larger message has sent one of that size before, and idle
               connections keep their windows.
  messages     They are random bytes, and travel one at a time. A run's time is the mean over its sources, which are fast nodes.
  bytes        The emulator counts all IP packets until the network is quiet.
  CPU          The script prints the cores that were busy while a message spread, and how late the emulator delivered packets. If the machine
               is nearly full, the result measures the CPU; lower --mbit then. It needs at least two idle cores.

One process runs or controls each system's nodes. It prints a line when they have started, and answers each command with one line:

  publish SOURCE BYTES   the times in ms at which the nodes got the message, in JSON
  describe               the mean number of partners, and what else the system counts
  uplinks                only Egoist: the rate in Mbit/s that each node has learnt, or 0, in JSON
"""

import argparse
import base64
import contextlib
import csv
import json
import os
import resource
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass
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
    simulate,
)

PARTNERS = 8
SIZES = [1, 62, 1000]
SLOW_EVERY = 5
# GossipSub completes its mesh in a heartbeat of a second; Egoist first measures delays.
SETTLE_SECONDS = {"gossipsub": 3, "egoist": 10}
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
    machine_cores: float
    emulator_late_ms: float


def cpu_seconds() -> float:
    """Returns the CPU time of the whole machine."""
    ticks = [int(count) for count in Path("/proc/stat").read_text().split()[1:8]]
    return (sum(ticks) - ticks[3] - ticks[4]) / os.sysconf("SC_CLK_TCK")


def is_slow(node: int) -> bool:
    return node % SLOW_EVERY == SLOW_EVERY - 1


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
        began, before = time.monotonic(), cpu_seconds()
        times = json.loads(self.ask(f"publish {source} {1000 * kbytes}"))
        seconds, after, counts = time.monotonic() - began, cpu_seconds(), self.network.counts()
        if len(times) < self.nodes:
            print(f"{self.name}: {kbytes} kB from node {source} reached only {len(times)} nodes; {self.ask('describe')}", flush=True)
        p90, received = ninetieth(times, self.nodes), (counts.bytes + self.await_quiet()) / (self.nodes - 1) / 1000
        return Result(self.name, kbytes, p90, p90, received, (after - before) / seconds, counts.late_ms)

    def measure(self, options: argparse.Namespace) -> list[Result]:
        fast = [node for node in range(self.nodes) if not is_slow(node)]
        # These messages open connections and streams, and let the compilers work.
        for source in fast:
            self.ask(f"publish {source} 1000")
        self.await_quiet()
        results = []
        for kbytes in options.kbytes:
            count = options.large_sources if kbytes == max(SIZES) else options.sources
            sources = [fast[turn * len(fast) // count] for turn in range(count)]
            for source in sources if kbytes > 1 else []:  # opens the congestion windows, and lets nodes learn their uplinks
                self.spread(source, kbytes)
            each = [self.spread(source, kbytes) for source in sources]
            means = {name: statistics.mean(asdict(one)[name] for one in each) for name in list(asdict(each[0]))[2:]}
            result = Result(self.name, kbytes, **(means | {"slowest_p90_ms": max(one.p90_ms for one in each)}))
            results.append(result)
            print(
                f"{self.name:9} {kbytes:4} kB: 90 % after {result.p90_ms:5.0f} ms (slowest source {result.slowest_p90_ms:.0f}),"
                f" {result.received_kbytes:6.1f} kB received; {result.machine_cores:.2f} cores busy;"
                f" emulator {result.emulator_late_ms:.2f} ms late; {self.ask('describe')}",
                flush=True,
            )
        return results


@contextlib.contextmanager
def running(name: str, command: list[str], network: Network, options: argparse.Namespace) -> Iterator[System]:
    """Starts a system's nodes and lets their links settle. Afterwards it ends all their processes."""
    options.out.mkdir(parents=True, exist_ok=True)
    with (options.out / f"{name}.log").open("w") as log:
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True, process_group=0)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        system = System(name, process, network, options.nodes)
        system.answer()
        time.sleep(SETTLE_SECONDS[name])
        yield system
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def gossipsub_command(options: argparse.Namespace, folder: Path, seed: int) -> list[str]:
    program = shutil.which(options.ipfs) or sys.exit(f"cannot find {options.ipfs}; install Kubo, and name its program with --ipfs")
    # Each daemon runs as another user, who must reach the program.
    copy = Path(shutil.copy(program, folder))
    for path in folder.parent, folder, copy:
        path.chmod(0o755)
    return [sys.executable, *map(str, [HERE / "kubo.py", copy, folder, options.nodes, PARTNERS // 2, seed])]


def egoist_command(options: argparse.Namespace, folder: Path, _seed: int, k: int = PARTNERS, policy: str = "best-response-both-ways") -> list[str]:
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
            f"k: {k}",
            f"policy: {policy}",
            "topics: test from all",
            *options.setting,
        ]
        file.write_text("\n".join(lines))
    return ["java", "-XX:+UseSerialGC", "-Xms1g", "-Xmx3g", "-cp", str(node_jar(options.egoist)), str(HERE / "EgoistNodes.java"), *map(str, files)]


SYSTEMS: dict[str, Callable[[argparse.Namespace, Path, int], list[str]]] = {"gossipsub": gossipsub_command, "egoist": egoist_command}


def delays_of(options: argparse.Namespace, folder: Path, seed: int) -> Delays:
    keys = f"peers: {options.nodes}\nk: 2\nseeds: 1\nseed: {seed}\npolicies: [full-mesh]\nnetwork: {{latency: geographic}}\ngame: {{epochs: 1}}\n"
    (folder / "delays.yaml").write_text(keys)
    simulate(options.egoist, folder / "delays.yaml", folder / "delays")
    return links(folder / "delays", "full-mesh")


def run(options: argparse.Namespace, root: Path) -> list[list[Result]]:
    """Returns the results of each run. Runs differ in their delays and in GossipSub's partners."""
    plans = []
    for seed in range(1, options.runs + 1):  # before the namespace, in which the launcher could not build
        folder = root / f"run{seed}"
        folder.mkdir()
        commands = {system: command(options, folder, seed) for system, command in SYSTEMS.items() if options.only in (None, system)}
        plans.append((delays_of(options, folder, seed), commands))
    runs: list[list[Result]] = []
    with contextlib.closing(Network(root, options.nodes, {})) as network:
        network.set_rates(options.mbit, 0, options.sending == "shared")
        for node in filter(is_slow, range(options.nodes)):
            network.set_host(node, options.mbit / options.slower, 0)
        for delays, commands in plans:
            runs.append([])
            print(f"run {len(runs)}: {options.nodes} nodes, mean one-way delay {statistics.mean(delays.values()):.0f} ms", flush=True)
            network.set_delays(delays)
            for name, command in commands.items():
                with running(name, command, network, options) as system:
                    runs[-1] += system.measure(options)
    return runs


def verdict(results: list[Result]) -> int:
    """Prints a table of the means over the runs, and returns the number of missed targets."""
    missed = 0
    print("\n| message | time until 90 % have it, GossipSub | Egoist | ratio in each run | received by a node, GossipSub | Egoist |")
    print("| --- " * 6 + "|")
    for kbytes in sorted({result.kbytes for result in results}):
        both = [[result for result in results if (result.system, result.kbytes) == (system, kbytes)] for system in SYSTEMS]
        rival_ms, own_ms = (statistics.mean(result.p90_ms for result in runs) for runs in both)
        rival_kb, own_kb = (statistics.mean(result.received_kbytes for result in runs) for runs in both)
        ratios = ", ".join(f"{own.p90_ms / rival.p90_ms:.2f}" for rival, own in zip(*both, strict=True))
        print(f"| {kbytes:,} kB | {rival_ms:,.0f} ms | {own_ms:,.0f} ms | {ratios} | {rival_kb:,.0f} kB | {own_kb:,.0f} kB |")
        missed += kbytes > 1 and not (own_ms / rival_ms <= TARGET_RATIO and own_kb / kbytes <= TARGET_COPIES)
    return missed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--nodes", type=int, default=15)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--mbit", type=float, default=25, help="the rate of a fast uplink; at higher rates, check that no core is full")
    parser.add_argument("--slower", type=float, default=10, help="how many times slower every fifth uplink is; 1 for equal uplinks")
    parser.add_argument("--sending", choices=["shared", "serial"], default="shared", help="a fair queue on each uplink, or first-in-first-out")
    parser.add_argument("--kbytes", type=int, nargs="+", choices=SIZES, default=SIZES)
    parser.add_argument("--sources", type=int, default=6, help="the number of measured messages of a size, each from another fast node")
    parser.add_argument("--large-sources", type=int, default=1, help="the same for 1 MB")
    parser.add_argument("--ipfs", default="ipfs", help="Kubo's program")
    parser.add_argument("--only", choices=list(SYSTEMS))
    parser.add_argument("--setting", action="append", default=[], help="a further line for the configuration of each Egoist node")
    parser.add_argument("--egoist", default=str(PROJECT / "egoist"), help="the launcher")
    parser.add_argument("--out", type=Path, default=PROJECT / "node/target/spread", help="the folder for rivals.csv and logs")
    options = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with tempfile.TemporaryDirectory() as name:
        runs = run(options, Path(name))
    rows = [{"run": number, **asdict(result)} for number, results in enumerate(runs, 1) for result in results]
    with (options.out / "rivals.csv").open("w", newline="") as table:
        writer = csv.DictWriter(table, list(rows[0]))
        writer.writeheader()
        writer.writerows({key: round(value, 2) if isinstance(value, float) else value for key, value in row.items()} for row in rows)
    return 1 if not options.only and verdict([result for results in runs for result in results]) else 0


if __name__ == "__main__":
    sys.exit(main())
