"""How fast do values mix?"""

import math
import random
from statistics import pvariance
from typing import Any

unit = "digits per sample"
better = "more"

# A float has 16 digits, and a variance is a square.
ALL_DIGITS = 32


def measure(history: Any) -> float | None:
    """How fast the variance of random values falls if, at each sample after the warm-up, each peer takes the mean of its own and its neighbours'."""
    values = {peer.number: random.gauss(0, 1) for peer in history.peers}
    times = [time for time in history.times if time > history.warmup]
    digits = 0.0
    for time in times:
        before = pvariance(values.values())
        values |= {
            peer: (values[peer] + sum(values[other] for other in others)) / (1 + len(others))
            for peer, others in history.neighbours(time).items()
        }
        after = pvariance(values.values())
        if after == 0:
            # The values are equal in all their digits. New ones show how the later samples mix.
            digits += ALL_DIGITS
            values = {peer: random.gauss(0, 1) for peer in values}
            continue
        digits += math.log10(before / after)
        # Rescaling keeps the differences from drowning in rounding errors.
        mean = sum(values.values()) / len(values)
        values = {peer: (value - mean) / math.sqrt(after) for peer, value in values.items()}
    return digits / len(times) if times else None
