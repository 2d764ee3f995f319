"""Newscast (Voulgaris, Jelasity and van Steen, 2003): two peers merge their caches, and both keep the freshest entries."""

import random
from typing import Any

reads = ["time"]
ring = False

# The memory: when each neighbour wrote its entry, by this peer's clock.
Cache = dict[int, float]


def choose(problem: Any) -> tuple[list[int], Cache]:
    """Newscast, whose cache is the peer's links."""
    cache = recall(problem)
    if not cache or not problem.current:  # the first contacts, dated back so that they displace no real entry
        contacts = random.sample(problem.candidates, min(problem.k, len(problem.candidates)))
        cache = dict.fromkeys(contacts, problem.time - 3600)
    if cache:
        send(problem, random.choice(list(cache)), "request", cache)
    return list(cache), cache


def receive(problem: Any, sender: int, value: Any, peers: list[int]) -> tuple[list[int], Cache]:
    cache = recall(problem)
    kind, *ages = value
    if kind == "request":
        send(problem, sender, "reply", cache)
    for peer, age in zip(peers, ages, strict=True):
        written = problem.time - age / 1000
        cache[peer] = max(written, cache.get(peer, written))
    cache[sender] = problem.time
    cache.pop(problem.self, None)
    freshest = sorted(cache, key=lambda peer: (-cache[peer], random.random()))[: problem.k]
    # No entry may stay in the future when the clock has been set back.
    return freshest, {peer: min(cache[peer], problem.time) for peer in freshest}


def recall(problem: Any) -> Cache:
    """The first cache is the links that the peer starts with, such as those of game.start."""
    return problem.memory or dict.fromkeys(problem.current, problem.time - 3600)


def send(problem: Any, peer: int, kind: str, cache: Cache) -> None:
    """Sends ages in milliseconds instead of times, because the peers' clocks may differ."""
    ages = [max(0, round(1000 * (problem.time - written))) for written in cache.values()]
    problem.tell(peer, [kind, *ages], peers=list(cache))
