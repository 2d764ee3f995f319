"""A measure that compares what probe.py was told with the history and the raw deliveries.

ROWS has a row for each input, with the ages that the reference allows. The result is how often each row was checked.
"""

import csv
import gzip
import json
import math
from collections import Counter, defaultdict
from collections.abc import Callable
from typing import Any

# Seconds without a speed-up: until a silent partner is dropped, and until an announcement has replaced the last one.
CRASH_LAG = 30.0
ANNOUNCEMENT_LAG = 35.0
# With full views, a peer reports the time of its first announcement as its start.
FIRST_ANNOUNCEMENT = 15.0
UNKNOWN_COST = 2**26 - 1
# A link's last pings, and the retransmissions per packet if none, or two to all of them are lost.
LOSS_WINDOW = 8
RESENT = [0, 0.155, 0.265, 0.414, 0.633, 1, 1.828, 3]


class Truth:
    """What really happened in a cell."""

    def __init__(self, history: Any, kind: str, speed_up: float, deliveries: str, link_ping: float) -> None:
        self.history, self.kind, self.speed_up, self.link_ping = history, kind, speed_up, link_ping
        self.game = kind.endswith("game")
        self.talks = False
        self.trip = 1e-5 if self.game else 1.0  # both ends of a link learn of a change within this time
        self.numbers = {peer.key: peer.number for peer in history.peers}
        self.spans: dict[tuple[int, int], list[list[Any]]] = defaultdict(list)
        self.sessions: dict[int, list[list[float]]] = defaultdict(list)
        for time, event, peer, other, cause in history.events:
            if event == "open":
                self.spans[peer, other].append([time, math.inf, ""])
            elif event == "close":
                self.spans[peer, other][-1][1:] = time, cause
            elif event == "join":
                self.sessions[peer].append([time, math.inf])
            elif event == "leave":
                self.sessions[peer][-1][1] = time
        self.accepted: dict[tuple[int, int], list[float]] = defaultdict(list)
        self.arrivals: dict[int, list[tuple[float, int]]] = defaultdict(list)
        self.told_until: dict[int, tuple[float, Any]] = defaultdict(lambda: (-1.0, None))
        if deliveries:
            with gzip.open(deliveries, "rt") as file:
                for row in csv.DictReader(file):
                    if row["time_ms"]:
                        self.arrivals[int(row["receiver"])].append((float(row["published_s"]) + float(row["time_ms"]) / 1e3, int(row["sender"])))

    def lag(self, seconds: float) -> float:
        return 0 if self.game else seconds / self.speed_up + self.trip

    def possible(self, peer: int, other: int, start: float, end: float) -> bool:
        """Whether either end may hold a link at some time of a period. A request may be accepted and then withdrawn, or its sender crash."""
        crashed = any(start - self.lag(CRASH_LAG) <= left <= end for _, left in self.sessions[peer])
        start -= self.lag(CRASH_LAG) if crashed else self.trip
        spans = [*self.spans[peer, other], *([time, time, ""] for time in self.accepted[peer, other])]
        return any(opened - self.trip <= end and closed >= start for opened, closed, _ in spans)

    def certain(self, peer: int, other: int, start: float, end: float) -> float | None:
        """When a link opened that both ends hold throughout a period."""
        for opened, closed, _ in self.spans[peer, other]:
            stays = any(joined <= opened - (0 if self.game else self.trip) and left > end + self.trip for joined, left in self.sessions[other])
            if opened + self.trip < start and closed - self.trip > end and stays:
                return float(opened)
        return None

    def carries(self, test: Callable[..., Any], peer: int, other: int, start: float, end: float) -> bool:
        both = self.history.peers[other].both_ways
        return test(peer, other, start, end) not in (None, False) or (both and test(other, peer, start, end) not in (None, False))

    def announced_after(self, peer: int, now: float) -> float:
        """The earliest time that a peer's last announcement describes. One from before an absence lasts until the first after it."""
        lag = self.lag(ANNOUNCEMENT_LAG)
        if self.game or any(joined + lag <= now < left for joined, left in self.sessions[peer]):
            return now - lag
        return max((left for joined, left in self.sessions[peer] if joined + lag <= left <= now), default=0) - lag

    def noticed_start(self, peer: int, since: float, now: float) -> float:
        """The latest restart that an observer must have noticed, or 0. With full views, it needs announcements from before and after it."""
        lag = 0 if self.kind == "partial" else self.lag(ANNOUNCEMENT_LAG)
        return max((joined for joined, left in self.sessions[peer][1:] if since + lag <= joined <= min(now, left) - lag), default=0)

    def has_cost(self, peer: int, other: int, micros: float, start: float, end: float) -> bool:
        """Whether a cost that was measured in a period is true. Pings to an absent peer are lost, which adds the time to resend."""
        true = self.history.cost(peer, other, 0) * 1000
        absent = self.link_ping and any(start - LOSS_WINDOW * self.link_ping - self.lag(CRASH_LAG) <= left <= end for _, left in self.sessions[other])
        allowed = [true + resent * (200_000 + 2 * true) for resent in (RESENT if absent else [0])]
        return micros > 0 and any(abs(micros - cost) <= (50_000 if self.kind == "live" else 2) for cost in allowed)


class Call:
    """One call of the probe, with the numbers that the peers have in the history."""

    def __init__(self, told: dict[str, Any], truth: Truth, origin: float) -> None:
        self.told, self.truth = told, truth
        self.number = {peer: truth.numbers[key] for peer, key in told["keys"]}
        self.me = self.number[told["self"]]
        self.now = self.start = self.end = told["time"] / truth.speed_up - origin
        if truth.game:  # a policy's clock shows the start of the epoch, and the first links precede the first turns
            epoch = truth.history.times[0]
            self.end = self.now + epoch * (told["turn"] + 1) / (len(truth.history.peers) + 1)
            self.start = self.end if self.now else 0
        self.joined = max(joined for joined, _ in truth.sessions[self.me] if joined <= self.end + truth.trip * (truth.kind == "live"))

    def peers(self, name: str) -> list[int]:
        return [self.number[peer] for peer in self.told[name]]

    def values(self, name: str) -> dict[int, Any]:
        return {self.number[peer]: value for peer, value in self.told[name]}


def keys(call: Call, truth: Truth) -> None:
    assert set(call.number) >= set(call.told["members"]) and len(set(call.number.values())) == len(call.number)
    assert truth.kind == "partial" or all(peer == number for peer, number in call.number.items())


def time(call: Call, truth: Truth) -> None:
    assert any(joined - truth.trip <= call.end <= left + truth.trip for joined, left in truth.sessions[call.me])


def groups(call: Call, truth: Truth) -> None:
    assert call.values("groups") == {peer: truth.history.peers[peer].group for peer in call.number.values()}


def in_links(call: Call, truth: Truth) -> None:
    told = call.peers("in_links")
    assert all(truth.possible(peer, call.me, call.start, call.end) for peer in told)
    known = call.peers("members") if call.told["call"] == "choose" and truth.kind in ("full", "live") else range(len(truth.history.peers))
    assert all(peer in told for peer in known if truth.certain(peer, call.me, call.start, call.end) is not None)
    if "room" in call.told and truth.history.peers[call.me].group != "hubs":
        assert call.told["room"] == 8 - truth.history.peers[call.me].k - len(told)


def link_ages(call: Call, truth: Truth) -> None:
    ages = call.values("link_ages")
    assert set(ages) >= {*call.peers("current"), *call.peers("in_links")}
    tolerance = truth.history.times[0] if truth.game else truth.trip
    for peer, age in ages.items():
        since = call.now - age / truth.speed_up
        pairs = (peer, call.me), (call.me, peer)
        starts = [call.now, *(span[0] for pair in pairs for span in truth.spans[pair]), *truth.accepted[pairs[0]]]
        assert age >= 0 and since >= max(call.joined, truth.noticed_start(peer, call.joined, call.now)) - tolerance, peer
        if any(-truth.trip <= since - joined <= truth.lag(ANNOUNCEMENT_LAG) for joined, _ in truth.sessions[peer][1:]):
            continue  # the age began when the restart was noticed
        assert any(abs(start - since) <= tolerance for start in starts), peer
        assert all(since <= opened + truth.trip for pair in pairs if (opened := truth.certain(*pair, call.start, call.end)) is not None), peer


def known_for(call: Call, truth: Truth) -> None:
    known = call.values("known_for")
    assert list(known) == call.peers("members")
    assert all(0 <= age / truth.speed_up <= call.now - call.joined + truth.trip for age in known.values())
    assert all(age / truth.speed_up <= call.now - truth.noticed_start(peer, call.joined, call.now) + truth.trip for peer, age in known.items())
    assert not truth.game or set(known.values()) == {call.told["time"]}


def uptime(call: Call, truth: Truth) -> None:
    told = call.values("uptime")
    if truth.game:
        assert set(told) >= set(call.peers("members")) and set(told.values()) == {call.told["time"]}
        return
    for peer, age in told.items():  # a report may be from before a restart, but then the restart must not have been noticed yet
        start = call.now - age / truth.speed_up
        assert any(-truth.trip <= start - joined <= truth.lag(FIRST_ANNOUNCEMENT) for joined, _ in truth.sessions[peer]), peer
        assert truth.kind == "partial" or start >= truth.noticed_start(peer, call.joined, call.now) - truth.trip, peer
    if call.told["call"] == "choose" and truth.kind == "partial" and not truth.talks:
        assert set(told) >= set(call.peers("candidates")) - {*call.peers("current"), *(call.peers("view") if "view" in call.told else [])} | {call.me}


def landmarks(call: Call, truth: Truth) -> None:
    """No path is shorter than the direct link to one and the same peer. LandmarksInputTest checks the exact paths."""
    told = call.values("landmarks")
    assert set(told) == {call.me, *call.peers("candidates"), *call.values("link_ages")}
    columns = [dict(zip(told, column, strict=True)) for column in zip(*told.values(), strict=True)]
    assert len(columns) <= 8
    slack = 50_000 if truth.kind == "live" else 3_000
    for column in columns:
        assert min(column.values()) < UNKNOWN_COST
        direct = ({peer: 1000 * truth.history.cost(peer, mark, 0) if peer != mark else 0 for peer in column} for mark in range(len(truth.history.peers)))
        assert any(all(column[peer] >= least[peer] - slack for peer in column) for least in direct), column


def partner_costs(call: Call, truth: Truth) -> None:
    assert all(truth.has_cost(call.me, peer, cost, call.start, call.end) for peer, cost in call.values("partner_costs").items())


def costs(call: Call, truth: Truth) -> None:
    told = call.values("costs")
    unmeasured = {peer for peer in call.peers("current") if truth.talks and not truth.game and told[peer] == UNKNOWN_COST}
    assert list(told) == call.peers("candidates") and all(truth.has_cost(call.me, peer, told[peer], call.start, call.end) for peer in told.keys() - unmeasured)


def nearest(call: Call, _: Truth) -> None:
    told = call.values("costs")
    assert [told[peer] for peer in call.peers("nearest")] == sorted(told.values())


def sample(call: Call, _: Truth) -> None:
    if "links" not in call.told:
        assert len(call.told["candidates"]) <= len(call.told["current"]) + max(5, call.told["k"] - len(call.told["current"]))


def view(call: Call, truth: Truth) -> None:
    true = [truth.history.cost(call.me, peer, 0) for peer in call.peers("view")]
    assert true == sorted(true) and len(true) <= (max(6, call.told["k"]) if truth.kind == "partial" else 0)


def links(call: Call, truth: Truth) -> None:
    for peer, row in call.told["links"]:
        for other, cost in row:
            if peer in call.number and other in call.number and cost < UNKNOWN_COST:
                pair = call.number[peer], call.number[other]
                start = truth.announced_after(pair[0], call.start)
                assert truth.carries(truth.possible, *pair, start, call.end) and (truth.has_cost(*pair, cost, start, call.end) or truth.has_cost(*pair[::-1], cost, start, call.end)), pair


def link_counts(call: Call, truth: Truth) -> None:
    everyone = range(len(truth.history.peers))
    for peer, count in call.values("link_counts").items():
        start = truth.announced_after(peer, call.start)
        known = call.number.values() if truth.kind in ("full", "live") else everyone
        least = sum(truth.carries(truth.certain, peer, other, start, call.end) for other in known)
        assert least <= count <= sum(truth.carries(truth.possible, peer, other, start, call.end) for other in everyone), (peer, least)


def weights(call: Call, truth: Truth) -> None:
    # With full views, a member without in-links has no weight while another peer is to link to it.
    told = {peer: weight for peer, weight in call.values("weights").items() if peer != call.me and (weight or truth.kind not in ("full", "live"))}
    shares = {round(weight / (3 if truth.history.peers[peer].group == "hubs" and truth.kind != "partial" else 1), -3) for peer, weight in told.items()}
    assert all(weight > 0 for weight in told.values()) and len(shares) <= 1, shares


def deliveries(call: Call, truth: Truth) -> None:
    told = call.values("deliveries")
    messages = [dict(zip(told, column, strict=True)) for column in zip(*told.values(), strict=True)]
    assert set(told) == {*call.peers("current"), *call.peers("in_links")}
    if truth.game:
        assert all(min(row) == math.inf or truth.carries(truth.possible, peer, call.me, call.start, call.end) for peer, row in told.items())
        assert all(min(message.values()) in (0, math.inf) for message in messages)
        return
    if truth.kind == "live":  # nodes write no raw deliveries
        assert all(lateness >= 0 for message in messages for lateness in message.values())
        return
    # Each message is told once, in order, with its first sender in the raw data as the earliest, if that is still listed.
    until, last = truth.told_until[call.me]
    raw = iter(sorted(arrival for arrival in truth.arrivals[call.me] if max(until, call.joined) < arrival[0] <= call.now + truth.trip))
    # The raw data leave out a receiver that was not online from a message's publication to its deadline.
    settled = any(joined + 3 < call.now - 3 * truth.history.times[0] and left > call.now + 6 for joined, left in truth.sessions[call.me])
    if settled and last != call.told and call.now < truth.history.end - 6:
        for message in messages:
            first = [peer for peer, lateness in message.items() if lateness == 0]
            until = next((time for time, sender in raw if sender in first or sender not in told), math.nan) if first else until
            assert not math.isnan(until), message
        truth.told_until[call.me] = until, call.told


def firsts(call: Call, _: Truth) -> None:
    told = call.values("firsts")
    assert list(told) == call.peers("current") and all(count >= 0 for count in told.values())
    if "deliveries" in call.told:
        rows = [call.values("deliveries")[peer] for peer in told]
        best = Counter(column.index(min(column)) for column in zip(*rows, strict=True) if min(column) < math.inf)
        assert list(told.values()) == [best[at] for at in range(len(rows))]


def silence(call: Call, truth: Truth) -> None:
    rows = [row for _, row in call.told.get("deliveries", [])]
    assert not call.told["silence"] if truth.game else not rows or call.told["silence"] == (not rows[0])


def review(call: Call, truth: Truth) -> None:
    for peer in call.peers("closed"):
        ends = [closed for opened, closed, _ in truth.spans[peer, call.me] if opened < call.end - truth.trip]
        assert not ends or min(ends[-1], truth.history.end) <= call.end + truth.trip or not truth.certain(peer, call.me, call.start, call.end)


def letters(call: Call, truth: Truth) -> None:
    sent, *named = call.told["value"]
    sender = call.number[call.told["sender"]]
    assert call.peers("named") == [truth.numbers[key] for key in named] and call.peers("named")[:2] == [call.me, sender]
    assert set(call.peers("candidates")) == {*call.peers("named"), *call.peers("current")} - {call.me}
    took = (call.told["time"] - sent) / truth.speed_up
    assert took == 0 if truth.game else truth.kind == "live" or -1e-5 <= took - truth.history.cost(sender, call.me, 0) / 1000 <= truth.trip


# The row of each input, and the attribute whose presence shows that a call was told it.
ROWS: dict[str, tuple[Callable[[Call, Truth], None], str]] = {
    **{row.__name__: (row, row.__name__) for row in (keys, time, groups, in_links, link_ages, known_for, partner_costs, costs, nearest)},
    **{row.__name__: (row, row.__name__) for row in (view, links, link_counts, weights, deliveries, firsts, silence, uptime, landmarks)},
    "sample": (sample, "costs"),
    "foremost": (view, "view"),
    "review": (review, "closed"),
    "letters": (letters, "named"),
}


def origin_of(log: list[dict[str, Any]], truth: Truth) -> float:
    """A node's clock starts in 1970. The first accepted request shows when the cell began on it."""
    first_open = min(span[0] for spans in truth.spans.values() for span in spans)
    return float(min(told["time"] for told in log if told.get("accepted")) / truth.speed_up - first_open) if truth.kind == "live" else 0


def measure(history: Any, log: str = "", kind: str = "", speed_up: float = 1.0, raw: str = "", timed: bool = True, link_ping: float = 0.0) -> dict[str, int]:
    """Checks each logged call.

    timed: whether to check the rows that rest on the time of a call, which a busy machine distorts in a live cell
    link_ping: the seconds between two pings that measure a link's loss, or 0
    """
    truth = Truth(history, kind, speed_up, raw, link_ping)
    with open(log) as file:
        lines = [json.loads(line) for line in file]
    turn = 0
    for told in lines:  # in a game, requests and letters belong to the turn of the last decision
        turn = told["turn"] = told["self"] if told["call"] == "choose" else turn
    origin = origin_of(lines, truth)
    truth.talks = any("named" in told for told in lines)
    if not timed:
        truth.trip = 1e6
    calls = [Call(told, truth, origin) for told in lines if told["time"] / speed_up - origin < history.end - (0 if truth.game else 1)]
    for call in calls:
        if call.told.get("accepted"):
            truth.accepted[call.number[call.told["requester"]], call.me].append(call.end)
    checked: Counter[str] = Counter()
    for call in calls:
        for name, (row, attribute) in ROWS.items():
            if attribute in call.told and (timed or name not in ("deliveries", "costs", "partner_costs", "links")):
                try:
                    row(call, truth)
                except AssertionError as error:
                    raise AssertionError(f"{name} of peer {call.me} at {call.end}: {error} in {call.told}") from error
                checked["checked-" + name] += 1
    return dict(checked)
