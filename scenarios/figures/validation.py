#!/usr/bin/env python3
"""Draws validation.svg, the real against the simulated times of validation.csv. KernelTcpTest checks that file's simulated TCP."""

import csv
import math
from pathlib import Path

HERE = Path(__file__).parent
LEFT, TOP, WIDTH, HEIGHT = 70, 40, 620, 420
LOW, HIGH = 100, 15_000
TICKS = (100, 200, 500, 1_000, 2_000, 5_000, 10_000)
KINDS = {"nodes": ("real nodes on emulated delays", "#d55e00"), "tcp": ("the kernel's TCP on emulated links", "#0072b2")}
OUTLIER = 1.15


def share(millis: float) -> float:
    return math.log(millis / LOW) / math.log(HIGH / LOW)


def point(simulated: float, real: float) -> tuple[int, int]:
    return round(LEFT + WIDTH * share(simulated)), round(TOP + HEIGHT * (1 - share(real)))


def text(x: float, y: float, words: str, anchor: str = "middle") -> str:
    return f'<text x="{x:g}" y="{y:g}" text-anchor="{anchor}">{words}</text>'


def line(start: tuple[int, int], end: tuple[int, int], color: str) -> str:
    return f'<path d="M{start[0]} {start[1]}L{end[0]} {end[1]}" stroke="{color}"/>'


def dot(x: float, y: float, color: str) -> str:
    return f'<circle cx="{x:g}" cy="{y:g}" r="4.5" fill="{color}" fill-opacity="0.7"/>'


def draw(rows: list[dict[str, str]]) -> str:
    parts = ['<rect width="100%" height="100%" fill="white"/>', text(LEFT + WIDTH / 2, 24, "The time until 90 % of the peers have a message")]
    for tick in TICKS:
        x, y = point(tick, tick)
        parts += [line((x, TOP), (x, TOP + HEIGHT), "#e4e7eb"), text(x, TOP + HEIGHT + 18, f"{tick:,}")]
        parts += [line((LEFT, y), (LEFT + WIDTH, y), "#e4e7eb"), text(LEFT - 6, y + 4, f"{tick:,}", "end")]
    parts += [line(point(LOW, LOW), point(HIGH, HIGH), "#22272e"), text(*point(3_700, 3_200), "on this line, both agree", "start")]
    for row in rows:
        real, simulated = float(row["real_ms"]), float(row["simulated_ms"])
        x, y = point(simulated, real)
        parts.append(dot(x, y, KINDS[row["kind"]][1]))
        if real > OUTLIER * simulated:
            parts.append(text(x - 9, y + 4, "serial flood, warm", "end"))
    for index, (name, color) in enumerate(KINDS.values()):
        parts += [dot(LEFT + 20, TOP + 20 * (index + 1), color), text(LEFT + 32, TOP + 20 * (index + 1) + 4, name, "start")]
    parts.append(text(LEFT + WIDTH / 2, TOP + HEIGHT + 42, "simulated (ms, logarithmic)"))
    parts.append(f'<g transform="rotate(-90)">{text(-TOP - HEIGHT / 2, 16, "real (ms, logarithmic)")}</g>')
    size = f'width="{LEFT + WIDTH + 20}" height="{TOP + HEIGHT + 54}"'
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="sans-serif" font-size="13">', *parts, "</svg>\n"])


if __name__ == "__main__":
    with (HERE / "validation.csv").open(encoding="utf-8") as file:
        (HERE / "validation.svg").write_text(draw(list(csv.DictReader(file))), encoding="utf-8")
