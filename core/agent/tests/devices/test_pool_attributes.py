"""Attributes that the settings add to a pool's devices."""

import pytest

from dragoman.model.allocations import envelope
from dragoman.model.devices.host_links import taken
from dragoman.settings import Settings
from dragoman_hookspecs import Capacity, InvalidConfig, Version
from dragoman_kit.schema import decode

from .publishing_node import DRIVER, Node, device, row

RACK = {"example.com/rack": {"fromNodeLabel": "topology.example.com/rack"}}


def pools(attributes):
    document = {"driverName": DRIVER, "pools": [{"name": "a", "filter": {}, "attributes": attributes}]}
    return decode(Settings, document).pools


async def published(added, labels=None, **fields):
    """Return the attributes of a device without those of core, and the warnings."""
    node = Node(device("d", **fields))
    async with node.running():
        await node.change(pools=pools(added), labels=labels or {})
    found = dict(node.sink.devices()["d"].attributes)
    assert (found.pop("pool"), found.pop("deviceManager")) == ("a", "dummy")
    return found, " ".join(node.publisher.state.warnings)


@pytest.mark.parametrize(
    ("attribute", "label", "value"),
    [
        ({"value": 0}, None, 0),
        ({"value": False}, None, False),
        ({"value": "007"}, None, "007"),
        ({"value": 7, "type": "string"}, None, "7"),
        ({"value": "1.2.3", "type": "version"}, None, Version("1.2.3")),
        ({"fromNodeLabel": "l"}, "12", "12"),
        ({"fromNodeLabel": "l"}, "", ""),
        ({"fromNodeLabel": "l", "type": "int"}, "012", 12),
        ({"fromNodeLabel": "l", "type": "bool"}, "false", False),
        ({"fromNodeLabel": "l", "type": "version"}, "2.0.0-rc.1", Version("2.0.0-rc.1")),
    ],
)
async def test_a_value_has_its_type(attribute, label, value):
    found, warnings = await published({"gpu.example.com/x": attribute}, {"l": label})
    assert (found, warnings) == ({"gpu.example.com/x": value}, "")
    assert type(found["gpu.example.com/x"]) is type(value)


async def test_a_missing_label_leaves_the_attribute_out_silently_and_a_wrong_one_with_a_warning():
    assert await published(RACK) == ({}, "")
    found, warnings = await published({"rail": {"fromNodeLabel": "l", "type": "int"}}, {"l": "1_0"})
    assert found == {}
    assert "node label l must be an integer" in warnings


@pytest.mark.parametrize(("own", "added"), [("mtu", "mtu"), ("mtu", f"{DRIVER}/mtu"), (f"{DRIVER}/mtu", "mtu")])
async def test_the_managers_attribute_wins_in_either_spelling(own, added):
    found, warnings = await published({added: {"value": 1}}, attributes={own: 1500})
    assert found == {own: 1500}
    assert "the pool's value is ignored" in warnings


async def test_a_full_device_keeps_its_own_attributes():
    own = {f"z{index}": index for index in range(28)}
    added = {"a": {"value": 1}, "b": {"value": 2}}
    found, warnings = await published(added, attributes=own, capacity={"queues": Capacity(value="1")})
    assert found == own | {"a": 1}
    assert "attribute b: left out" in warnings


async def test_a_held_device_follows_labels_and_settings_while_its_record_stays():
    node = Node(device("d"))
    async with node.running():
        await node.change(pools=pools(RACK), labels={"topology.example.com/rack": "r1"})
        held = row(node.advertised.find("d").device, "a")
        assert held.device.attributes == {"example.com/rack": "r1"}
        assert envelope.encode(held)["poolAttributes"] == ["example.com/rack"]
        await node.allocate(held)
        await node.change(labels={"topology.example.com/rack": "r2"})
        assert node.sink.devices()["d"].attributes["example.com/rack"] == "r2"
        assert node.publisher.state.warnings == ()
        await node.change(pools=pools({}))
        assert "example.com/rack" not in node.sink.devices()["d"].attributes


async def test_an_attribute_of_a_pool_cannot_make_a_device_take_its_parent():
    node = Node(device("d", depends_on=("eth1",)))
    async with node.running():
        await node.change(pools=pools({"mode": {"value": "passthru"}}))
        assert taken(node.advertised.find("d").device) == ()


ONE = {"value": 1}


@pytest.mark.parametrize(
    ("attributes", "message"),
    [
        ({"rack-id": ONE}, "letters, digits and underscores"),
        ({"r" * 33: ONE}, "up to 32"),
        ({"a/b/c": ONE}, "with or without a domain"),
        ({"pool": ONE}, "Dragoman sets this attribute"),
        ({f"{DRIVER}/deviceManager": ONE}, "Dragoman sets this attribute"),
        ({"rail": ONE, f"{DRIVER}/rail": ONE}, "same attribute as rail"),
        ({f"a{index}": ONE for index in range(31)}, "room for 30"),
        ({"a": {}}, "either value or fromNodeLabel"),
        ({"a": {"value": 1, "fromNodeLabel": "l"}}, "either value or fromNodeLabel"),
        ({"a": {"fromNodeLabel": "no spaces"}}, "not the key of a label"),
        ({"a": {"value": "é" * 33}}, "at most 64 bytes"),
        ({"a": {"value": 2**63}}, "64 bits"),
        ({"a": {"value": "v1.2", "type": "version"}}, "semantic version"),
        ({"a": {"value": "maybe", "type": "bool"}}, "true or false"),
        ({"a": {"value": 1.5}}, "value"),
        ({"a": {"value": 1, "type": "float"}}, "version"),
        ({"a": "text"}, "object"),
    ],
)
def test_bad_settings_are_refused_with_their_path(attributes, message):
    with pytest.raises(InvalidConfig, match=message) as refused:
        pools(attributes)
    assert refused.value.faults[0].path.startswith("pools[0].attributes")
