"""How much of their time do peers spend isolated?"""

from collections import defaultdict
from itertools import chain
from typing import Any

unit = "%"


def measure(history: Any) -> dict[str, Any]:
    """The share of the time online after the warm-up in which a peer can send to nobody, and that share at each sample.

    The first follows the events, in which a two-way link lasts as long as the peer that chose it holds it.
    """
    online: set[int] = set()
    alone: set[int] = set()
    targets: dict[int, dict[tuple[int, int], int]] = defaultdict(dict)  # by open link, whether or not the target is online
    senders: dict[int, set[int]] = defaultdict(set)  # all that have ever had the peer as a target
    alone_time = online_time = 0.0
    last = history.warmup
    for time, event, peer, other, _ in chain(history.events, [(history.end, "end", 0, None, "")]):
        if time > last:
            alone_time += (time - last) * len(alone)
            online_time += (time - last) * len(online)
            last = time
        if event in ("join", "leave"):
            online ^= {peer}
            targets[peer].clear()  # a restarted peer has forgotten its in-links
        elif event == "open":
            for sender, target in [(peer, other), (other, peer)][: 1 + history.peers[peer].both_ways]:
                targets[sender][peer, other] = target
                senders[target].add(sender)
        elif event == "close":
            for sender in (peer, other):
                targets[sender].pop((peer, other), None)
        for each in [peer, *senders[peer]] if other is None else [peer, other]:
            (alone.add if each in online and online.isdisjoint(targets[each].values()) else alone.discard)(each)
    return {
        "isolated": 100 * alone_time / online_time if online_time else None,
        "isolated-now": {time: share_alone(history.neighbours(time)) for time in history.times},
    }


def share_alone(neighbours: dict[int, list[int]]) -> float | None:
    """The percentage of the online peers that have no neighbour."""
    return 100 * sum(not others for others in neighbours.values()) / len(neighbours) if neighbours else None
