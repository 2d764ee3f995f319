"""Draws the grid's results as SVG: a row for each network, and a panel for each congestion control."""

from html import escape

from cells import Cell, all_cells

LABELS, PANEL, GAP, ROW, TOP = 300, 260, 40, 18, 78
MAX_SHARE = 1.1
SERIES = {
    "plain_mbit": ("plain TCP", '<path d="M-4-4L4 4M-4 4L4-4" stroke="#666" stroke-width="1.6"/>'),
    "first_mbit": ("forward, first 60 s", '<circle r="5" fill="none" stroke="#d55e00" stroke-width="1.8"/>'),
    "later_mbit": ("forward, next transfer", '<circle r="3" fill="#0072b2"/>'),
}


def label(cell: Cell) -> str:
    where = {"direct": "direct path", "server-leg": "relay to server", "client-leg": "client to relay"}[cell.stretch]
    return {
        "clean": f"no loss, {'direct path' if cell.stretch == 'direct' else 'relay'} is shorter",
        "down": f"{where}: {cell.loss_percent:g} % loss towards the client",
        "up": f"{where}: {cell.loss_percent:g} % loss towards the server",
        "narrow": f"{where}: narrow, with a long queue",
        "onset": f"{where}: {cell.loss_percent:g} % loss starts midway",
    }[cell.kind]


def text(x: float, y: float, words: str, anchor: str = "middle") -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}">{escape(words)}</text>'


def mark(x: float, y: float, shape: str) -> str:
    return f'<g transform="translate({x:.1f} {y:.0f})">{shape}</g>'


def draw(rows: list[dict[str, str]]) -> str:
    results = {row["cell"]: row for row in rows}
    cells = [cell for cell in all_cells() if cell.name in results]
    networks = list(dict.fromkeys(label(cell) for cell in cells))
    width, bottom = LABELS + 2 * (PANEL + GAP), TOP + ROW * len(networks)
    parts = [f'<rect width="{width}" height="{bottom + 44}" fill="white"/>']
    for index, (name, shape) in enumerate(SERIES.values()):
        parts += [mark(LABELS + 170 * index, 38, shape), text(LABELS + 170 * index + 12, 42, name, "start")]
    parts.append(f'<g font-size="15">{text(width / 2, 20, "Throughput of a download while one link is lossy or narrow")}</g>')
    for index, network in enumerate(networks):
        if index % 2 == 0:
            parts.append(f'<rect y="{TOP + ROW * index}" width="{width}" height="{ROW}" fill="#f3f3f3"/>')
        parts.append(text(LABELS - 14, TOP + ROW * index + 13, network, "end"))
    for panel, control in enumerate(("cubic", "bbr")):
        left = LABELS + panel * (PANEL + GAP)
        parts.append(text(left + PANEL / 2, TOP - 14, control.upper()))
        for share in (0, 0.5, 0.7, 0.85, 1):
            x = left + PANEL * share / MAX_SHARE
            dashes = ' stroke-dasharray="3 3"' if share in (0.7, 0.85) else ""
            parts += [f'<path d="M{x:.1f} {TOP}V{bottom}" stroke="#aaa"{dashes}/>', text(x, bottom + 15, f"{share:g}")]
        for cell in (cell for cell in cells if cell.congestion_control == control):
            row, y = results[cell.name], TOP + ROW * (networks.index(label(cell)) + 0.5)
            for column, (_, shape) in SERIES.items():
                share = min(MAX_SHARE, float(row[column]) / float(row["best_mbit"]))
                parts.append(mark(left + PANEL * share / MAX_SHARE, y, shape))
    parts.append(text(LABELS + PANEL + GAP / 2, bottom + 35, "share of the best route's throughput"))
    head = f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {bottom + 44}" font-family="sans-serif" font-size="12">'
    return "\n".join([head, *parts, "</svg>\n"])
