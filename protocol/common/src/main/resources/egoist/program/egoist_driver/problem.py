"""What a policy gets in each call."""

from __future__ import annotations

import binascii
import difflib
import functools
import json
import math
import operator
import struct
import sys
import types
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from .channel import query
from .seeding import MASK, mixed

NO_LINK_ONWARD = 1 << 62
TIES_BY_ID = -(1 << 63)

# The source and the format of each input that a script may declare, as the Java class InputTraits describes them.
INPUTS = {name: (source, layout) for name, source, layout in (each.split(":") for each in sys.argv[1].split(","))}


def plain(value: Any) -> Any:
    """A copy of a letter's value. It refuses what JSON would silently change, such as keys that are numbers."""
    if value is None or isinstance(value, (str, int)):
        return value
    if isinstance(value, (list, tuple)):
        return [each if type(each) is int or type(each) is str else plain(each) for each in value]
    if isinstance(value, float):
        if not math.isfinite(value):
            raise ValueError(f"a letter's numbers must be finite, not {value}")
        return value
    if isinstance(value, Mapping):
        if not all(isinstance(key, str) for key in value):
            raise TypeError("the keys in a letter must be strings; pass ids as peers=[...], and their values as a list in the same order")
        return {key: plain(each) for key, each in value.items()}
    if type(value).__module__ == "numpy":
        return plain(value.tolist())
    raise TypeError(f"a letter may hold None, booleans, numbers, strings, lists and dictionaries, but no {type(value).__name__}")


def finite(value: Any, name: str) -> float:
    """Converts any kind of number, such as a bool or one of NumPy."""
    if isinstance(value, str) or not hasattr(value, "__float__") or not math.isfinite(value):
        raise ValueError(f"{name!r:.60} must be a finite number, not {value!r:.60}")
    return float(value)


class Problem:
    """All that a peer knows when it chooses its links. Read only.

    self, k, seed, current (its links now), members, candidates, memory, paths ("sum" or "narrowest"), and the declared
    inputs. Without a declaration those are weights (by peer, or None), costs (by candidate) and links (by peer, their costs).
    """

    _asked: dict[str, Any]
    _answer: dict[str, Any]
    _talks: bool
    links: Mapping[int, Mapping[int, int]]
    paths: str
    seed: int

    def __init__(self, known: dict[str, Any]) -> None:
        object.__setattr__(self, "__dict__", known)

    def __getattr__(self, name: str) -> Any:
        """Called only for an attribute that this problem lacks."""
        if name in INPUTS and INPUTS[name][0] != "OWN" and ("request" in self._asked or "letter" in self._asked):
            raise AttributeError(f"accept, review and receive cannot read problem.{name}; let choose keep what it needs in the memory")
        if name in INPUTS:
            raise AttributeError(f'problem.{name} is not declared; add "{name}" to the script\'s reads')
        near = difflib.get_close_matches(name, [*INPUTS, *(known for known in self.__dict__ if known[0] != "_")], n=1)
        raise AttributeError(f"a problem has no attribute '{name}'" + "".join(f"; did you mean '{each}'?" for each in near))

    def __setattr__(self, name: str, value: object) -> None:
        raise TypeError(f"a problem can only be read; problem.{name} cannot be set")

    @functools.cached_property
    def costs(self) -> Mapping[int, int]:
        """The cost of the link to each candidate. It is parsed on first use, because many scripts need only nearest()."""
        if "costs" not in self._asked:
            raise AttributeError  # then __getattr__ names the reason
        listed = self._asked["costs"]
        values = json.loads(listed) if isinstance(listed, str) else listed
        return types.MappingProxyType(dict(zip(self._asked["candidates"], values, strict=True)))

    def tell(self, peer: int, value: Any, peers: Iterable[int] = (), *, after: float | None = None) -> None:
        """Sends a letter once this call has succeeded. The receiver gets the peers under its own ids.

        A letter to problem.self is a timer, which arrives after that many seconds.
        """
        if not self._talks or "request" in self._asked:
            raise TypeError("only choose and receive can tell, in a script that has reads and receive(problem, sender, value, peers)")
        letter = {"to": operator.index(peer), "value": plain(value), "peers": list(map(operator.index, peers))}
        if after is not None:
            letter["after"] = finite(after, "after")
        self._answer.setdefault("letters", []).append(letter)

    def record(self, name: str, value: float) -> None:
        """Reports a number as a result, once this call has succeeded."""
        if "request" in self._asked:
            raise TypeError("only choose and receive can record")
        if not isinstance(name, str):
            raise TypeError(f"the name of a record must be a string, not {name!r:.60}")
        self._answer.setdefault("records", []).append((name, finite(value, name)))

    def nearest(self) -> list[int]:
        """The peers it may link to, best link first: least delay or load, most bandwidth."""
        self._answer["sorted"] = True  # asks Egoist to send the order with the next problem
        if "order" in self._asked:
            return list(self._asked["order"])
        sign = 1 if self.paths == "sum" else -1
        ranks = dict(self.costs)
        if self._asked.get("alike"):  # then the best link onward ranks them, as under load
            worst = sign * NO_LINK_ONWARD
            onward = {peer: self.links[peer].values() for peer in ranks}
            ranks = {peer: (min if sign > 0 else max)(costs, default=worst) for peer, costs in onward.items()}
        order = sorted(ranks, key=ranks.__getitem__, reverse=sign < 0)
        sorted_ranks = [ranks[peer] for peer in order]
        end = 0
        for at in [at for at, rank in enumerate(sorted_ranks[1:]) if rank == sorted_ranks[at]]:
            if at >= end:  # the first of equals
                end = at + 1
                while end < len(order) and sorted_ranks[end] == sorted_ranks[at]:
                    end += 1
                order[at:end] = sorted(order[at:end], key=self._place)
        return order

    def _place(self, peer: int) -> tuple[int, int]:
        """Order among equally good peers: another one for each deciding peer, or all would choose the same few."""
        ties = self._asked.get("ties", self._asked["self"])
        if ties == TIES_BY_ID:
            return 0, peer
        low = mixed(mixed(ties & MASK) + peer & MASK) & 0xFFFFFFFF
        return low - (1 << 32) if low >> 31 else low, peer

    def best_response(self, among: Iterable[int] | None = None, k: int | None = None) -> list[int]:
        """The links that Egoist's own engine would choose, optionally among these peers only."""
        ask: dict[str, Any] = {"ask": "best-response"}
        if among is not None:
            ask["among"] = [operator.index(peer) for peer in among]
        if k is not None:
            ask["k"] = operator.index(k)
        links: list[int] = self._ask(ask)
        return links

    def distances(self, hops: Iterable[int]) -> list[list[int | None]]:
        """For each of these peers the path costs from it to all peers, without links of one's own; None: no path."""
        rows: list[list[int | None]] = self._ask({"ask": "distances", "hops": [operator.index(hop) for hop in hops]})
        return rows

    def _ask(self, question: dict[str, Any]) -> Any:
        _ = self.links  # the engine reads them, so they must be declared
        return query({"turn": self._asked["turn"], **question})


def lateness(row: str | list[int | None]) -> tuple[float, ...]:
    """Converts one neighbour's times. A string packs them, with -1 for never."""
    if isinstance(row, list):
        return tuple(math.inf if time is None else time for time in row)
    data = binascii.a2b_base64(row)
    times = struct.unpack(f">{len(data) // 4}i", data)
    return tuple(math.inf if time < 0 else time for time in times) if b"\xff" * 4 in data else times


class Deliveries(dict[int, tuple[float, ...]]):
    """By neighbour, the lateness of each recent message. A peer that is not listed has delivered none."""

    def __init__(self, messages: int, rows: list[tuple[int, str | list[int | None]]]) -> None:
        super().__init__((peer, lateness(row)) for peer, row in rows)
        self.never = (math.inf,) * messages

    def __missing__(self, peer: int) -> tuple[float, ...]:
        return self.never


class Reported(dict[int, float]):
    """By member, a number such as that of its links. One that has not reported it is not listed, and has nan."""

    def __missing__(self, peer: int) -> float:
        return math.nan


# By format, how an input of a request is converted. Rows of links are missing, because requests hold only their changes.
# Problem.costs converts the costs.
CONVERSIONS: dict[str, Callable[[Any, dict[str, Any]], Any]] = {
    "FLAG": lambda flag, _: flag,
    "MICROS": lambda micros, _: micros / 1e6,
    "PEERS": lambda peers, _: tuple(peers),
    "PAIRS": lambda pairs, _: dict(pairs),
    "SPARSE_PAIRS": lambda pairs, _: Reported(pairs),
    "TIME_PAIRS": lambda pairs, _: {peer: micros / 1e6 for peer, micros in pairs},
    "SPARSE_TIME_PAIRS": lambda pairs, _: Reported((peer, micros / 1e6) for peer, micros in pairs),
    "VECTORS": lambda rows, _: {peer: tuple(row) for peer, row in rows},
    "ARRIVALS": lambda rows, asked: Deliveries(asked["messages"], rows),
}


def declared_inputs(asked: dict[str, Any]) -> dict[str, Any]:
    """Converts the inputs of a script with a declaration, apart from the costs and the links."""
    inputs: dict[str, Any] = {"candidates": tuple(asked["candidates"])}
    for name in asked.keys() & INPUTS.keys():
        if convert := CONVERSIONS.get(INPUTS[name][1]):
            value = convert(asked[name], asked)
            inputs[name] = types.MappingProxyType(value) if isinstance(value, dict) else value
    if "room" in asked:
        inputs["room"] = asked["room"]
    return inputs
