"""The baseline for gossip protocols: each peer links to random first contacts, and keeps them even if they leave."""

import random
from typing import Any

reads: list[str] = []
ring = False


def choose(problem: Any) -> list[int]:
    """Random links that never change."""
    return problem.current or random.sample(problem.candidates, min(problem.k, len(problem.candidates)))


def receive(problem: Any, sender: int, value: Any, peers: list[int]) -> list[int]:
    """Never called, but only a policy that talks can run without upkeep."""
    return list(problem.current)
