"""The networks of the grid."""

from dataclasses import dataclass, replace

from rig import ENTRY, EXIT, RELAY, Link, Links

# Each stretch is named with its end that is nearer to the server first.
STRETCHES = {"direct": (EXIT, ENTRY), "server-leg": (EXIT, RELAY), "client-leg": (RELAY, ENTRY)}
ONSET_SECONDS = 20


@dataclass(frozen=True)
class Cell:
    """A network in which one stretch is impaired. The route with that stretch has the shorter round trip."""

    congestion_control: str
    stretch: str
    # clean, narrow, down or up (loss towards the client or the server), or onset (loss that starts during the transfer)
    kind: str
    loss_percent: float = 0

    @property
    def network(self) -> str:
        return f"{self.stretch}/{self.kind}" + (f"/{self.loss_percent:g}" if self.loss_percent else "")

    @property
    def name(self) -> str:
        return f"{self.congestion_control}/{self.network}"

    def clean_links(self, mbit: float, round_trip_ms: float) -> Links:
        links: Links = {}
        for stretch, (near, far) in STRETCHES.items():
            share = 1 if stretch == "direct" else 0.55 if self.stretch == "direct" else 0.35
            links[near, far] = links[far, near] = Link(share * round_trip_ms / 2, 0, mbit, round_trip_ms)
        return links

    def links(self, mbit: float, round_trip_ms: float) -> Links:
        links = self.clean_links(mbit, round_trip_ms)
        down = STRETCHES[self.stretch]
        up = (down[1], down[0])
        for direction in {"clean": [], "down": [down], "up": [up]}.get(self.kind, [down, up]):
            if self.kind == "narrow":
                links[direction] = replace(links[direction], mbit=mbit / 5, queue_ms=1000)
            else:
                links[direction] = replace(links[direction], loss_percent=self.loss_percent)
        return links


def all_cells() -> list[Cell]:
    """Cells with the same delays follow each other, so that a rig seldom restarts all of its nodes."""
    cells = []
    for stretch in STRETCHES:
        for control in ("cubic", "bbr"):
            if stretch != "client-leg":
                cells.append(Cell(control, stretch, "clean"))
            cells += [Cell(control, stretch, kind, loss) for kind in ("down", "up") for loss in (0.1, 1, 5)]
            cells.append(Cell(control, stretch, "narrow"))
            if stretch != "client-leg":
                cells.append(Cell(control, stretch, "onset", 5))
    return cells
