#!/usr/bin/env python3
"""Draws failures.svg, the delay against the worst outage in ../findings/tables/failures.csv."""

import csv
import math
from pathlib import Path

from validation import dot, line, text

HERE = Path(__file__).parent
LEFT, TOP, WIDTH, HEIGHT, GAP = 74, 50, 250, 190, 24
LOW_MS, HIGH_MS = 60, 90
LOW_PERCENT, HIGH_PERCENT = 0.1, 100
GRID = "#e4e7eb"
COLORS = {
    "best-response": "#e69f00",
    "best-response-both-ways": "#d55e00",
    "balanced-best-response": "#0072b2",
    "bounded-best-response": "#009e73",
    "without-redundancy": "#56b4e9",
    "scramble": "#cc79a7",
    "close-random": "#555555",
}


def panel(rows: list[dict[str, str]], left: int, top: int) -> list[str]:
    def x_of(millis: float) -> int:
        return round(left + WIDTH * (millis - LOW_MS) / (HIGH_MS - LOW_MS))

    def y_of(percent: float) -> int:
        share = math.log(max(percent, LOW_PERCENT) / LOW_PERCENT) / math.log(HIGH_PERCENT / LOW_PERCENT)
        return round(top + HEIGHT * (1 - share))

    parts = [text(left + WIDTH / 2, top - 26, rows[0]["network"]), text(left + WIDTH / 2, top - 10, rows[0]["crash"] + " crash")]
    for millis in range(LOW_MS, HIGH_MS + 1, 10):
        parts += [line((x_of(millis), top), (x_of(millis), top + HEIGHT), GRID), text(x_of(millis), top + HEIGHT + 18, str(millis))]
    for percent in (LOW_PERCENT, 1, 10, HIGH_PERCENT):
        parts.append(line((left, y_of(percent)), (left + WIDTH, y_of(percent)), GRID))
        if left == LEFT:
            parts.append(text(left - 6, y_of(percent) + 4, f"≤ {percent}" if percent == LOW_PERCENT else str(percent), "end"))
    for row in rows:
        x, color = x_of(float(row["delay, ms"])), COLORS[row["policy"]]
        worst, error = float(row["worst outage, %"]), float(row["worst outage, % (ci95)"])
        parts += [line((x, y_of(worst - error)), (x, y_of(min(worst + error, HIGH_PERCENT))), color), dot(x, y_of(worst), color)]
    return parts


def draw(rows: list[dict[str, str]]) -> str:
    networks, crashes = (list(dict.fromkeys(row[column] for row in rows)) for column in ("network", "crash"))
    width, bottom = LEFT + len(networks) * (WIDTH + GAP), len(crashes) * (TOP + HEIGHT + GAP)
    parts = ['<rect width="100%" height="100%" fill="white"/>']
    for across, network in enumerate(networks):
        for down, crash in enumerate(crashes):
            shown = [row for row in rows if (row["network"], row["crash"]) == (network, crash)]
            parts += panel(shown, LEFT + across * (WIDTH + GAP), TOP + down * (TOP + HEIGHT + GAP))
    parts.append(text(width / 2, bottom + 14, "delay of the paths that exist (ms)"))
    parts.append(f'<g transform="rotate(-90)">{text(-bottom / 2, 16, "worst share of pairs without a path (%, logarithmic)")}</g>')
    for index, (policy, color) in enumerate(COLORS.items()):
        x, y = LEFT + index % 4 * 200, bottom + 42 + index // 4 * 20
        parts += [dot(x, y, color), text(x + 10, y + 4, policy, "start")]
    size = f'width="{width}" height="{bottom + 76}"'
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="sans-serif" font-size="13">', *parts, "</svg>\n"])


if __name__ == "__main__":
    with (HERE.parent / "findings/tables/failures.csv").open(encoding="utf-8") as file:
        results = [row for row in csv.DictReader(file) if row["network"] != "source"]
    (HERE / "failures.svg").write_text(draw(results), encoding="utf-8")
