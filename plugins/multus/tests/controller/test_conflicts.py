"""Definitions that compete for a parent or an address."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._controller.conflicts import Footprints, ParentTaken, conflicts, footprint, is_contested
from dragoman_multus._definition.address_spans import Span, overlap, without
from dragoman_multus._definition.translate import translate
from dragoman_multus._migration.convert import Options, convert

MACVLAN, IPVLAN = {"type": "macvlan", "master": "eth1"}, {"type": "ipvlan", "master": "eth1"}
VLAN, BRIDGE = {"type": "vlan", "master": "eth1", "vlanId": 5}, {"type": "bridge", "bridge": "br0"}
HOST_DEVICE, VF = {"type": "host-device", "device": "eth1"}, {"type": "sriov"}


def footprints(*configs, annotations=()):
    """Return the footprint of each definition. The first is the oldest."""
    prints = []
    for index, config in enumerate(configs):
        own = {"k8s.v1.cni.cncf.io/resourceName": "example.com/vf"} if config["type"] == "sriov" else {}
        metadata = {
            "namespace": "zyxwv"[index],
            "name": f"net{index}",
            "creationTimestamp": f"2026-01-0{index + 1}T00:00:00Z",
            "annotations": own | (annotations[index] if annotations else {}),
        }
        body = {"metadata": metadata, "spec": {"config": json.dumps(config)}}
        prints.append(footprint(translate(body), body))
    return prints


def found(*configs, annotations=()):
    """Return the conflicts of each definition, as an index by wire finds them. The first is the oldest."""
    prints = footprints(*configs, annotations=annotations)
    by_wire = [conflicts(own, [each for wire in own.wires for each in prints if wire in each.wires]) for own in prints]
    assert list(map(Footprints(reversed(prints)).conflicts, prints)) == by_wire
    return by_wire


def static(address, **keys):
    return {"ipam": {"type": "static", "addresses": [{"address": address, **keys}]}}


def whereabouts(span="10.0.0.0/24", **keys):
    return {"ipam": {"type": "whereabouts", "range": span, **keys}}


def host_local(**keys):
    return {"ipam": {"type": "host-local", "subnet": "10.0.0.0/24", **keys}}


@pytest.mark.parametrize(
    ("one", "other", "excluded"),
    [
        (MACVLAN, IPVLAN, True),
        (MACVLAN, MACVLAN | {"mode": "passthru"}, True),
        (MACVLAN, HOST_DEVICE, True),
        (IPVLAN, IPVLAN | {"mode": "l3"}, True),
        (VLAN, HOST_DEVICE, True),
        (VLAN, MACVLAN | {"mode": "passthru"}, True),
        ({"type": "macvlan"}, {"type": "ipvlan"}, True),
        (MACVLAN, MACVLAN | {"mode": "private"}, False),
        (MACVLAN, VLAN, False),
        (MACVLAN, IPVLAN | {"master": "eth2"}, False),
        (MACVLAN, IPVLAN | {"master": "eth1.5"}, False),
        (VLAN, IPVLAN | {"master": "eth1.5"}, False),
        (HOST_DEVICE, HOST_DEVICE, False),
        (BRIDGE, IPVLAN | {"master": "br0"}, False),
    ],
)
def test_the_newer_of_two_uses_that_exclude_each_other_loses_the_parent(one, other, excluded):
    for older, newer in (found(one, other), found(other, one)):
        assert older == ()
        assert [(type(each), "z/net0" in each.message) for each in newer] == [(ParentTaken, True)] * excluded


def test_a_definition_that_lost_the_parent_keeps_it_from_nobody():
    assert [len(each) for each in found(MACVLAN, IPVLAN, MACVLAN, IPVLAN)] == [0, 1, 0, 1]
    assert [len(each) for each in found(MACVLAN, HOST_DEVICE, VLAN)] == [0, 1, 0]


@pytest.mark.parametrize(
    ("one", "other", "twice"),
    [
        (static("10.0.0.5/24"), static("10.0.0.5/16"), True),
        (static("10.0.0.5/24"), static("10.0.0.6/24"), False),
        (static("fd00::5/64"), whereabouts("fd00::/64"), True),
        (static("::a00:5/64"), whereabouts(), False),
        (static("10.0.0.5/24"), host_local(), True),
        (static("10.0.0.5/24"), host_local(rangeStart="10.0.0.6"), False),
        (static("10.0.0.5/24"), whereabouts(range_end="10.0.0.5"), True),
        (static("10.0.0.5/24"), whereabouts(exclude=["10.0.0.4/31"]), False),
        (static("10.0.0.1/24"), whereabouts(gateway="10.0.0.1"), False),
        (static("10.0.0.1/24"), host_local() | {"isGateway": True}, True),
        (static("10.0.0.200/24", gateway="10.0.0.1"), whereabouts(range_end="10.0.0.99"), True),
        (static("10.0.0.200/24") | {"isGateway": True}, whereabouts(range_end="10.0.0.99"), True),
        (static("10.0.0.5/24") | {"isGateway": True}, static("10.0.0.6/24") | {"isGateway": True}, False),
        (whereabouts(), whereabouts(), False),
        (whereabouts(), whereabouts(gateway="10.0.0.1") | {"isGateway": True}, False),
        (whereabouts(), whereabouts(routes=[{"dst": "10.9.0.0/16", "gw": "10.0.0.9"}]), True),
        (whereabouts(), whereabouts("10.0.1.0/24", addresses=[{"address": "10.0.0.5/24"}]), True),
        (whereabouts(), whereabouts(network_name="other"), True),
        (whereabouts(), host_local(), True),
        (whereabouts(range_end="10.0.0.99"), host_local(rangeStart="10.0.0.100"), True),
        (whereabouts("10.0.0.2-10.0.0.99/24"), host_local(rangeStart="10.0.0.100"), False),
        (host_local(), host_local(), False),
        (host_local(), host_local(gateway="10.0.0.254"), True),
        (host_local() | {"name": "lan"}, host_local() | {"name": "lan"}, False),
        ({}, whereabouts(), False),
    ],
)
def test_both_definitions_are_warned_of_an_address_that_can_be_in_use_twice(one, other, twice):
    older, newer = found(BRIDGE | one, BRIDGE | other)
    assert (
        ["y/net1" in each.message for each in older] == ["z/net0" in each.message for each in newer] == [True] * twice
    )


@pytest.mark.parametrize("link", [{"type": "macvlan"}, VF])
def test_two_host_local_ranges_conflict_if_the_definitions_name_no_parent(link):
    assert [len(each) for each in found(link | host_local(), link | host_local())] == [1, 1]


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        (MACVLAN, MACVLAN | {"master": "eth2"}, False),
        (MACVLAN, VLAN, False),
        (VLAN, VLAN | {"vlanId": 6}, False),
        (VLAN, MACVLAN | {"master": "eth1.5"}, True),
        (BRIDGE, MACVLAN | {"master": "br0"}, True),
        (BRIDGE, BRIDGE | {"vlan": 5}, False),
        (BRIDGE, BRIDGE | {"vlanTrunk": [{"id": 5}]}, True),
        (BRIDGE | {"vlan": 5}, BRIDGE | {"vlan": 5, "vlanTrunk": [{"id": 6}]}, True),
        (BRIDGE | {"vlan": 5}, BRIDGE | {"vlanTrunk": [{"id": 5}]}, False),
        (BRIDGE, BRIDGE | {"vlan": 1}, True),
        (
            HOST_DEVICE | {"device": "", "pciBusID": "3b:00.1"},
            HOST_DEVICE | {"device": "", "pciBusID": "3b:00.2"},
            False,
        ),
        (VF, VF | {"vlan": 0}, True),
        (VF, VF | {"vlan": 5}, False),
        (VF, {"type": "macvlan"}, False),
    ],
)
def test_an_address_may_repeat_on_another_wire(one, other, same):
    address = static("10.0.0.5/24")
    assert [len(each) for each in found(one | address, other | address)] == [same, same]


def on(*selectors):
    return [{"k8s.v1.cni.cncf.io/nodeSelector": each} if each else {} for each in selectors]


@pytest.mark.parametrize(
    ("selectors", "where"),
    [
        (("zone=a", "zone=b"), None),
        (("zone=a", "zone=a"), "so nodes do not"),
        (("", "zone=a"), "so nodes do not"),
        (("zone=a", ""), "the nodes that both select"),
        (("zone=a", "rack=1"), "the nodes that both select"),
    ],
)
def test_definitions_conflict_only_on_the_nodes_that_both_select(selectors, where):
    address = static("10.0.0.5/24")
    _, newer = found(MACVLAN | address, IPVLAN | address, annotations=on(*selectors))
    assert (len(newer) == 2 and where in newer[0].message) if where else newer == ()


@pytest.mark.parametrize(("selectors", "contested"), [(("zone=a", "zone=b"), False), (("zone=a", "rack=1"), True)])
def test_a_parent_is_contested_for_both_definitions_only_if_a_node_can_match_both(selectors, contested):
    prints = footprints(MACVLAN, IPVLAN, annotations=on(*selectors))
    assert [is_contested(own, prints) for own in prints] == [contested, contested]


def test_a_definition_that_lost_the_parent_on_some_nodes_keeps_it_on_the_others():
    for last, lost in (("zone=a", 0), ("zone=b", 1)):
        assert [len(each) for each in found(IPVLAN, MACVLAN, IPVLAN, annotations=on("zone=a", "", last))] == [
            0,
            1,
            lost,
        ]


def test_convert_ranks_exported_definitions_by_their_age_and_warns_both_of_an_address():
    def exported(name, year, config):
        metadata = {"name": name, "creationTimestamp": f"{year}-01-01T00:00:00Z"}
        spec = {"config": json.dumps(config | static("10.0.0.5/24"))}
        return Manifest("file", {"kind": "NetworkAttachmentDefinition", "metadata": metadata, "spec": spec})

    newer, older = convert([exported("a", 2021, IPVLAN), exported("b", 2020, MACVLAN)], Options(driver="example.com"))
    assert [[isinstance(each, ParentTaken) for each in result.notes] for result in (newer, older)] == [
        [True, False],
        [False],
    ]
    ranks = [each.objects[0]["metadata"]["annotations"]["dragoman.dev/precedence"] for each in (newer, older)]
    assert ranks[1] < ranks[0]


def test_a_message_has_only_the_name_of_the_other_definition():
    _, newer = found(IPVLAN | {"mode": "l3s"} | static("10.0.0.77/24"), MACVLAN | whereabouts())
    assert len(newer) == 2
    assert not [word for word in ("ipvlan", "l3s", "10.0.0.77") if word in str(newer)]


def test_a_long_list_of_names_is_cut():
    (fault,), *_ = found(*[MACVLAN | static("10.0.0.5/24")] * 5)
    assert "y/net1, x/net2, w/net3 and 1 more" in fault.message


SPANS = st.lists(
    st.builds(
        lambda version, ends: Span(version, *sorted(ends)),
        st.sampled_from([4, 6]),
        st.tuples(*[st.integers(0, 12)] * 2),
    ),
    max_size=4,
)


@given(SPANS, SPANS)
def test_spans_behave_like_sets_of_addresses(one, other):
    def members(spans):
        return {(each.version, number) for each in spans for number in range(each.first, each.last + 1)}

    assert members(without(one, other)) == members(one) - members(other)
    assert overlap(one, other) is bool(members(one) & members(other))


def test_a_definition_is_compared_only_with_the_first_on_its_parent_and_those_near_its_addresses():
    ranges = ("10.0.0.0/24", "10.0.1.0/24", "10.0.2.0/24", "10.0.2.128/25", "10.0.0.0/8")
    prints = footprints(*(MACVLAN | whereabouts(each) for each in ranges))

    beside = Footprints(prints).beside(prints[2])

    assert {prints.index(each) for each in beside} == {0, 2, 3, 4}
