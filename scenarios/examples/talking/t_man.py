"""T-Man (Jelasity, Montresor and Babaoglu, 2009): neighbours send each other the peers that the other ranks best."""

import random
from typing import Any

reads = ["keys"]
ring = False

# The memory: the key of each known peer, and for how many more rounds to ignore gossip about each failed one.
Memory = tuple[dict[int, int], dict[int, int]]


def best(view: dict[int, int], key: int, count: int) -> list[int]:
    """The ranking, which defines the topology: the successors and predecessors of a key on a circle."""
    circle = sorted((peer for peer in view if view[peer] != key), key=lambda peer: (view[peer] - key) % 2**53)
    del circle[(count + 1) // 2 : max(0, len(circle) - count // 2)]
    return circle


def choose(problem: Any, entries: int = 10) -> tuple[list[int], Memory]:
    """T-Man, which here sorts the peers into a circle by their keys.

    entries: the number of peers in a letter
    """
    view, failed = recall(problem)
    if not view:  # the first contacts
        view = {peer: problem.keys[peer] for peer in random.sample(problem.candidates, min(entries, len(problem.candidates)))}
    links = best(view, problem.keys[problem.self], problem.k)
    if links:
        partner = random.choice(links)
        problem.tell(partner, "request", peers=best(view, view[partner], entries))
    return links, (view, {peer: rounds - 1 for peer, rounds in failed.items() if rounds > 1})


def receive(problem: Any, sender: int, value: Any, peers: list[int], entries: int) -> tuple[list[int], Memory]:
    view, failed = recall(problem)
    if value == "request":
        problem.tell(sender, "reply", peers=best(view, problem.keys[sender], entries))
    failed.pop(sender, None)
    view.update({peer: problem.keys[peer] for peer in [sender, *peers] if peer != problem.self and peer not in failed})
    return best(view, problem.keys[problem.self], problem.k), (view, failed)


def recall(problem: Any) -> Memory:
    """Returns the memory without the neighbours whose links have failed, which would otherwise rank best for ever."""
    memory: Memory = problem.memory or ({peer: problem.keys[peer] for peer in problem.current}, {})
    view, failed = memory
    for peer in best(view, problem.keys[problem.self], problem.k):
        if peer not in problem.current:
            del view[peer]
            failed[peer] = 10
    return view, failed
