#!/usr/bin/env python3
"""Counts all IP packets of an idle overlay on emulated delays, with the links that 'invite' sets. Needs what rivals.py needs, except Kubo."""

import argparse
import contextlib
import resource
import tempfile
import time
from pathlib import Path

from network import PROJECT, Network
from rivals import delays_of, egoist_command, running

SETTLE_SECONDS = 240
# In this time, each node repeats its announcement once.
MEASURED_SECONDS = 300


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=10)
    parser.add_argument("--setting", action="append", default=[], help="a further line for the configuration of each node")
    parser.add_argument("--egoist", default=str(PROJECT / "egoist"), help="the launcher")
    parser.add_argument("--out", type=Path, default=PROJECT / "node/target/spread", help="the folder for the log")
    options = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        command, delays = egoist_command(options, folder, 1, k=6, policy="balanced-best-response"), delays_of(options, folder, 1)
        with contextlib.closing(Network(folder, options.nodes, {})) as network:
            network.set_rates(25, 0, True)
            network.set_delays(delays)
            with running("egoist", command, network, options) as system:
                time.sleep(SETTLE_SECONDS)
                network.counts()
                time.sleep(MEASURED_SECONDS)
                rate = network.counts().bytes / MEASURED_SECONDS / options.nodes
                print(f"a node sends {8e-3 * rate:.1f} kbit/s, or {86_400e-6 * rate:.0f} MB a day; {system.ask('describe')}")


if __name__ == "__main__":
    main()
