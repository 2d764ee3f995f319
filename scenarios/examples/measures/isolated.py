"""How much of their time do peers spend isolated?"""

from collections import defaultdict
from itertools import chain
from typing import Any

unit = "%"


def measure(history: Any) -> dict[str, Any]:
    """The share of the time online after the warm-up in which a peer can send to nobody, and that share at each sample."""
    online: set[int] = set()
    alone: set[int] = set()
    targets: dict[int, list[int]] = defaultdict(list)  # over open links, whether or not the target is online
    senders: dict[int, list[int]] = defaultdict(list)
    alone_time = online_time = 0.0
    last = history.warmup
    for time, event, peer, other, _ in chain(history.events, [(history.end, "end", 0, None, "")]):
        if time > last:
            alone_time += (time - last) * len(alone)
            online_time += (time - last) * len(online)
            last = time
        if event in ("join", "leave"):
            online ^= {peer}
        elif event in ("open", "close"):
            change = list.append if event == "open" else list.remove
            for sender, target in [(peer, other), (other, peer)][: 1 + history.peers[peer].both_ways]:
                change(targets[sender], target)
                change(senders[target], sender)
        for each in [peer, *senders[peer]] if other is None else [peer, other]:
            (alone.add if each in online and online.isdisjoint(targets[each]) else alone.discard)(each)
    return {
        "isolated": 100 * alone_time / online_time if online_time else None,
        "isolated-now": {time: share_alone(history.neighbours(time)) for time in history.times},
    }


def share_alone(neighbours: dict[int, list[int]]) -> float | None:
    """The percentage of the online peers that have no neighbour."""
    return 100 * sum(not others for others in neighbours.values()) / len(neighbours) if neighbours else None
