"""Upper bounds for memberlist's failure detection time, derived from its formulas."""

import math

# name: (probe interval s, indirect checks, suspicion mult, suspicion max timeout mult)
_TIMING = {"local": (1.0, 1, 3, 6), "lan": (1.0, 3, 4, 6)}


def suspicion(timing, nodes):
    """Returns the (minimum, maximum) suspicion timeout in seconds for `nodes` known nodes."""
    interval, _, mult, longest = _TIMING[timing]
    shortest = mult * math.trunc(1000 * max(1.0, math.log10(max(1, nodes)))) * interval / 1000
    confirmations = mult - 2
    if nodes - 2 < confirmations:
        return shortest, shortest
    return shortest, longest * shortest


def suspect_within(timing, nodes):
    """Returns the maximum time in seconds until a dead node is suspected.

    The probe order is reshuffled after each pass, so the node is probed within two passes. Each
    missed nack can raise the health score by one, which lengthens the probe interval."""
    interval, indirect, _, _ = _TIMING[timing]
    return (2 * (nodes - 1) + 1) * interval * (1 + indirect)


def dead_within(timing, nodes):
    """Returns the worst-case time in seconds until a node is declared dead (unconfirmed
    suspicion)."""
    return suspect_within(timing, nodes) + suspicion(timing, nodes)[1]
