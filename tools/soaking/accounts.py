# SPDX-License-Identifier: Apache-2.0
"""Reads the outages that a node reports; duet-events(7) has the format."""

import json
from datetime import datetime

from .record import Reported

COMMAND = "duet events --output-format=json"


def read(text: str, origin: float) -> tuple[list[Reported], list[Reported]]:
    """The outages in the output of COMMAND, in seconds since the wall-clock time `origin`; then those whose end Duet
    does not know. These tell no length, so they count as unreported."""
    def since_origin(time: str) -> float:
        return round(datetime.fromisoformat(time).timestamp() - origin, 3)

    def in_state(*states: str) -> list[Reported]:
        return [Reported(one["service"], since_origin(one["down"]), since_origin(one["up"]) if one["up"] else None)
                for incident in incidents for one in incident["services"] if one["state"] in states]

    incidents = json.loads(text).get("incidents", [])
    return in_state("served", "down"), in_state("unknown")
