#!/usr/bin/env python3
"""Measures how much of the best route's throughput a forward gets, on kernel TCP over emulated links.

Needs root, Linux with CUBIC and BBR, iproute2, Python 3.10, a C compiler and an idle machine. Takes 15 minutes on two cores. Writes grid.csv
and grid.svg, and the nodes' logs. Cells that grid.csv already holds are skipped. Exits with 1 if a cell misses a target or could not be measured.

A client, a server and a relay run in network namespaces, and each link queues one round trip. A cell impairs one stretch: the direct path, the
server's leg or the client's leg. The route with that stretch is the shorter one, so the transfer starts on the wrong route: the relay takes 1.1
times the direct round trip if the direct path is impaired, and otherwise 0.7 times. The kinds of cells are:

  clean      no impairment
  down, up   loss of 0.1, 1 or 5 % towards the client, or towards the server
  narrow     a fifth of the rate, with a queue of 1 s
  onset      loss of 5 % in both directions, from the 20th second

Each cell starts a new client node, transfers for 60 s, and then for 25 s on a new connection. Two references of 18 s follow, without their first
3 s: plain TCP, and a forward that is pinned to the relay. The columns of grid.csv include:

  best_mbit                  the higher of plain_mbit and relay_mbit
  first_share, later_share   each transfer as a share of the best; the targets are 0.7 and 0.85
  slow_seconds               the seconds of the first transfer below 0.7 of the best; in onset, those after the loss starts, with a target of 15
  relayed_share              the bytes that reached the relay, with headers, as a share of the data
  mbit_each_second           the course of both transfers

Where plain TCP is best, the first transfer must also reach 0.85 of it, except in onset.
"""

import argparse
import csv
import fnmatch
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

import figure
from cells import ONSET_SECONDS, STRETCHES, Cell, all_cells
from rig import RELAY, Link, Rig

HERE = Path(__file__).resolve().parent
FIRST_SECONDS, LATER_SECONDS, REFERENCE_SECONDS = 60, 25, 18
# A reference leaves out slow start, although the transfers that it is compared with include theirs.
WARM_UP_SECONDS = 3
# The time in which the entry measures round trips, so that a transfer starts on the shorter route.
SETTLE_SECONDS = 8
FIRST_SHARE, LATER_SHARE, PLAIN_SHARE, MAX_SLOW_SECONDS = 0.7, 0.85, 0.85, 15


def mbit(counts: list[int]) -> float:
    return sum(counts) * 8 / 1e6 / len(counts)


class Grid:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.direction = "upload" if options.upload else "download"
        self.settings = f"{self.direction} {options.mbit:g} Mbit/s {options.round_trip:g} ms"
        self.table: Path = options.out / "grid.csv"
        self.rows = list(csv.DictReader(self.table.read_text().splitlines())) if self.table.exists() else []
        if any(row["settings"] != self.settings for row in self.rows):
            sys.exit(f"{self.table} was measured with other settings ({self.rows[0]['settings']}); choose another --out")
        self.references: dict[tuple[str, str, tuple[Link, ...]], float] = {}
        self.lock = threading.Lock()
        self.stopping = threading.Event()

    def reference(self, rig: Rig, cell: Cell, route: str) -> float:
        """Returns the throughput of one route alone. Cells that agree on the route's links share it."""
        links = cell.links(self.options.mbit, self.options.round_trip)
        used = tuple(link for ends, link in links.items() if (set(ends) == set(STRETCHES["direct"])) == (route == "plain"))
        key = (cell.congestion_control, route, used)
        if key not in self.references:
            rate = mbit(rig.transfer(self.direction, route, REFERENCE_SECONDS)[WARM_UP_SECONDS:])
            with self.lock:
                self.references[key] = max(rate, self.references.get(key, 0))
        return self.references[key]

    def measure(self, rig: Rig, cell: Cell) -> dict[str, str]:
        size = (self.options.mbit, self.options.round_trip)
        rig.prepare(cell.congestion_control, cell.clean_links(*size))
        time.sleep(SETTLE_SECONDS)
        onset = threading.Timer(ONSET_SECONDS if cell.kind == "onset" else 0, rig.set_links, [cell.links(*size)])
        onset.daemon = True
        onset.start()
        relayed = -rig.received_bytes(RELAY)
        first = rig.transfer(self.direction, "chosen", FIRST_SECONDS)
        later = rig.transfer(self.direction, "chosen", LATER_SECONDS)
        relayed += rig.received_bytes(RELAY)
        plain, relay = self.reference(rig, cell, "plain"), self.reference(rig, cell, "relay")
        best = max(plain, relay)
        slow = sum(mbit([count]) < FIRST_SHARE * best for count in first[ONSET_SECONDS if cell.kind == "onset" else 0 :])
        targets = {
            "first": mbit(first) >= FIRST_SHARE * best,
            "later": mbit(later) >= LATER_SHARE * best,
            "plain": plain < relay or cell.kind == "onset" or mbit(first) >= PLAIN_SHARE * plain,
            "onset": cell.kind != "onset" or slow <= MAX_SLOW_SECONDS,
        }
        figures = {
            "plain_mbit": plain,
            "relay_mbit": relay,
            "best_mbit": best,
            "first_mbit": mbit(first),
            "later_mbit": mbit(later),
            "first_share": mbit(first) / best,
            "later_share": mbit(later) / best,
            "relayed_share": relayed / (sum(first) + sum(later)),
        }
        return {
            "cell": cell.name,
            "settings": self.settings,
            **{name: f"{value:.3f}" for name, value in figures.items()},
            "slow_seconds": str(slow),
            "missed": " ".join(name for name, met in targets.items() if not met),
            "mbit_each_second": " ".join(f"{mbit([count]):.0f}" for count in first + later),
        }

    def record(self, row: dict[str, str]) -> None:
        order = [cell.name for cell in all_cells()]
        with self.lock:
            self.rows = sorted([*self.rows, row], key=lambda one: order.index(one["cell"]))
            unfinished = self.table.with_suffix(".new")
            with unfinished.open("w", newline="") as file:
                writer = csv.DictWriter(file, list(row), lineterminator="\n")
                writer.writeheader()
                writer.writerows(self.rows)
            unfinished.replace(self.table)
            verdict = f"MISSED {row['missed']}" if row["missed"] else "ok"
            print(f"{row['cell']:28} best {row['best_mbit']:>7} Mbit/s, first {row['first_share']}, later {row['later_share']}  {verdict}", flush=True)

    def work(self, rig: Rig, cells: list[Cell], delay: float) -> None:
        self.stopping.wait(delay)  # nodes that all start at once would starve each other
        for cell in cells:
            if self.stopping.is_set():
                return
            try:
                self.record(self.measure(rig, cell))
            except (RuntimeError, LookupError, OSError, ValueError, subprocess.CalledProcessError) as error:
                if not self.stopping.is_set():
                    print(f"{cell.name}: {error} {getattr(error, 'stderr', '')}", file=sys.stderr, flush=True)

    def run(self, cells: list[Cell]) -> None:
        jobs = min(self.options.jobs, len(cells))
        with tempfile.TemporaryDirectory() as folder:
            emulator = Path(folder, "links")
            subprocess.run(["cc", "-O2", "-o", str(emulator), str(HERE.parent / "resources/native/links.c")], check=True)
            rigs = [Rig(Path(folder, str(job)), self.options.egoist) for job in range(jobs)]
            try:
                workers = []
                for job, rig in enumerate(rigs):
                    rig.start(emulator)
                    share = cells[job * len(cells) // jobs : (job + 1) * len(cells) // jobs]
                    workers.append(threading.Thread(target=self.work, args=(rig, share, 10 * job), daemon=True))
                    workers[-1].start()
                for worker in workers:
                    worker.join()
            finally:
                for number in (signal.SIGINT, signal.SIGTERM):
                    signal.signal(number, signal.SIG_IGN)  # a signal now would leave namespaces behind
                self.stopping.set()
                for rig in rigs:
                    rig.close()
                    for log in rig.folder.glob("*.log"):
                        shutil.copy(log, self.options.out / f"{rig.folder.name}-{log.name}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("patterns", nargs="*", default=["*"], metavar="CELL", help="cells to measure, such as 'cubic/direct/*'")
    parser.add_argument("--list", action="store_true", help="print the names of the cells")
    parser.add_argument("--out", type=Path, default=HERE.parents[2] / "target" / "grid", help="the folder for the results")
    parser.add_argument("--egoist", type=os.path.abspath, default=str(HERE.parents[3] / "egoist"), help="the launcher")
    parser.add_argument("--jobs", type=int, choices=range(1, 65), default=9, metavar="N", help="cells that run at once (9)")
    parser.add_argument("--mbit", type=float, default=20, help="the rate of every link (20)")
    parser.add_argument("--round-trip", type=float, default=100, metavar="MS", help="of the direct path (100)")
    parser.add_argument("--upload", action="store_true", help="measure uploads instead of downloads")
    parser.add_argument("--again", action="store_true", help="measure the cells even if grid.csv holds them")
    options = parser.parse_args()
    cells = [cell for cell in all_cells() if any(fnmatch.fnmatch(cell.name, pattern) for pattern in options.patterns)]
    if not cells:
        parser.error("no cell matches; --list prints their names")
    names = [cell.name for cell in cells]
    if options.list:
        print("\n".join(names))
        return 0
    if os.geteuid() != 0:
        parser.error("network namespaces need root")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    options.out.mkdir(parents=True, exist_ok=True)
    grid = Grid(options)
    grid.rows = [row for row in grid.rows if not (options.again and row["cell"] in names)]
    if missing := [cell for cell in cells if all(row["cell"] != cell.name for row in grid.rows)]:
        subprocess.run([options.egoist, "node", "--version"], check=True)  # builds once, before the rigs start
        grid.run(missing)
    (options.out / "grid.svg").write_text(figure.draw(grid.rows))
    met = sum(row["cell"] in names and not row["missed"] for row in grid.rows)
    print(f"{met} of {len(cells)} cells meet their targets; the results are in {options.out}")
    return 0 if met == len(cells) else 1


if __name__ == "__main__":
    sys.exit(main())
