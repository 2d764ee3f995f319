"""The policy of the guide "Write a policy"."""

from typing import Protocol


class Problem(Protocol):
    """The part of a problem that this policy reads."""

    k: int

    def nearest(self) -> list[int]: ...


def choose(problem: Problem) -> list[int]:
    """One link to the nearest peer, the others spread from near to far."""
    peers = problem.nearest()
    rest = peers[1:]
    far = min(problem.k, len(peers)) - 1
    return peers[:1] + [rest[(2 * i + 1) * len(rest) // (2 * far)] for i in range(far)]
