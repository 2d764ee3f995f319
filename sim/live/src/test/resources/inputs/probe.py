"""A policy that declares every input, and writes down what it is told."""

import json
import os
import random
from collections.abc import Mapping
from typing import Any

both_ways = False
ring = False
TALKS = False

LEAN = {"sample": 5, "link_counts": True, "weights": True, "in_links": True, "partner_costs": True, "firsts": 20, "time": True}
LEAN |= {"link_ages": True, "known_for": True, "keys": True, "groups": True, "silence": True, "review": True}
LEAN |= {"landmarks": 8, "uptime": True}
ALL = LEAN | {"costs": True, "nearest": 1, "view": 6, "foremost": 2, "links": True, "deliveries": 20}
ATTRIBUTES = ("self", "k", "members", "current", "candidates", "room", *ALL)


def reads(lean: bool, live: bool) -> dict[str, Any]:
    """A large game poses shortlists only to a policy without the costly inputs, and nodes have no groups."""
    return {name: value for name, value in (LEAN if lean else ALL).items() if not (live and name == "groups")}


def plain(value: Any) -> Any:
    return [[key, plain(each)] for key, each in value.items()] if isinstance(value, Mapping) else value


def write(problem: Any, log: str, **more: Any) -> None:
    told = {name: plain(getattr(problem, name)) for name in ATTRIBUTES if name != "nearest" and hasattr(problem, name)}
    if "costs" in told:
        told["nearest"] = problem.nearest()
    file = os.open(log, os.O_WRONLY | os.O_APPEND | os.O_CREAT)
    os.write(file, json.dumps(told | more).encode() + b"\n")
    os.close(file)


def choose(problem: Any, log: str = "", lean: bool = False, live: bool = False) -> list[int]:
    """Replaces a random link in every other decision."""
    write(problem, log, call="choose")
    kept = random.sample(problem.current, len(problem.current))[: problem.k - random.randrange(2)]
    others = [peer for peer in problem.candidates if peer not in problem.current]
    random.shuffle(others)
    for peer in others[: 2 * TALKS]:
        named = [peer, problem.self, *kept]
        problem.tell(peer, [problem.time, *(problem.keys[each] for each in named)], named)
    return [*kept, *others][: problem.k]


def on_letter(problem: Any, sender: int, value: Any, peers: list[int], log: str) -> list[int]:
    """Sometimes links to the sender. The test renames this function to make the probe talk."""
    write(problem, log, call="receive", sender=sender, value=value, named=peers)
    return list(dict.fromkeys([sender] * (random.random() < 0.3) + list(problem.current)))[: problem.k]


def accept(problem: Any, peer: int, log: str) -> bool | list[int]:
    answer: bool | list[int] = problem.room > 0 or (random.random() < 0.5 and [random.choice(problem.in_links)])
    write(problem, log, call="accept", requester=peer, accepted=bool(answer))
    return answer


def review(problem: Any, log: str) -> list[int]:
    closed = list(problem.in_links[:1]) if random.random() < 0.1 else []
    write(problem, log, call="review", closed=closed)
    return closed
