"""Random neighbours, drawn once or in every epoch."""

import random
from typing import Any

reads: list[str] = []
ring = False


def choose(problem: Any, again: bool = True) -> list[int]:
    """Draws random neighbours.

    again: whether to draw them anew in each decision
    """
    keeps = not again and len(problem.current) == problem.k
    return list(problem.current) if keeps else random.sample(problem.candidates, min(problem.k, len(problem.candidates)))
