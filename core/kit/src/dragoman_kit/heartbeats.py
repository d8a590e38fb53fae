"""When a Lease or a NodeReport was last renewed.

Its ``renewTime`` is by the writer's clock, which may be off. The API server records the same write in ``managedFields``
by its own clock, and shows that clock in the ``Date`` header of each answer.
"""

import math
from dataclasses import dataclass
from datetime import datetime

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.timestamps import parse_time

__all__ = ["Heartbeat"]


@dataclass(frozen=True, slots=True)
class Heartbeat:
    """The last renewal of a Lease or a NodeReport."""

    time: float = -math.inf
    """In seconds since the epoch."""
    is_server_time: bool = False
    """Whether ``time`` is by the API server's clock. If not, the writer's wrong clock may be why it looks old."""

    @classmethod
    def of(cls, body: JsonObject, *path: str) -> Heartbeat:
        """Read the ``renewTime`` below ``path``, such as ``"spec"`` for a Lease. A missing one is infinitely old."""
        written = parse_time(text_at(body, *path, "renewTime"))
        if written is None:
            return cls()

        keys = [f"f:{key}" for key in path]
        for entry in objects_at(body, "metadata", "managedFields"):
            fields = object_at(entry, "fieldsV1")
            recorded = parse_time(text_at(entry, "time"))
            # An entry has one time for all its fields. Before 0.1.5, two agents of a node could have their renewTimes
            # in one entry, whose time then says nothing about either.
            is_only_renewal = "f:renewTime" in object_at(fields, *keys) and _count_renewals(fields) == 1
            if recorded is not None and is_only_renewal:
                return cls(recorded, is_server_time=True)
        return cls(written)

    def age(self, now: datetime) -> float:
        """Return the seconds since then.

        ``now`` should be ``ClusterReader.server_time`` from before the object was read. With a later time, a slow read
        would make a healthy writer look late.
        """
        return now.timestamp() - self.time


def _count_renewals(fields: JsonObject) -> int:
    own = 1 if "f:renewTime" in fields else 0
    return own + sum(_count_renewals(object_at(fields, key)) for key in fields)
