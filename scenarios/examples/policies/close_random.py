"""Close + random (CougaR, Kolyvas and Voulgaris, DEBS 2022). The built-in twin is close-random."""

import random
from typing import Any

both_ways = True
ring = False


def reads(k: int, close: float) -> dict[str, int]:
    """With partial views, the count selects a search for that many near peers."""
    return {"nearest": int(close * k + 0.5), "in_links": True}


def choose(problem: Any, close: float = 0.5) -> list[int]:
    """Some links to the closest peers, the others to random ones.

    close: share of the links to the closest
    """
    free = [peer for peer in problem.nearest() if peer in problem.current or peer not in problem.in_links]
    closest = free[: int(close * problem.k + 0.5)] if problem.current else []  # like its twin, a newcomer starts at random
    wanted = [*closest, *problem.current, *random.sample(free, len(free)), *problem.candidates]
    return list(dict.fromkeys(wanted))[: problem.k]
