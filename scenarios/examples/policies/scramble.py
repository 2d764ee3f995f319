"""SCRamble (Kolyvas et al., ICDCN 2026). The built-in twin is scramble."""

import math
import random
from typing import Any

both_ways = True
ring = False


def reads(k: int, close: float) -> dict[str, int]:
    """With partial views, the count of "nearest" selects a search for that many near peers."""
    return {"nearest": int(close * k + 0.5), "deliveries": 100, "in_links": True}


def choose(problem: Any, close: float = 0.34, explored: float = 0.33) -> list[int]:
    """The closest peers, and scored ones of which the worst are replaced.

    close: share of the links to the closest
    explored: share of the links of which half are replaced
    """
    free = [peer for peer in problem.nearest() if peer in problem.current or peer not in problem.in_links]
    closest = free[: int(close * problem.k + 0.5)]
    scored = [peer for peer in problem.current if peer not in closest]
    kept = scored
    if len(closest) + len(scored) >= problem.k and scored and problem.deliveries[scored[0]]:
        earned = dict.fromkeys(scored, 0.0)
        for times in zip(*(problem.deliveries[peer] for peer in scored), strict=True):
            order = sorted(times)
            if len(order) > 1 and order[1] < math.inf:  # the fastest neighbour earns its lead over the next
                earned[scored[times.index(order[0])]] += order[1] - order[0]
        fresh = math.ceil(max(1, int(explored * problem.k + 0.5)) / 2)
        scored = sorted(scored, key=earned.__getitem__, reverse=True)
        kept = scored[: max(0, problem.k - len(closest) - fresh)]
    others = [peer for peer in problem.candidates if peer not in problem.current]
    random.shuffle(others)
    others.sort(key=problem.in_links.__contains__)
    return list(dict.fromkeys([*closest, *kept, *others, *scored]))[: problem.k]
