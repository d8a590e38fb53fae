"""The fast path accepts only what pydantic accepts, with the same result."""

import enum
import itertools
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, make_dataclass
from pathlib import Path
from typing import Annotated, Any, Literal

import pydantic
import pytest

from dragoman.schema import decode, plain, strict
from dragoman_hookspecs import InvalidConfig


class Mode(enum.StrEnum):
    ON = "on"


@dataclass(frozen=True)
class Port:
    vlan_id: int
    name: str = ""

    def __post_init__(self):
        if self.vlan_id == 0:
            raise InvalidConfig.at("vlanId", "must not be 0")


LEAVES = [str, int, bool, float, Path, Mode, Literal["on"], Port, Any]
CONTAINERS = [
    each
    for leaf in LEAVES
    for each in (tuple[leaf, ...], list[leaf], frozenset[leaf], Sequence[leaf], Mapping[str, leaf])
]
UNIONS = [one | other for one, other in itertools.combinations([*LEAVES, tuple[str, ...], list[int], None], 2)]
PORTS = [{}, {"vlanId": 1}, {"vlanId": 0}, {"vlanId": True}, {"vlan_id": 1}, {"vlanId": 1, "other": 1}]
SCALARS = [None, True, 0, 1, 2**70, 1.0, 1.5, "", "1", "on", *PORTS]
JSON = [[], *SCALARS, *([each, each] for each in SCALARS), *({"key": each} for each in SCALARS)]
OBJECTS = [Mode.ON, Port(1), Port("1"), Port(1, None), b"on", "on", 1, True]
INSTANCES = [*JSON, {1: "on"}, *OBJECTS, *(wrap([each]) for each in OBJECTS for wrap in (tuple, list, set, frozenset))]


def accepted(values, **options):
    for hint, value in itertools.product([*LEAVES, *CONTAINERS, *UNIONS], values):
        try:
            yield hint, value, plain.converter(hint, **options)(value)
        except plain.Undecided:
            continue


def test_decoded_values_equal_those_of_pydantic():
    cases = list(accepted(JSON))
    assert {hint for hint, _, _ in cases} >= {*LEAVES, *CONTAINERS}
    for hint, value, result in cases:
        assert repr(result) == repr(strict.decode(hint, value)), (hint, value)


def test_accepted_instances_pass_pydantic():
    cases = list(accepted(INSTANCES, instances=True))
    assert (tuple[Port, ...], (Port(1),), (Port(1),)) in cases
    assert [(hint, value) for hint, value, _ in cases if strict.type_errors(hint, value)] == []


def _refuse(_cls, _value):
    raise ValueError("too small")


@pytest.mark.parametrize(
    ("spec", "namespace"),
    [
        ((Annotated[int, pydantic.Field(ge=5)],), {}),
        ((int, pydantic.Field(default=5, ge=5)), {}),
        ((int, field(default=5, metadata={"ge": 5})), {}),
        ((int,), {"check": pydantic.field_validator("count")(classmethod(_refuse))}),
    ],
)
def test_a_plugins_pydantic_constraints_apply_every_time(spec, namespace):
    settings = make_dataclass("Settings", [("count", *spec)], namespace=namespace, frozen=True)
    for _ in range(2):
        with pytest.raises(InvalidConfig, match="count"):
            decode(settings, {"count": 1})


def test_the_agent_and_the_standard_plugins_need_no_pydantic():
    script = """if True:
        import sys
        from importlib.metadata import entry_points
        import dragoman.app.startup, dragoman.config, dragoman_hookspecs as api
        from dragoman import schema

        for entry in entry_points(group="dragoman.plugins"):
            for each in loaded if isinstance(loaded := entry.load(), tuple) else (loaded,):
                schema.decode(each.settings, {})
                schema.check_schema(getattr(each, "parameters", None) or api.Parameters)
        schema.cast(dragoman.config.Settings, ["nodeName"], "node-1")
        schema.decode(dragoman.config.Settings, {})
        for name in "Inventory Prepared Attached Recovered Metadata ContainerEdits AssignedAddresses".split():
            schema.type_errors(list[getattr(api, name)], [])
        print("pydantic" in sys.modules)
    """
    assert subprocess.check_output([sys.executable, "-c", script], text=True) == "False\n"
