"""A null or an empty list in a field that restricts is an error, and never reads as "no restriction"."""

from collections.abc import Mapping
from dataclasses import dataclass, field

import pytest

from dragoman_hookspecs import InvalidConfig
from dragoman_kit import schema
from dragoman_kit.host import Selector


@dataclass(frozen=True, kw_only=True)
class Limits:
    ports: tuple[int, ...] = field(default=(), metadata=schema.NOT_EMPTY)
    users: tuple[str, ...] | None = field(default=None, metadata=schema.NOT_NULL)


@dataclass(frozen=True, kw_only=True)
class Rule:
    name: str = ""
    serves: bool = False
    limits: Limits | None = None

    @classmethod
    def if_empty(cls, rest):
        return rest | {"serves": False}


@dataclass(frozen=True, kw_only=True)
class Rules:
    rules: Mapping[str, tuple[Rule, ...]] = field(default_factory=dict)


@pytest.mark.parametrize("limits", [{"ports": None}, {"ports": []}, {"users": None}])
def test_empty_value_closes_the_nearest_object_that_can_be_closed(limits):
    data = {"rules": {"red": [{"name": "a", "serves": True}, {"name": "b", "serves": True, "limits": limits}]}}

    assert [fault.path for fault in schema.empty_errors(Rules, data, "spec")] == [
        f"spec.rules.red[1].limits.{key}" for key in limits
    ]
    assert schema.decode(Rules, data).rules["red"] == (Rule(name="a", serves=True), Rule(name="b", serves=False))
    assert data["rules"]["red"][1]["limits"] == limits, "the input is unchanged"


def test_empty_value_is_refused_if_no_object_can_be_closed():
    with pytest.raises(InvalidConfig, match="ports: is empty, which would lift a restriction"):
        schema.decode(Limits, {"ports": []})


@pytest.mark.parametrize("limits", [{}, {"users": []}, {"ports": [1]}])
def test_other_values_keep_their_meaning(limits):
    assert schema.empty_errors(Limits, limits) == []
    assert schema.decode(Rule, {"serves": True, "limits": limits}).serves


@pytest.mark.parametrize("key", ["ifNames", "vendorIDs", "deviceIDs", "pciAddrs", "macs"])
@pytest.mark.parametrize("empty", [None, []])
def test_selector_with_an_empty_value_matches_nothing(key, empty):
    assert schema.decode(Selector, {"drivers": ["veth"]}).matches_hardware("veth", None)
    assert not schema.decode(Selector, {"drivers": ["veth"], key: empty}).matches_hardware("veth", None)
