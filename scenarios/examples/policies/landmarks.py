"""Best response by the distances to a few landmarks. The built-in twin is bounded-best-response."""

import math
from typing import Any

reads = {"sample": 60, "landmarks": 64, "in_links": True, "partner_costs": True}
both_ways = True
ring = False


def choose(problem: Any) -> list[int]:
    """Gives each link in turn to the peer that leaves the least sum of distances to the landmarks."""
    mine = problem.landmarks[problem.self]
    offers = {}
    for peer, cost in {**problem.costs, **problem.partner_costs}.items():
        # A path that may lead back through this peer counts a quarter more.
        offers[peer] = [cost + far + (far // 4 if far > own + cost * 0.9 else 0) for far, own in zip(problem.landmarks[peer], mine, strict=True)]
    links = list(problem.current)
    for old in [None] * (problem.k - len(links)) + links:
        links = [peer for peer in links if peer != old]
        others = [*links, *problem.in_links]
        least = [min((offers[peer][at] for peer in others if peer in offers), default=math.inf) for at in range(len(mine))]
        free = [peer for peer in problem.candidates if peer == old or peer not in others]
        # A new link must save 0.3 %.
        links += sorted(free, key=lambda peer: (1 + sum(map(min, least, offers[peer]))) * (1 if peer == old else 1.003))[:1]
    return links
