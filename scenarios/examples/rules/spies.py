"""Spies guess that a message comes from the first peer that sends it to any of them:  python3 spies.py results/spies"""

import sys

import pandas as pd

cell = ["rule", "seed"]
rows = pd.read_csv(sys.argv[1] + "/deliveries.csv.gz").dropna(subset="time_ms")
spies = pd.read_csv(sys.argv[1] + "/traffic.csv.gz").query("group == 'spies'")[[*cell, "peer"]]
seen = rows.merge(spies, left_on=[*cell, "receiver"], right_on=[*cell, "peer"])
first = seen.sort_values("time_ms").drop_duplicates([*cell, "message"])
print((first.sender == first.source).groupby(first.rule).mean().round(2).to_string())
