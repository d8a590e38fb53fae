"""A pool whose ranges belong to groups of nodes."""

import json
from dataclasses import replace

import pytest

from dragoman_addresses.model.spec import POOLS, read_pool
from dragoman_hookspecs import DeviceError, InvalidConfig
from dragoman_kit.pools.versions import ENTRY_NODES_ANNOTATION
from tests.objects.addresses import NODES, address_pool

RANGES = [
    {"cidr": "10.1.0.0/30", "gateway": "10.1.0.1", "group": ["a"]},
    {"cidr": "10.2.0.0/24", "gateway": "10.2.0.1", "group": ["b"]},
    {"cidr": "2001:db8:2::/64", "group": ["b"]},
]
OTHERS = {"cidr": "10.0.0.0/24"}


def racks(ranges=RANGES, annotations=None, **spec):
    pool = address_pool("racks", "10.0.0.0/8")
    pool["metadata"]["annotations"] = annotations or {}
    return pool | {"spec": {"groupBy": "rack", "ranges": ranges} | spec}


def assign(world, node, *, rack=None, pod="web", entry="", **options):
    body = world.api.get(f"{NODES}/{node}")
    labels = {"rack": rack} if rack else {}
    world.api.update(f"{NODES}/{node}", body | {"metadata": body["metadata"] | {"labels": labels}})
    (request,) = world.schedule(pod, node, owner=None, pool="racks", **options)
    device = replace(request.allocation.device, attributes={"entry": entry})
    request = replace(request, allocation=replace(request.allocation, device=device))
    return world.agent(node).call("assign_addresses", request)


def routes(assigned):
    return [(route.destination, route.gateway, route.metric) for route in assigned.routes]


def test_each_node_assigns_from_its_group_with_routes_to_the_others(world):
    world.api.create(POOLS, racks([*RANGES, OTHERS]))
    in_a, in_b, other = assign(world, "a", rack="a"), assign(world, "b", rack="b"), assign(world, "c")

    assert in_a.addresses == ("10.1.0.2/30",)
    assert routes(in_a) == [("10.2.0.0/24", "10.1.0.1", None), ("10.0.0.0/24", "10.1.0.1", None)]
    assert [address[:7] for address in in_b.addresses] == ["10.2.0.", "2001:db"]
    assert routes(in_b) == [("10.1.0.0/30", "10.2.0.1", None), ("10.0.0.0/24", "10.2.0.1", None)]
    assert (other.addresses[0][:7], other.routes) == ("10.0.0.", ())  # It has no gateway.


def test_a_written_route_to_a_rack_wins_and_is_left_out_in_that_rack(world):
    written = [{"destination": "10.1.0.0/30", "metric": 5}, {"destination": "10.2.0.0/24", "metric": 5}]
    world.api.create(POOLS, racks(routes=written))
    assert routes(assign(world, "a", rack="a")) == [("10.2.0.0/24", "10.1.0.1", 5)]


def test_a_node_never_gets_an_address_of_another_group(world):
    world.api.create(POOLS, racks())
    assign(world, "a", rack="a")
    with pytest.raises(DeviceError, match=r"all 1 IPv4 addresses of 10\.1\.0\.0/30 are"):
        assign(world, "b", rack="a", pod="second")
    with pytest.raises(DeviceError, match=r"requested address 10\.2\.0\.9"):
        assign(world, "b", rack="a", pod="third", requested=("10.2.0.9",))
    with pytest.raises(DeviceError, match="no addresses for this node, which has no label rack"):
        assign(world, "c")


def test_a_link_of_the_former_group_gets_no_address_of_the_new_one(world):
    nodes = {"old": {"key": "rack", "operator": "In", "values": ["a"]}, "any": None}
    world.api.create(POOLS, racks(annotations={ENTRY_NODES_ANNOTATION: json.dumps(nodes)}))
    with pytest.raises(DeviceError, match=r"now has the label rack=b, .* recreate the pod"):
        assign(world, "a", rack="b", entry="old")
    assert assign(world, "b", rack="b", entry="any").addresses


def test_a_pool_whose_groups_an_old_crd_has_dropped_assigns_nothing(world):
    world.api.create(POOLS, racks([OTHERS], {ENTRY_NODES_ANNOTATION: "{}"}, groupBy=""))
    with pytest.raises(DeviceError, match="upgrade the AddressPool CRD"):
        assign(world, "a", rack="a")


@pytest.mark.parametrize(
    ("pool", "error"),
    [
        (racks(groupBy=""), "groupBy: is required"),
        (racks([OTHERS]), "groupBy: needs a range with a group"),
        (racks(groupBy="no key"), "groupBy: 'no key' is not a valid label key"),
        (racks([OTHERS | {"group": ["a b"]}]), r"ranges\[0\].group: 'a b' is not"),
        (racks(stable=True), "stable: cannot be combined with groups"),
    ],
)
def test_a_mistake_is_named_by_its_field(pool, error):
    with pytest.raises(InvalidConfig, match=error):
        read_pool(pool)
