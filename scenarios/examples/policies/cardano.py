"""The churn of Cardano's peer selection governor. The built-in twin is cardano."""

import random
from typing import Any

reads = {"firsts": 180, "in_links": True}
both_ways = True
ring = False


def choose(problem: Any, churn: float = 0.2) -> list[int]:
    """Random peers replace the neighbours that deliver the fewest blocks first.

    churn: share of the links replaced in each epoch, at least one
    """
    ranked = random.sample(problem.current, len(problem.current))
    ranked.sort(key=problem.firsts.__getitem__, reverse=True)
    dropped = max(1, int(churn * problem.k)) if len(ranked) == problem.k else 0
    others = [peer for peer in problem.candidates if peer not in problem.current]
    random.shuffle(others)
    others.sort(key=problem.in_links.__contains__)
    return list(dict.fromkeys([*ranked[: len(ranked) - dropped], *others, *ranked]))[: problem.k]
