"""The history of a simulation, and the conversion of a measure's results."""

from __future__ import annotations

import bisect
import difflib
import gzip
import math
import numbers
import operator
import types
from array import array
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

KINDS = ("join", "leave", "open", "close", "refuse")
JOIN, LEAVE, OPEN, CLOSE = range(4)
MAX_VALUES = 10_000


class Event(NamedTuple):
    """A row of history.csv.gz. other is None if a peer joins or leaves."""

    time: float
    event: str
    peer: int
    other: int | None
    cause: str


class Peer(NamedTuple):
    """What never changes about a peer. k is the number of links that it may open, and weight its share of all weight."""

    number: int
    group: str
    place: str
    longitude: float | None
    latitude: float | None
    key: int
    k: int
    both_ways: bool
    weight: float
    columns: dict[str, str]


class Events(Sequence[Event]):
    """The events in order, stored by column in 18 bytes each."""

    def __init__(self, file: str) -> None:
        self.times, self.kinds, self.peers, self.others, self.causes = array("d"), array("B"), array("i"), array("i"), array("B")
        kinds = {name: number for number, name in enumerate(KINDS)}
        causes: dict[str, int] = {}
        with gzip.open(file, "rt", encoding="utf-8") as rows:
            next(rows)
            for row in rows:
                time, kind, peer, other, cause = row.rstrip().split(",")
                self.times.append(float(time))
                self.kinds.append(kinds[kind])
                self.peers.append(int(peer))
                self.others.append(int(other or -1))
                self.causes.append(causes.setdefault(cause, len(causes)))
        self.cause_names = list(causes)

    def __len__(self) -> int:
        return len(self.times)

    def __getitem__(self, at: Any) -> Any:
        if isinstance(at, slice):
            return [self[each] for each in range(len(self))[at]]
        other = self.others[at]
        return Event(self.times[at], KINDS[self.kinds[at]], self.peers[at], None if other < 0 else other, self.cause_names[self.causes[at]])

    def __iter__(self) -> Iterator[Event]:
        return map(self.__getitem__, range(len(self)))


class Record(NamedTuple):
    """A number that a peer's policy has recorded."""

    time: float
    peer: int
    value: float


class Records(Sequence[Record]):
    """The records of one name in order, stored by column in 24 bytes each."""

    def __init__(self, file: str | None, name: str) -> None:
        self.times, self.peers, self.values = array("d"), array("i"), array("d")
        self.of_peer: dict[int, array[int]] = {}
        if file is None:
            return
        with gzip.open(file, "rt", encoding="utf-8") as rows:
            next(rows)
            for row in rows:
                time, peer, its_name, value = row.split(",")
                if its_name == name:
                    self.of_peer.setdefault(int(peer), array("i")).append(len(self.times))
                    self.times.append(float(time))
                    self.peers.append(int(peer))
                    self.values.append(float(value))

    def __len__(self) -> int:
        return len(self.times)

    def __getitem__(self, at: Any) -> Any:
        if isinstance(at, slice):
            return [self[each] for each in range(len(self))[at]]
        return Record(self.times[at], self.peers[at], self.values[at])

    def latest(self, peer: int, since: float, until: float) -> float | None:
        """A peer's last value between two times."""
        own = self.of_peer.get(peer, array("i"))
        count = bisect.bisect_right(own, until, key=self.times.__getitem__)
        return self.values[own[count - 1]] if count and self.times[own[count - 1]] >= since else None


class History:
    """All that happened to the overlay of one simulation. Times are in seconds, and the state at a time includes its events."""

    def __init__(self, described: Mapping[str, Any], ask: Callable[[dict[str, Any]], Any]) -> None:
        self.warmup: float = described["warmup"]
        self.end: float = described["end"]
        self.times: tuple[float, ...] = tuple(described["times"])
        self.seed: int = described["seed"]
        self.pulls: bool = described["pulls"]
        self.peers = tuple(Peer(number, *row) for number, row in enumerate(described["peers"]))
        self.events = self._events = Events(described["file"])
        self._ask = ask
        self._rows: dict[int, array[float]] = {}
        # Each online peer and open link has the number of the event that began it. An event that ends one keeps that number.
        self._online: dict[int, int] = {}
        self._links: dict[tuple[int, int], int] = {}
        self._began = array("i", range(len(self._events)))
        self._applied = 0
        self._any_left = LEAVE in self._events.kinds
        self._described = described
        self._back: History | None = None
        self._records: dict[str, Records] = {}

    def __getattr__(self, name: str) -> Any:
        """Called only for an attribute that a history lacks."""
        known = [each for each in dir(self) if each[0] != "_"]
        near = "".join(f"did you mean '{each}'? " for each in difflib.get_close_matches(name, known, n=1))
        raise AttributeError(f"a history has no attribute '{name}'; {near}it has {', '.join(known)}")

    def online(self, time: float) -> list[int]:
        """The peers that are online, ascending."""
        self._go_to(time)
        return sorted(self._online)

    def links(self, time: float) -> list[tuple[int, int]]:
        """The open links as pairs of the peer that chose one and its far end, which may have left unnoticed."""
        self._go_to(time)
        return sorted(self._links)

    def neighbours(self, time: float) -> dict[int, list[int]]:
        """For each online peer, the online peers to which it can send. The far end of a two-way link sends while it holds the link."""
        found: dict[int, set[int]] = {peer: set() for peer in self.online(time)}
        for peer, other in (*self._links, *self._back_links(time)):
            if peer in found and other in found:
                sender, receiver = (other, peer) if self.pulls else (peer, other)
                found[sender].add(receiver)
        return {peer: sorted(others) for peer, others in found.items()}

    def _back_links(self, time: float) -> list[tuple[int, int]]:
        """The reverse directions of two-way links. Unless they were recorded, a far end holds the links that opened since it joined."""
        if "back_file" in self._described:
            self._back = self._back or History({**self._described, "file": self._described["back_file"], "peers": ()}, self._ask)
            return self._back.links(time)
        held = (link for link, opened in self._links.items() if opened > self._online.get(link[1], opened))
        return [(other, peer) for peer, other in held if self.peers[peer].both_ways]

    def cost(self, peer: int, other: int, time: float) -> float:
        """The true cost of a direct link in the unit of the results, such as ms; nan if there can be no such link."""
        self._check(time)
        if peer in self._rows and 0 <= other < len(self.peers):
            return self._rows[peer][other]
        answer = self._ask({"ask": "cost", "from": operator.index(peer), "to": operator.index(other), "time": float(time)})
        if "row" in answer:
            self._rows[peer] = array("d", (math.nan if cost is None else cost for cost in answer["row"]))
        return math.nan if answer["cost"] is None else float(answer["cost"])

    def records(self, name: str) -> Records:
        """The numbers that policies have recorded under a name, in order."""
        if name not in self._records:
            self._records[name] = Records(self._described.get("records_file"), name)
        return self._records[name]

    def values(self, name: str, time: float) -> dict[int, float]:
        """Each online peer's latest number of a name. A peer that has recorded none since it joined is left out."""
        records = self.records(name)
        # Nobody leaves a game, and a timer there may be due before the turn in which its peer joins.
        since = {peer: self._events.times[self._online[peer]] if self._any_left else 0 for peer in self.online(time)}
        latest = {peer: records.latest(peer, start, time) for peer, start in since.items()}
        return {peer: value for peer, value in latest.items() if value is not None}

    def _check(self, time: float) -> None:
        if not 0 <= time <= self.end:
            raise ValueError(f"the time {time} is outside the run, which lasts from 0 to {self.end} s")

    def _go_to(self, time: float) -> None:
        """Applies or undoes the events between the last time that was asked for and this one."""
        self._check(time)
        times = self._events.times
        while self._applied < len(times) and times[self._applied] <= time:
            self._toggle(self._applied)
            self._applied += 1
        while self._applied > 0 and times[self._applied - 1] > time:
            self._applied -= 1
            self._toggle(self._applied)

    def _toggle(self, at: int) -> None:
        """Joins alternate with departures, and openings with closings, so an event is its own inverse."""
        events = self._events
        if events.kinds[at] in (JOIN, LEAVE):
            self._toggle_in(self._online, events.peers[at], at)
        elif events.kinds[at] in (OPEN, CLOSE):
            self._toggle_in(self._links, (events.peers[at], events.others[at]), at)

    def _toggle_in(self, state: dict[Any, int], key: object, at: int) -> None:
        if key in state:
            self._began[at] = state.pop(key)
        else:
            state[key] = self._began[at]


def check_declarations(module: types.ModuleType) -> None:
    """Checks the variables unit and better, each of which is a text or a dictionary of texts by result."""
    for variable, allowed in (("unit", 'a text such as "s"'), ("better", '"less" or "more"')):
        declared = getattr(module, variable, {})
        for value in declared.values() if isinstance(declared, Mapping) else [declared]:
            if not isinstance(value, str) or (variable == "better" and value not in ("less", "more")):
                raise TypeError(f"{variable} must be {allowed}, or a dictionary with one for each result, not {value!r}")


def number(value: Any, name: str) -> float | None:
    """A value as JSON can hold it; None if it is missing or not finite."""
    if value is not None and (isinstance(value, (str, bytes)) or not hasattr(value, "__float__") or getattr(value, "ndim", 0) > 0):
        raise TypeError(f"'{name}' has the value {value!r:.60}; a measure returns a number, a dictionary of them, or a series")
    return float(value) if value is not None and math.isfinite(value) else None


def single(value: Any, name: str) -> float | str | None:
    """Like number, but infinity is a result, which JSON can hold only as text."""
    finite = number(value, name)
    if finite is None and value is not None and math.isinf(value):
        return "Infinity" if value > 0 else "-Infinity"
    return finite


def series(value: Any, name: str) -> list[tuple[float | None, float | None]]:
    """Converts pairs of a time and a value, or a dictionary of values by time."""
    pairs = list(value.items() if hasattr(value, "items") else value)
    if not all(hasattr(pair, "__len__") and len(pair) == 2 and not isinstance(pair, str) for pair in pairs):
        raise TypeError(f"the series '{name}' must be a list of pairs (time, value), or a dictionary of values by time")
    points = [(number(time, name), number(each, name)) for time, each in pairs]
    if len(dict(points)) < len(points):
        raise ValueError(f"the series '{name}' has two values for one time; a dictionary by time keeps the last")
    return points


def results(returned: Any, module: types.ModuleType, default_name: str) -> list[dict[str, Any]]:
    """Converts what a measure has returned. A result without a name gets that of the script."""
    named = isinstance(returned, Mapping) and not any(isinstance(key, numbers.Real) for key in returned)
    converted: list[dict[str, Any]] = []
    for name, value in returned.items() if named else [(default_name, returned)]:
        if not isinstance(name, str):
            raise TypeError(f"the name of a result must be a text, not {name!r}")
        is_series = isinstance(value, Iterable) and not isinstance(value, (str, bytes)) and getattr(value, "ndim", 1) > 0
        result: dict[str, Any] = {"name": name, **({"series": series(value, name)} if is_series else {"value": single(value, name)})}
        for variable in ("unit", "better"):
            declared = getattr(module, variable, "")
            result[variable] = declared.get(name, "") if isinstance(declared, Mapping) else declared
        converted.append(result)
    count = sum(len(result.get("series", [0])) for result in converted)
    if count > MAX_VALUES:
        raise ValueError(f"the results have {count} values, and {MAX_VALUES} are allowed; a series can use history.times")
    for variable in ("unit", "better"):
        declared = getattr(module, variable, "")
        unknown = declared.keys() - {result["name"] for result in converted} if isinstance(declared, Mapping) else ()
        if unknown:
            raise ValueError(f"{variable} names {min(unknown)!r}, which is not among the results; return None for a missing value")
    return converted
