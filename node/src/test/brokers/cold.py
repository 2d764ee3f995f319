#!/usr/bin/env python3
"""Measures the delay of messages 1,000 to 4,000 of two Egoist nodes that have just started, 15 ms apart, beside two bridged mosquitto brokers.

Needs what compare.py needs, except nats-server. Takes about 80 s.
"""

import argparse
import os
import statistics
import subprocess
import tempfile
import time
from contextlib import closing
from pathlib import Path

import compare

PAUSE_SECONDS = 0.015


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--through", choices=["HTTP", "MQTT"], default="HTTP")
    options = parser.parse_args()
    os.environ["PATH"] += ":/usr/sbin"
    subprocess.run([compare.LAUNCHER, "node", "--version"], check=True)
    os.umask(0o077)
    with tempfile.TemporaryDirectory() as folder, compare.Servers() as servers:
        os.chdir(folder)
        compare.certify()
        systems = compare.mosquitto(servers) | compare.egoist(servers)
        while not all("INFO  ready" in Path(f"n{i}.yaml.log").read_text() for i in (0, 1)):
            time.sleep(0.2)
        with closing(systems["mosquitto"]()) as rival, closing(systems[f"Egoist, {options.through}"]()) as own:
            own.await_route()
            rival.await_route()
            first = own.latencies(1000, PAUSE_SECONDS)
            later: list[float] = []
            base: list[float] = []
            for _ in range(30):  # in turns, so that both meet the same state of the machine
                later += own.latencies(100, PAUSE_SECONDS)
                base += rival.latencies(15, PAUSE_SECONDS)
    unit = statistics.median(base)
    print(f"mosquitto: {unit:.2f} ms")
    for name, times in ("1 to 1,000", first), ("1,000 to 4,000", later):
        print(f"Egoist, {options.through}, messages {name}: {statistics.median(times):.2f} ms ({statistics.median(times) / unit:.1f})")


if __name__ == "__main__":
    main()
