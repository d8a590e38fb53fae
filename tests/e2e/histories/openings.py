"""The first steps of some histories: sequences that matter, and that random steps seldom take in this order."""

from collections.abc import Mapping
from typing import NamedTuple


class Step(NamedTuple):
    """An edit of the network or a new MTU of its parent, and the pods that end and start afterwards."""

    edit: Mapping[str, object] = frozendict()
    parent_mtu: int = 0
    ending: tuple[str, ...] = ()
    starting: tuple[str, ...] = ()


class Opening(NamedTuple):
    network: Mapping[str, object]
    """The fields of the first ``Network``."""
    steps: tuple[Step, ...]
    """The first of them creates the network, so only its pods count."""


_MTU_DIP = Opening(
    {"is_definition": False, "manager": "macvlan", "mtu": 9000},
    (Step(starting=("web",)), Step(parent_mtu=1300), Step(parent_mtu=9000)),
)
_RENAMED_DEFINITION = Opening(
    {"is_definition": True, "manager": "macvlan"},
    # Most addresses are in use, so a pool that does not skip them soon assigns one again.
    (
        Step(starting=("db", "cache", "web", "extra1", "extra2", "extra3")),
        Step({"name": "blue"}, starting=("extra4",)),
        Step({"name": "red"}, ending=("extra1", "extra2", "extra3", "extra4")),
    ),
)
_DELETED_STABLE_POOL = Opening(
    {"is_definition": False, "manager": "macvlan", "stable": True},
    (
        Step(starting=("db", "cache")),
        Step(ending=("db",)),
        Step({"pool_exists": False}, ending=("cache",)),
        Step({"pool_exists": True}, starting=("cache", "db")),
    ),
)
_BY_LAST_DIGIT = {0: _MTU_DIP, 1: _RENAMED_DEFINITION, 2: _DELETED_STABLE_POOL}


def of(seed):
    """Return the opening of a history, or None if all its steps are random."""
    return _BY_LAST_DIGIT.get(seed % 10)
