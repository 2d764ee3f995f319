"""How long are greedy routes by key?"""

import random
from statistics import fmean
from typing import Any

KEYS = 2**53
better = {"greedy-arrived": "more", "greedy-arrived-at-end": "more"}


def route(neighbours: dict[int, list[int]], keys: list[int], peer: int, target: int) -> int | None:
    """The hops of a route that always takes the neighbour closest before the target on the ring; None if it gets stuck."""
    hops = 0
    while peer != target:
        _, closest = min(((keys[target] - keys[each]) % KEYS, each) for each in [peer, *neighbours[peer]])
        if closest == peer:
            return None
        peer, hops = closest, hops + 1
    return hops


def measure(history: Any, routes: int = 500) -> dict[str, float | None]:
    """The mean hops of the routes that arrive, and their share, over the samples after the warm-up.

    routes: number of random pairs in each sample
    """
    keys = [peer.key for peer in history.peers]
    found: list[int | None] = []
    for time in history.times:
        neighbours = history.neighbours(time)
        if time > history.warmup and len(neighbours) > 1:
            online = list(neighbours)
            found += [route(neighbours, keys, *random.sample(online, 2)) for _ in range(routes)]
    arrived = [hops for hops in found if hops is not None]
    return {
        "greedy-hops": fmean(arrived) if arrived else None,
        "greedy-arrived": len(arrived) / len(found) if found else None,
        "greedy-arrived-at-end": fmean(hops is not None for hops in found[-routes:]) if found else None,
    }
