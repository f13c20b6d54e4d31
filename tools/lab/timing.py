# SPDX-License-Identifier: Apache-2.0
"""Times in tests. A busy machine adds to any time, so only `tools/bench --limits` judges them.

tests/figure.hpp does the same for the tests in C++."""

import os

SWITCH = "DUET_EXACT_LIMITS"  # the environment variable that `tools/bench --limits` sets
JUDGED = bool(os.environ.get(SWITCH))
_HANG = 60  # seconds beyond its limit after which a wait has hung
_recorded: dict[str, list[float]] = {}


def timeout(limit: float) -> float:
    """How long to wait for something that takes at most `limit` seconds on an idle machine."""
    return limit if JUDGED else limit + _HANG


def record(name: str, seconds: float, limit: float | None = None) -> None:
    """Keeps a measured time for print_table(), and holds it to its limit if times are judged."""
    _recorded.setdefault(name, []).append(seconds)
    if JUDGED and limit is not None and seconds > limit:
        raise AssertionError(f"{name}: {seconds:.3f} s, limit {limit:.3f} s")


def figure(name: str, seconds: float, limit: float | None = None) -> None:
    """Prints a measured time and records it."""
    print(f"      {name}: {seconds * 1000:.0f} ms" + (f" (limit {limit * 1000:.0f} ms)" if limit else ""), flush=True)
    record(name, seconds, limit)


def print_table() -> None:
    """Prints all recorded times."""
    if _recorded:
        print("\nmeasured (median, worst, in ms):")
    for name, values in _recorded.items():
        ordered = sorted(values)
        print(f"  {ordered[len(ordered) // 2] * 1000:8.0f} {ordered[-1] * 1000:8.0f}  {name}")
