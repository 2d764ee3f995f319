"""Three nodes in network namespaces, joined by emulated links."""

import base64
import contextlib
import json
import os
import signal
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

NET = "198.18.0"
EXIT, ENTRY, RELAY = 1, 2, 3
NAMES = {EXIT: "server", ENTRY: "client", RELAY: "relay"}
PORT, PINNED_PORT = 8000, 8001
RULES = {
    EXIT: f"expose: {PORT} to all",
    ENTRY: f"forward: {PORT} -> server:{PORT}, {PINNED_PORT} -> server:{PORT} via relay",
    RELAY: "relay: all",
}
TRANSFER = str(Path(__file__).with_name("transfer.py"))
SETUP_SECONDS = 180


@dataclass(frozen=True)
class Link:
    """One direction between two machines."""

    delay_ms: float
    loss_percent: float
    mbit: float
    queue_ms: float


Links = dict[tuple[int, int], Link]


class Rig:
    """The namespaces and their processes. close() removes them, also after a failed start()."""

    def __init__(self, folder: Path, egoist: str) -> None:
        self.folder = folder
        self.egoist = egoist
        self.spaces = {machine: f"grid-{os.getpid()}-{folder.name}-{machine}" for machine in sorted(NAMES)}
        self.nodes: dict[int, subprocess.Popen[bytes]] = {}
        self.helpers: list[subprocess.Popen[str]] = []
        self.delays: list[float] = []

    def start(self, emulator: Path) -> None:
        self.folder.mkdir()
        (self.folder / "key").touch(0o600)
        (self.folder / "key").write_bytes(base64.b64encode(os.urandom(32)))
        for space in self.spaces.values():
            subprocess.run(["ip", "netns", "add", space], check=True)
        # A late emulator would add delay, which TCP mistakes for a queue.
        command = ["nice", "-n", "-15", str(emulator), *self.spaces.values()]
        self.helpers.append(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        self.set_links({(EXIT, ENTRY): Link(0, 0, 0, 0)})  # the answer shows that the devices exist
        for machine in NAMES:
            self.run(machine, "ip", "address", "add", f"{NET}.{machine}/24", "dev", "wire")
            self.run(machine, "ip", "link", "set", "wire", "up", "txqueuelen", "10000")
            self.run(machine, "ip", "link", "set", "lo", "up")
            # Otherwise TCP would start each cell with what it learned in the previous one.
            self.run(machine, "sysctl", "-q", "net.ipv4.tcp_no_metrics_save=1")
        self.helpers.append(subprocess.Popen(self.on(EXIT, sys.executable, TRANSFER, "serve", str(PORT)), text=True))

    def on(self, machine: int, *command: str) -> list[str]:
        return ["ip", "netns", "exec", self.spaces[machine], *command]

    def run(self, machine: int, *command: str) -> str:
        return subprocess.run(self.on(machine, *command), check=True, capture_output=True, text=True).stdout

    def set_links(self, links: Links) -> None:
        emulator = self.helpers[0]
        assert emulator.stdin and emulator.stdout
        for (source, target), link in links.items():
            print(source, target, link.delay_ms, link.loss_percent, link.mbit, link.queue_ms, file=emulator.stdin, flush=True)
            if not emulator.stdout.readline():
                raise RuntimeError("the emulator has stopped")

    def prepare(self, congestion_control: str, links: Links) -> None:
        """Starts a new entry, which knows nothing about the routes. The other nodes restart only for other delays."""
        delays = [link.delay_ms for link in links.values()]
        for machine in [ENTRY] if delays == self.delays else NAMES:
            self.stop_node(machine)
        self.delays = delays
        self.set_links(links)
        for machine in NAMES:
            self.run(machine, "ip", "route", "replace", f"{NET}.0/24", "dev", "wire", "congctl", congestion_control)
        for machine in (EXIT, RELAY, ENTRY):
            if machine not in self.nodes:
                self.start_node(machine)
        for port in (PORT, PINNED_PORT):
            self.await_success(ENTRY, f"s = socket.create_connection(('127.0.0.1', {port}), 10); s.send(bytes(1)); assert s.recv(1)")

    def start_node(self, machine: int) -> None:
        name = NAMES[machine]
        lines = [
            f"name: {name}",
            f"listen: {NET}.{machine}:7001",
            f"data-dir: {name}.data",
            "api: {listen: '127.0.0.1:7100'}",
            "security: {overlay-key-file: key}",
            RULES[machine],
            "" if machine == EXIT else f"overlay: {{bootstrap: '{NET}.{EXIT}:7001'}}",
        ]
        (self.folder / f"{name}.yaml").write_text("\n".join(lines))
        with (self.folder / f"{name}.log").open("ab") as log:
            # A start takes much CPU time, which the transfers of other cells need more.
            command = self.on(machine, "nice", self.egoist, "node", "start", "-c", f"{name}.yaml")
            self.nodes[machine] = subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log)
        self.await_success(machine, "socket.create_connection(('127.0.0.1', 7100))")
        for thread in os.listdir(f"/proc/{self.nodes[machine].pid}/task"):
            with contextlib.suppress(ProcessLookupError):
                os.setpriority(os.PRIO_PROCESS, int(thread), os.getpriority(os.PRIO_PROCESS, 0))

    def stop_node(self, machine: int) -> None:
        node = self.nodes.pop(machine, None)
        if node:
            node.kill()
            node.wait()

    def await_success(self, machine: int, statement: str) -> None:
        node, deadline = self.nodes[machine], time.monotonic() + SETUP_SECONDS
        command = self.on(machine, sys.executable, "-S", "-c", f"import socket; {statement}")
        while subprocess.run(command, capture_output=True, check=False).returncode:
            if time.monotonic() > deadline or node.poll() is not None:
                log = (self.folder / f"{NAMES[machine]}.log").read_text()
                raise RuntimeError(f"the node {NAMES[machine]} does not work; its log ends with:\n{log[-2000:]}")
            time.sleep(1)

    def transfer(self, direction: str, route: str, seconds: int) -> list[int]:
        """Returns the bytes of each second. The route is 'plain' (TCP without nodes), 'relay' (pinned) or 'chosen'."""
        host = f"{NET}.{EXIT}" if route == "plain" else "127.0.0.1"
        port = PINNED_PORT if route == "relay" else PORT
        counts: list[int] = json.loads(self.run(ENTRY, sys.executable, TRANSFER, direction, host, str(port), str(seconds)))
        return counts

    def received_bytes(self, machine: int) -> int:
        return int(self.run(machine, "cat", "/sys/class/net/wire/statistics/rx_bytes"))

    def close(self) -> None:
        for machine in NAMES:
            self.stop_node(machine)
        for helper in self.helpers:
            helper.kill()
            helper.wait()
        for space in self.spaces.values():
            others = subprocess.run(["ip", "netns", "pids", space], capture_output=True, text=True, check=False)
            for pid in others.stdout.split():  # the clients of transfers that were interrupted
                with contextlib.suppress(ProcessLookupError):
                    os.kill(int(pid), signal.SIGKILL)
            subprocess.run(["ip", "netns", "delete", space], capture_output=True, check=False)
