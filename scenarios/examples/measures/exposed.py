"""Who was ever linked to an attacker?"""

from typing import Any


def measure(history: Any, group: str = "attackers") -> dict[str, Any]:
    """The share of the honest peers that have ever opened a link to an attacker, and of those that have one at the end.

    group: the group of the attackers
    """
    attackers = {peer.number for peer in history.peers if peer.group == group}
    honest = len(history.peers) - len(attackers)
    first: dict[int, float] = {}
    for event in history.events:
        if event.event == "open" and event.other in attackers and event.peer not in attackers:
            first.setdefault(event.peer, event.time)
    last = {peer for peer, other in history.links(history.end) if other in attackers and peer not in attackers}
    return {
        "ever-exposed": len(first) / honest,
        "exposed-at-end": len(last) / honest,
        "exposed-so-far": {time: sum(since <= time for since in first.values()) / honest for time in history.times},
    }
