"""Brahms (Bortnikov, Gurevich, Keidar, Kliot and Shraer, 2008): a view of pushed, pulled and sampled peers, which attackers cannot fill."""

import random
from dataclasses import dataclass, field
from typing import Any

reads = ["keys"]
ring = False

PRIME = 2**61 - 1


@dataclass
class State:
    view: list[int] = field(default_factory=list)  # may repeat a peer, so there are often fewer than k links
    samplers: dict[int, tuple[int, int]] = field(default_factory=dict)  # by salt, the least hash so far and its peer
    pushed: list[int] = field(default_factory=list)
    pulled: list[int] = field(default_factory=list)
    asked: list[int] = field(default_factory=list)
    probed: int | None = None


def choose(problem: Any, history: float = 0.2) -> tuple[list[int], State]:
    """Brahms, whose view is the peer's links.

    history: the share of the view that comes from the samplers; pushes and pulls each fill half of the rest
    """
    last = problem.memory or first_state(problem)
    state = State(last.view, {salt: least for salt, least in last.samplers.items() if least[1] != last.probed})
    samples = [peer for _, peer in state.samplers.values()]
    half = max(1, int(problem.k * (1 - history) / 2))
    if not last.view or not problem.current:  # the first contacts
        state.view = random.sample(problem.candidates, min(problem.k, len(problem.candidates)))
        sample(problem, state, state.view)
    elif last.pulled and 0 < len(last.pushed) <= max(half, 2):  # more suggest an attack; a limit of 1 would shut newcomers out
        state.view = (draw(last.pushed, half) + draw(last.pulled, half) + draw(samples, problem.k))[: problem.k]
    for peer in draw(state.view, half):
        problem.tell(peer, "push")
    state.asked = draw(state.view, half)
    for peer in state.asked:
        problem.tell(peer, "pull")
    if samples:  # unless this peer answers, its samplers start anew in the next round
        state.probed = random.choice(samples)
        problem.tell(state.probed, "probe")
    return list(dict.fromkeys(state.view)), state


def receive(problem: Any, sender: int, value: Any, peers: list[int]) -> tuple[list[int], State]:
    state = problem.memory or first_state(problem)
    if sender == state.probed:
        state.probed = None
    if value == "probe":
        problem.tell(sender, "alive")
    elif value == "pull":
        problem.tell(sender, "view", peers=state.view)
    elif value == "push":
        state.pushed.append(sender)
        sample(problem, state, [sender])
    elif value == "view" and sender in state.asked:
        state.asked.remove(sender)
        others = [peer for peer in peers[: problem.k] if peer != problem.self]
        state.pulled += others
        sample(problem, state, others)
    return problem.current, state


def first_state(problem: Any) -> State:
    """The first view is the links that the peer starts with, such as those of game.start."""
    state = State(list(problem.current))
    sample(problem, state, state.view)
    return state


def sample(problem: Any, state: State, peers: list[int]) -> None:
    """Each of k samplers keeps the peer with the least hash, so a peer gains nothing by being named often."""
    for peer in peers:
        key = problem.keys[peer]
        while len(state.samplers) < problem.k:
            state.samplers[random.randrange(1, PRIME)] = (PRIME, peer)
        for salt, least in state.samplers.items():
            state.samplers[salt] = min(least, (salt * key % PRIME, peer))


def draw(peers: list[int], count: int) -> list[int]:
    """Draws entries at random, and repeats them only if there are too few."""
    return (random.sample(peers, len(peers)) * count)[:count]
