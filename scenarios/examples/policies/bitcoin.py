"""Bitcoin: random neighbours, kept until they leave. The built-in twin is bitcoin, which also has most-links: 125."""

import random
from typing import Any

reads = ["in_links"]
both_ways = True
ring = False


def choose(problem: Any) -> list[int]:
    """Random neighbours, kept until they leave."""
    others = [peer for peer in problem.candidates if peer not in problem.current]
    random.shuffle(others)
    if problem.current:  # the first links are all dialled at once, but a later one to a partner would be wasted
        others.sort(key=problem.in_links.__contains__)
    return [*problem.current, *others][: problem.k]
