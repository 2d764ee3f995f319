#!/usr/bin/env python3
"""Times whole commands of the simulator on generated inputs, and prints a Markdown table. Run it on an idle machine.

    benchmarks/commands.py
    benchmarks/commands.py --baseline ../before/egoist --repetitions 3 small-run t-man
    benchmarks/commands.py --policies scramble cardano

The figures are CPU seconds (user and system) and peak resident memory. The script needs Linux or macOS.
"""

import argparse
import json
import math
import os
import random
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

RESULTS = "results"
ONE_THREAD = ["-j", "1", "-q", "--out", RESULTS]
START_OF_2026 = 1_767_225_600
ARCHIVE_WAIT_S = 300
CYCLON = Path(__file__).resolve().parent / "cyclon"
SCRIPT = Path(__file__).resolve().parent.parent / "scenarios/examples/policies/scramble.py"
SCORING = ["scramble", "perigee-vanilla", "perigee-subset", "perigee-ucb", "gossipsub", "cardano"]
POLICIES = [
    *["k-random", "k-closest", "bitcoin", "close-random", "t-man", "x-bot", "chord", "kademlia", "mercury"],
    *SCORING,
    SCRIPT.name,
    *["bounded-best-response", "sampled-best-response", "topology-biased-best-response"],
    *["best-response-one-swap", "best-response", "balanced-best-response"],
]
SIZES = [1000, 4000]
DEGREES = [8, 40]


@dataclass(frozen=True)
class Inputs:
    """The folder of the generated files, and their seed."""

    folder: Path
    seed: int

    def file(self, name: str, lines: Callable[[random.Random], Iterable[str]]) -> str:
        path = self.folder / name
        with path.open("w") as sink:
            sink.writelines(line + "\n" for line in lines(random.Random(self.seed)))
        return str(path)


def matrix(hosts: int, rng: random.Random) -> Iterator[str]:
    """Round trips between points on a plane, with up to 5 % of noise."""
    places = [(rng.uniform(0, 200), rng.uniform(0, 100)) for _ in range(hosts)]
    yield "rtt_ms," + ",".join(f"host{b}" for b in range(hosts))
    for a, place in enumerate(places):
        row = (0 if a == b else (2 + math.dist(place, places[b])) * (1 + 0.05 * rng.random()) for b in range(hosts))
        yield f"host{a}," + ",".join(f"{rtt:.2f}" for rtt in row)


def links(nodes: int, rng: random.Random) -> Iterator[str]:
    """A ring, and five random links from each node. No pair is linked twice."""
    yield "from,to"
    for a in range(nodes):
        for step in (1, *rng.sample(range(2, nodes // 2), 5)):
            yield f"host{a},host{(a + step) % nodes}"


def date(seconds: int) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(START_OF_2026 + seconds))


def sessions(nodes: int, rng: random.Random) -> Iterator[str]:
    """A hundred sessions of each node. On average they last 30 minutes, and are 5 minutes apart."""
    yield "node,start,end"
    for node in range(nodes):
        end = -1
        for _ in range(100):
            start = end + 1 + int(rng.expovariate(1 / 300))
            end = start + 1 + int(rng.expovariate(1 / 1800))
            yield f"host{node},{date(start)},{date(end)}"


def read(holds: str, lines: Callable[[random.Random], Iterable[str]], inputs: Inputs) -> list[str]:
    return ["data", inputs.file(f"{holds}.csv", lines), "--holds", holds]


def what_if(inputs: Inputs) -> list[str]:
    inputs.file("overlay.links.csv", partial(links, 300))  # what-if finds it beside the delays
    return ["what-if", inputs.file("overlay.csv", partial(matrix, 300)), *ONE_THREAD]


def new_overlay(inputs: Inputs) -> list[str]:
    return ["what-if", inputs.file("hosts.csv", partial(matrix, 200)), *ONE_THREAD]


def best_changes(peers: int, inputs: Inputs) -> list[str]:
    start = {"file": inputs.file("start.csv", partial(links, peers)), "links": "both-ways"}
    return run({"peers": peers, "k": "start", "start": start, "policies": "best-changes"}, inputs)


def run(keys: dict[str, object], inputs: Inputs) -> list[str]:
    scenario = inputs.folder / "scenario.yaml"
    scenario.write_text(json.dumps({"k": 6, "seeds": 1, "seed": inputs.seed} | keys, indent=1))  # JSON is valid YAML
    return ["run", str(scenario), *ONE_THREAD]


def three_epochs(**keys: object) -> Callable[[Inputs], list[str]]:
    return partial(run, {"game": {"epochs": 3}} | keys)


def ten_epochs(policy: str, peers: int, k: int, inputs: Inputs) -> list[str]:
    """One policy on a network of routers, which no shortcut of the simulator was tuned to."""
    entry = str(SCRIPT) if policy == SCRIPT.name else policy
    keys = {"peers": peers, "k": k, "policies": [entry], "network": {"latency": "transit-stub"}, "game": {"epochs": 10}}
    return [*run(keys, inputs), "--allow-programs"]


def cyclon(scenario: str, *settings: str) -> Callable[[Inputs], list[str]]:
    overrides = [word for setting in settings for word in ("--set", setting)]
    return lambda _: ["run", str(CYCLON / scenario), "--allow-programs", *overrides, *ONE_THREAD]


@dataclass(frozen=True)
class Job:
    """A row of the table. `prepare` writes the inputs, and returns the arguments of `egoist sim`."""

    description: str
    prepare: Callable[[Inputs], list[str]]
    reuses_results: bool = False


JOBS = {
    "two-thousand": Job("the README's first command", lambda _: ["run", "two-thousand", "-q", "--out", RESULTS]),
    "small-run": Job(
        "`k-random` and `best-response` among 20 peers", partial(run, {"peers": 20, "policies": ["k-random", "best-response"]})
    ),
    "scoring": Job(
        "six policies that score deliveries among 3,000 peers, with three seeds",
        partial(run, {"peers": 3000, "k": 8, "seeds": 3, "policies": SCORING}),
    ),
    "t-man": Job("that policy among 3,000 peers", three_epochs(peers=3000, policies=["t-man"])),
    "t-man-large": Job("that policy among 10,000 peers", three_epochs(peers=10_000, policies=["t-man"])),
    "widest-of-random": Job("that policy among 3,000 peers", three_epochs(peers=3000, policies=["widest-of-random"])),
    "disjoint-paths": Job(
        "that application among 1,000 peers", three_epochs(peers=1000, policies=["k-random"], applications="disjoint-paths")
    ),
    "large-game": Job(
        "`k-random` and `bounded-best-response` among 100,000 peers, for two epochs",
        partial(run, {"peers": 100_000, "policies": ["k-random", "bounded-best-response"], "game": {"epochs": 2}}),
    ),
    "cyclon": Job("30 rounds of Cyclon among 10,000 peers, in mode `game`", cyclon("game.yaml")),
    "cyclon-alone": Job("the same in mode `protocol`, with `upkeep: none`", cyclon("alone.yaml")),
    "cyclon-large": Job("30 rounds among 100,000 peers, in mode `game`", cyclon("game.yaml", "peers=100000")),
    "cyclon-long": Job("the same for 100 rounds", cyclon("game.yaml", "peers=100000", "game.epochs=99")),
    "rerun": Job(
        "repeating a finished sweep of 1,000 simulations",
        three_epochs(
            peers=20,
            k=4,
            seeds=5,
            policies=["k-random", "k-closest"],
            network={"latency": {"model": "geographic"}},
            sweep={"network.latency.access": [f"{100 * step}us" for step in range(1, 101)]},
        ),
        reuses_results=True,
    ),
    "what-if": Job("that command for 300 members", what_if),
    "new-overlay": Job("`what-if` on the delays of 200 hosts, without links", new_overlay),
    "best-changes": Job("ten new links among 2,000 peers", partial(best_changes, 2000)),
    "links": Job("reading 600,000 links that include a ring", partial(read, "links", partial(links, 100_000))),
    "sessions": Job("reading a million sessions with dates", partial(read, "sessions", partial(sessions, 10_000))),
}


@dataclass(frozen=True)
class Usage:
    """What a command needed. If it was ended at the cap, it would have needed more."""

    cpu_s: float
    peak_mib: float
    capped: bool

    def cells(self) -> list[str]:
        over = "over " if self.capped else ""
        return [f"{over}{self.cpu_s:.1f}", f"{over}{self.peak_mib:,.0f}"]


def measure(command: Sequence[str], folder: Path, cap_s: int) -> Usage:
    """Runs a command in a folder. Ends the script if the command fails."""
    log = folder / "output"
    with log.open("w") as sink:
        process = subprocess.Popen(
            command,
            cwd=folder,
            stdin=subprocess.DEVNULL,
            stdout=sink,
            stderr=sink,
            preexec_fn=partial(resource.setrlimit, resource.RLIMIT_CPU, (cap_s, cap_s)),  # noqa: PLW1509 (there is one thread)
        )
        _, status, used = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    cpu_s = used.ru_utime + used.ru_stime
    # A process that runs out of memory is killed too, but before its time is used up.
    # If a script of a policy is killed at the cap, Egoist itself ends with an error.
    capped = process.returncode != 0 and cpu_s > 0.8 * cap_s
    if process.returncode != 0 and not capped:
        sys.exit(f"{' '.join(command)} ended with code {process.returncode}:\n{log.read_text()}")
    peak_bytes = used.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
    return Usage(cpu_s, peak_bytes / 2**20, capped)


def median(usages: Sequence[Usage]) -> Usage:
    return Usage(
        statistics.median(usage.cpu_s for usage in usages),
        statistics.median(usage.peak_mib for usage in usages),
        any(usage.capped for usage in usages),
    )


def time_job(job: Job, launchers: Sequence[Path], seed: int, repetitions: int, cap_s: int) -> list[Usage]:
    """Returns the median for each launcher. They take turns, so that a slow period of the machine affects all."""
    with tempfile.TemporaryDirectory(prefix="egoist-commands-") as scratch:
        arguments = job.prepare(Inputs(Path(scratch), seed))
        usages: list[list[Usage]] = [[] for _ in launchers]
        for _ in range(repetitions):
            for number, launcher in enumerate(launchers):
                if any(usage.capped for usage in usages[number]):
                    continue
                command = [str(launcher), "sim", *arguments]
                folder = Path(scratch, str(number))
                folder.mkdir(exist_ok=True)
                if not job.reuses_results:
                    shutil.rmtree(folder / RESULTS, ignore_errors=True)
                elif not usages[number] and measure(command, folder, cap_s).capped:
                    sys.exit(f"the run that is to be repeated needs more than {cap_s} CPU seconds; raise --cap")
                usages[number].append(measure(command, folder, cap_s))
        return [median(each) for each in usages]


def ratio(own: Usage, baseline: Usage) -> str:
    if own.capped and baseline.capped:
        return "unknown"
    bound = "over " if own.capped else "under " if baseline.capped else ""
    return f"{bound}{own.cpu_s / baseline.cpu_s:.2f}"


def warm_up(launcher: Path) -> None:
    """Builds the jar, and waits for the class archive that the launcher then makes in the background."""
    if subprocess.run([launcher, "sim", "--version"], stdout=sys.stderr, check=False).returncode != 0:
        sys.exit(f"{launcher} does not start")
    deadline = time.monotonic() + ARCHIVE_WAIT_S
    while locks := [lock for jars in ("sim/target", "lib") for lock in (launcher.parent / jars).glob("egoist-sim-*.jsa.lock")]:
        if time.monotonic() > deadline:
            sys.exit(f"the class archive is not ready after {ARCHIVE_WAIT_S} s; if no Java is making it, delete {locks[0]}")
        time.sleep(0.2)


def executable(text: str) -> Path:
    found = shutil.which(text)
    if not found:
        raise argparse.ArgumentTypeError(f"{text} is not an executable file")
    return Path(found).resolve()


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"{text} is not a whole number of at least 1")
    return int(text)


def print_row(cells: Iterable[str]) -> None:
    print("| " + " | ".join(cells) + " |", flush=True)


def print_policies(policies: Sequence[str], timed: Callable[[Job], list[Usage]]) -> None:
    """Prints each policy's CPU seconds, with those of a baseline in brackets. No size is tried after a smaller one was capped."""
    headings = ["policy", *(f"{peers:,} peers, k = {k}" for k in DEGREES for peers in SIZES)]
    print_row(headings)
    print_row("---" for _ in headings)
    for policy in policies:
        cells = [f"`{policy}`"]
        for k in DEGREES:
            usages: list[Usage] = []
            for peers in SIZES:
                if not usages or not all(usage.capped for usage in usages):
                    usages = timed(Job(policy, partial(ten_epochs, policy, peers, k)))
                own, *others = (usage.cells()[0] for usage in usages)
                cells.append(own + "".join(f" ({other})" for other in others))
        print_row(cells)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("jobs", nargs="*", metavar="JOB", help=f"any of {', '.join(JOBS)}; default all")
    parser.add_argument(
        "--policies", nargs="*", metavar="POLICY", help="instead of jobs, time these policies among thousands; default the manual's"
    )
    own_launcher = str(Path(__file__).resolve().parent.parent / "egoist")
    parser.add_argument("--launcher", type=executable, default=own_launcher, help="the launcher to time; default this clone's")
    parser.add_argument("--baseline", type=executable, help="a second launcher, by whose CPU time the first one's is divided")
    parser.add_argument("--seed", type=int, default=1, help="the seed of the generated inputs and scenarios; default 1")
    parser.add_argument("--repetitions", type=positive, default=1, help="runs of each command, for their median; default 1")
    parser.add_argument("--cap", type=positive, default=150, help="CPU seconds after which a command is ended; default 150")
    options = parser.parse_args()
    for name in options.jobs:
        if name not in JOBS:
            parser.error(f"there is no job {name}; the jobs are {', '.join(JOBS)}")
    if options.jobs and options.policies is not None:
        parser.error("give either jobs or --policies")

    launchers = [options.launcher]
    headings = ["job", "what it times", "CPU s", "peak MiB"]
    if options.baseline:
        launchers.append(options.baseline)
        headings += ["baseline's CPU s", "baseline's peak MiB", "ratio of CPU times"]
    for launcher in launchers:
        warm_up(launcher)
    timed = partial(time_job, launchers=launchers, seed=options.seed, repetitions=options.repetitions, cap_s=options.cap)
    if options.policies is not None:
        print_policies(options.policies or POLICIES, timed)
        return
    print_row(headings)
    print_row("---" for _ in headings)
    for name in options.jobs or JOBS:
        usages = timed(JOBS[name])
        cells = [f"`{name}`", JOBS[name].description, *(cell for usage in usages for cell in usage.cells())]
        print_row([*cells, ratio(*usages)] if options.baseline else cells)


if __name__ == "__main__":
    main()
