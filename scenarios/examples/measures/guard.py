"""A peer with one random guard, as in Tor, which it keeps or replaces now and then."""

import random
from typing import Any

reads = ["link_ages"]
ring = False


def choose(problem: Any, minutes: float = 1e9) -> list[int]:
    """Keeps a random guard for some time.

    minutes: the age at which a guard is replaced
    """
    kept = [peer for peer in problem.current if problem.link_ages[peer] < 60 * minutes]
    return kept or [random.choice(problem.candidates)]
