#!/usr/bin/env python3
"""Follows the README and the guides to real nodes from their own text: guides.py [--machines] [GUIDE...].
Run it after './mvnw verify'. 'guides.py --first' runs only the README's first command, which needs no build before it.

The README runs in the clone, and the guides use the built archive.
Each machine is a folder with ports of its own on 127.0.0.1. The blocks 'sh' and 'console' are run, the latter on the machine that the
prompt names. As for scenarios/readme.sh, a comment before a block marks it:

  <!-- file: NAME -->      the block is saved under that name
  <!-- edit: NAME -->      its lines are appended to each copy, and replace those of the same keys only if the text says so
  <!-- $ COMMAND -->       the command must print exactly what the block shows, in a terminal of 80 columns
  <!-- keeps running -->   the command must print the lines that are shown, and does not end
  <!-- needs machines -->  it needs root or a real machine, and runs only with --machines
"""

import contextlib
import csv
import functools
import json
import os
import re
import shlex
import shutil
import signal
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BLOCK = re.compile(r"(?ms)^(?:<!-- ([^\n]*) -->\n)?```(\w*)\n(.*?)^```$")
COMMAND = re.compile(r"(?m)^(\w+)\$ (.*)\n((?:(?!\w+\$ ).*\n)*)")
TIMEOUT_SECONDS = 600
STARTS = 4

# The only changes to commands, apart from ports. They shorten what would take many minutes, or avoid a download.
SHORTENED = {
    "--for 30m": "--for 5s",
    "mode=game,protocol,live": "mode=game,protocol,live --set policies=spread.py --set seeds=1 --set duration=2m --set warmup=1m",
    "--set seeds=30": "--set seeds=3",
    "--set peers=1000 --set seeds=1": "--set peers=40 --set seeds=1 --set speed-up=10 --set warmup=8m --set duration=10m --out live",
    "DefinitionBenchmark": "DefinitionBenchmark -p peers=50 -wi 0 -i 1 -r 100ms",
    "java -jar": "java -Djmh.ignoreLock=true -jar",
    "--set peers=2000": "--set peers=100",
    "sim run planetlab": "sim run planetlab --set network.latency=geographic",
}

# Runs its arguments in a new terminal. That has no size, so the launcher assumes 80 columns.
IN_TERMINAL = shlex.join([sys.executable, "-c", "import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))"])

# Stands in for ssh: succeeds if the service behind the port greets it.
SSH = """#!/usr/bin/env python3
import socket, sys
sys.exit(socket.create_connection(("127.0.0.1", int(sys.argv[2])), 60).recv(3) != b"SSH")
"""


class Greeter(socketserver.BaseRequestHandler):
    """Stands in for the SSH server."""

    def handle(self) -> None:
        self.request.sendall(b"SSH")


def archive() -> Path:
    return max((ROOT / "target").glob("egoist-*.tar.gz"), key=lambda file: file.stat().st_mtime)


@functools.cache
def installation() -> Path:
    """Unpacks the archive once."""
    folder = ROOT / "target/guides"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    subprocess.run(["tar", "xzf", archive(), "-C", folder, "--strip-components=1"], check=True)
    return folder


def eventually(what: str, condition: Callable[[], bool]) -> None:
    end = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > end:
            raise SystemExit(f"timed out while waiting for {what}")
        time.sleep(0.3)


def require(condition: bool, failure: str) -> None:
    if not condition:
        raise SystemExit(failure)


class Reader:
    """A reader of one guide, with its machines."""

    def __init__(self, home: Path, machines: list[str], sshd: int, egoist: Path) -> None:
        self.home = home
        self.machines = machines
        self.folders = {machine: home / machine for machine in machines}
        self.path = os.pathsep.join([str(egoist), os.environ["PATH"]])
        self.sshd = sshd
        self.ports: dict[tuple[str, str], int] = {}
        self.token = ""
        self.running: list[subprocess.Popen[bytes]] = []
        (home / "bin").mkdir()
        (home / "bin/ssh").write_text(SSH)
        (home / "bin/ssh").chmod(0o755)
        for machine in machines:
            (home / machine).mkdir()

    def port(self, machine: str, printed: str) -> int:
        """Returns the port that stands for one of the guide. It lies below those that the system gives to connections."""
        number = max(self.ports.values(), default=20_000 + os.getpid() % 100 * 100)
        while (machine, printed) not in self.ports:
            number += 1
            with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", number)):
                self.ports[machine, printed] = number
        return self.ports[machine, printed]

    def localized(self, machine: str, text: str) -> str:
        text = text.replace("'22 to", f"'22={self.sshd} to")
        return re.sub(r"\b(2222|1883|61224)\b", lambda port: str(self.port(machine, port[0])), text)

    def start(self, machine: str, command: str, output: str) -> subprocess.Popen[bytes]:
        for long, short in SHORTENED.items():
            command = command.replace(long, short)
        # The guide relies on the default port of mosquitto_pub.
        command = self.localized(machine, command.replace("mosquitto_pub ", "mosquitto_pub -p 1883 "))
        print(f"{machine}$ {command}", flush=True)
        environment = os.environ | {
            "PATH": os.pathsep.join([str(self.home / "bin"), self.path]),
            "XDG_CONFIG_HOME": str(self.home / machine / ".config"),
            "EGOIST_LISTEN": f"127.0.0.1:{self.port(machine, '61223')}",
            "EGOIST_API_LISTEN": f"127.0.0.1:{self.port(machine, '61224')}",
            "PYTHONUNBUFFERED": "1",
        }
        (self.home / "input").write_text(self.token)
        with (self.home / "input").open() as token, (self.home / output).open("w") as out, (self.home / "errors").open("w") as errors:
            return subprocess.Popen(
                ["sh", "-c", "exec " + command], cwd=self.folders[machine], env=environment, stdin=token, stdout=out, stderr=errors
            )

    def attempt(self, machine: str, command: str) -> int:
        process = self.start(machine, command, "output")
        self.running.append(process)
        return process.wait(TIMEOUT_SECONDS)

    def read(self, file: str) -> str:
        return (self.home / file).read_text()

    def run(self, machine: str, command: str) -> str:
        code = self.attempt(machine, command)
        # Delays on one busy machine are mostly noise, so 'compare' may find a difference.
        require(code == 0 or (code == 3 and " compare " in command), f"exit code {code}\n{self.read('output')}{self.read('errors')}")
        if " node invite " in command:
            self.token = self.read("output")
        return self.read("output")

    def prints(self, line: str) -> None:
        eventually(f"the line '{line}'", lambda: line in self.read("printed").splitlines())

    def edit(self, name: str, lines: str, replaces: bool) -> None:
        keys = tuple(line.split(":")[0] + ":" for line in lines.splitlines()) if replaces else ()
        files = list(self.home.glob(f"*/{name}"))
        require(bool(files), f"no machine has {name}")
        for file in files:
            file.write_text("".join(line for line in file.read_text().splitlines(True) if not line.startswith(keys)) + lines)

    def console(self, text: str, keeps_running: bool) -> None:
        for prompt, command, shown in COMMAND.findall(text):
            for machine in {"both": self.machines[:2], "each": self.machines}.get(prompt, [prompt]):
                if keeps_running:
                    self.running.append(self.start(machine, command, "printed"))
                    for line in shown.splitlines():
                        self.prints(line)
                else:
                    self.run(machine, command)

    def follow(self, text: str) -> None:
        for block in BLOCK.finditer(text):
            mark, language, content = block[1] or "", block[2], block[3]
            if mark.startswith("file: "):
                (self.folders["server"] / mark[6:]).write_text(self.localized("server", content))
            elif mark.startswith("edit: "):
                self.edit(mark[6:], content, "replace" in text[: block.start()].rstrip().rpartition("\n\n")[2].lower())
            elif mark.startswith("$ "):
                printed = self.run("server", f"{IN_TERMINAL} {mark[2:]}")
                require(content == f"{mark}\n{printed}", f"the page shows another output; run scenarios/readme.sh\n{printed}")
            elif language == "sh" and mark != "needs machines":
                for command in content.splitlines():
                    self.run("server", command)
            elif mark != "needs machines":
                require(language == "console", f"this block has no mark:\n{block[0]}")
                self.console(content, mark == "keeps running")

    def stop(self) -> None:
        for process in self.running:
            process.kill()
        for lock in self.home.glob("*/egoist-data/lock"):
            with contextlib.suppress(ProcessLookupError, ValueError):
                os.kill(int(lock.read_text()), signal.SIGKILL)


def first_command(reader: Reader, text: str) -> None:
    """Runs the README's first command in the clone. The second one is the step 'quick' of .ci/run, which follows."""
    commands, shown = (block[2] for block in BLOCK.findall(text)[:2])
    simulate, test = (line.split("#")[0].strip() for line in commands.splitlines())
    require(test == "./mvnw test", f"the second command is not that of the step 'quick': {test}")
    reader.folders["server"] = ROOT
    printed = reader.run("server", f"{IN_TERMINAL} {simulate}")
    require(shown in printed, f"the page shows another output; run scenarios/readme.sh\n{printed}")
    require("note:" not in printed, f"the first result has a note:\n{printed}")
    require(" % done, about " in printed or "already finished" in printed, f"the run shows no progress:\n{printed}")
    require((ROOT / re.findall(r"`(results/\S+)`", text)[0]).is_file(), "the report is not where the page says")


def readme(reader: Reader, text: str) -> None:
    """Follows the README after its first two commands."""
    _, scenario, policy, live, core, *_ = re.split(r"(?m)^## ", text)
    setup = next(block for block in BLOCK.finditer(scenario) if block[2] == "sh")
    enter(reader, setup[3])
    for section in scenario[setup.end() :], policy:
        reader.follow(section)
        require("note:" not in reader.read("output"), f"the result has a note:\n{reader.read('output')}")
    require(re.search(r"(?m)^mine\.py ", reader.read("output")) is not None, "the comparison lacks the reader's policy")

    on_sockets = re.findall(r"`(egoist sim run two-thousand .*?)`", (ROOT / "sim/docs/modes.md").read_text())[0]
    require("live / protocol" in reader.run("server", on_sockets), "the study does not compare sockets with their simulation")

    one_machine, real_machines = live.split("### 2. ")
    improve(reader, one_machine)
    local_nodes(reader, "egoist node dev --nodes 8 " + re.findall(r"`(--policy .*?)`", one_machine)[0])
    reader.follow(real_machines)
    runs(reader, re.findall(r"The machines run `(\S+)`", real_machines)[0])
    require("Keep what runs" in reader.run("server", "egoist sim what-if"), "two linked machines are advised to change")
    reader.run("server", "egoist node deploy --policy bounded-best-response --k 6")
    runs(reader, "bounded-best-response")

    reader.folders["server"] = ROOT
    build, benchmark, original, paper = BLOCK.findall(core)[0][2].splitlines()
    require(build == "./mvnw -DskipTests package", f"the benchmark needs another build than CI has made: {build}")
    require("us/op" in reader.run("server", benchmark), "the benchmark measures nothing")
    fewer = original + " --set peers=300"  # the whole study takes minutes
    require("best-response-one-swap" in reader.run("server", fewer), "the original client's algorithm does not run")
    wins = re.search(r"(?m)^best-response( +\S+\*){7}", reader.run("server", paper))
    require(wins is not None, "the paper's result does not repeat")


def enter(reader: Reader, commands: str) -> None:
    """Runs commands in a shell in the clone, and gives the server the folder and the path with which that shell ends."""
    script = commands + 'echo "$PWD"; echo "$PATH"'
    printed = subprocess.check_output(["sh", "-ec", script], cwd=ROOT, env=os.environ | {"HOME": str(reader.home)}, text=True)
    folder, reader.path = printed.splitlines()
    reader.folders["server"] = Path(folder)


def runs(reader: Reader, policy: str) -> None:
    for machine in reader.machines:
        status = reader.run(machine, "egoist node status --wait 60")
        require(policy in status, f"{machine} does not run {policy}:\n{status}")


def start_trial(reader: Reader, command: str) -> subprocess.Popen[bytes]:
    nodes = reader.start("server", command + " --api-port 61224", "printed")
    reader.running.append(nodes)
    eventually("the address of the map", lambda: "live map" in reader.read("printed"))
    return nodes


def stop_trial(nodes: subprocess.Popen[bytes]) -> None:
    nodes.terminate()  # lets it delete its temporary folder
    nodes.wait(TIMEOUT_SECONDS)


def improve(reader: Reader, text: str) -> None:
    """Follows the loop on one machine. Its figures depend on the machine's load, so only the verdicts are checked.
    Random links can happen to be good, or a busy machine can hide the gain, so the nodes get several starts."""
    start, ask, shown = (block[2].strip() for block in BLOCK.findall(text))
    for _ in range(STARTS):
        nodes = start_trial(reader, start)
        eventually("the round trips", lambda: re.search("all round trips are measured|still above the emulated", reader.read("printed")) is not None)
        answer = reader.run("server", ask).splitlines()
        if answer[-1] == shown.splitlines()[-1]:
            break
        stop_trial(nodes)
    require(answer[0] in shown and answer[-1] == shown.splitlines()[-1], "the answer is another:\n" + "\n".join(answer))
    reader.run("server", answer[-1].strip())
    eventually("the advice to keep the new policy", lambda: "Keep what runs" in reader.run("server", ask))
    stop_trial(nodes)


def local_nodes(reader: Reader, command: str) -> None:
    nodes = start_trial(reader, command)

    def get(route: str) -> str:
        return reader.run("server", f"curl -sS --noproxy '*' http://127.0.0.1:61224/{route}")

    def has_chosen() -> bool:
        status = json.loads(get("v1/status"))
        linked = min(3, 7 - status["inLinks"]) <= status["outLinks"] <= 3  # the policy skips the peers that have chosen this one
        return status["ready"] and status["members"] == 8 and linked and '"choice"' in get("v1/events")

    eventually("the links that the policy chooses", has_chosen)
    status = get("v1/status")
    require("mine.py" in status and not json.loads(status)["problems"], f"the policy does not run on the node:\n{status}")
    stop_trial(nodes)


def first_overlay(reader: Reader, text: str) -> None:
    for machine in reader.machines:
        shutil.copy(archive(), reader.home / machine)
    message, login = re.split(r"(?m)^## \d\. Log in$", text)
    reader.follow(message)
    shown, printed = COMMAND.findall(BLOCK.findall(message)[-1][2])[-1][2], reader.read("errors") + reader.read("output")
    require(printed.endswith(shown), f"the subscriber prints something else:\n{printed}")
    reader.follow(login)
    eventually("the end of the laptop's access", lambda: reader.attempt("laptop", "ssh -p 2222") != 0)
    reader.run("desktop", "ssh -p 2222")


def mqtt(reader: Reader, text: str) -> None:
    reader.follow(text.split("\n## ")[1])  # the later sections are for reference
    reader.prints("sensors/garden/temperature 21.7")


def to_real_machines(reader: Reader, text: str) -> None:
    policy = next(block[3] for block in BLOCK.finditer((ROOT / "sim/docs/write-a-policy.md").read_text()) if block[1] == "file: spread.py")
    for machine in reader.machines:
        (reader.home / machine / "spread.py").write_text(policy)
    reader.run("server", "egoist sim allow .")  # the earlier guide has done so
    _, question, study, deployment, recording = re.split(r"(?m)^## [1234]\. ", text)
    reader.follow(study)

    founding = "--name server --expose '22 to all' --topics 'news from all' "
    for machine in reader.machines[1:]:
        reader.run("server", f"egoist node invite {founding}--for {machine}")
        reader.run(machine, "egoist node join --forward '2222 -> server:22'")
        founding = ""
    reader.follow(deployment)

    def is_mesh() -> bool:
        graph = json.loads(reader.run("server", "curl -sS --noproxy '*' http://127.0.0.1:61224/v1/graph"))
        return len(graph["links"]) == 12

    eventually("the links of all members", is_mesh)
    require("spread.py" in reader.run("server", "egoist node status"), "the status does not name the policy")
    reader.follow(question)
    require("Keep what runs, spread.py" in reader.read("output"), "a full mesh is advised to change")
    # The journal must replay with messages and streams too.
    reader.run("laptop", "egoist node publish news hello")
    reader.run("laptop", "ssh -p 2222")
    reader.follow(recording)
    require(reader.read("output").endswith("identical\n"), "the last command must replay the journal")

    require("Keep what runs, spread.py" in reader.run("server", "egoist sim what-if real"), "the recording lacks the policy")

    def links(folder: str) -> int:
        rows = list(csv.DictReader(reader.read(f"server/{folder}/wirings.csv").splitlines()))
        return sum(row["seed"] == rows[0]["seed"] for row in rows)

    require(links("real") == links("simulated") == 12, f"{links('real')} links were recorded, and {links('simulated')} simulated")


GUIDES: dict[str, tuple[Callable[[Reader, str], None], list[str]]] = {
    "README.md": (readme, ["server", "laptop"]),
    "node/docs/first-overlay.md": (first_overlay, ["server", "laptop", "desktop"]),
    "node/docs/mqtt.md": (mqtt, ["server", "garden"]),
    "sim/docs/to-real-machines.md": (to_real_machines, ["server", "laptop", "desktop", "garden"]),
}


def main(arguments: list[str]) -> None:
    guides = {"README.md": (first_command, ["server"])} if "--first" in arguments else GUIDES
    pages = [each for each in arguments if each not in ("--machines", "--first")] or list(guides)
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Greeter) as sshd:
        threading.Thread(target=sshd.serve_forever, daemon=True).start()
        for page in pages:
            began = time.monotonic()
            walk, machines = guides[page]
            with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as home:
                reader = Reader(Path(home), machines, sshd.server_address[1], ROOT if page == "README.md" else installation())
                try:
                    walk(reader, (ROOT / page).read_text())
                finally:
                    reader.stop()
            print(f"{page} works ({time.monotonic() - began:.0f} s)", flush=True)
    for page in pages if "--machines" in arguments else []:
        script = ROOT / "node/src/test/sh" / Path(page).with_suffix(".sh").name
        if script.exists():
            subprocess.run(["sh", script, archive()], check=True)


if __name__ == "__main__":
    main(sys.argv[1:])
