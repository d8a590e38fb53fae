"""Which static addresses belong to a pool."""

import pytest

from dragoman_addresses.controller.status import links_status
from dragoman_addresses.model._static import clashes
from dragoman_addresses.model.spec import read_pool
from dragoman_hookspecs import CheckAddresses, NetworkLink
from dragoman_kit import generated
from tests.objects.addresses import address_pool

RANGE = {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1", "start": "192.0.2.100", "exclude": ["192.0.2.200"]}


def pool(name="lan", *wires, ranges=(RANGE, "2001:db8::/64"), **spec):
    return read_pool(address_pool(name, *ranges, **spec) | {"status": links_status({}, wires)})


def is_refused(pools, address="192.0.2.150/24", wire=("eth1", 0), others=()):
    request = CheckAddresses(addresses=[address], link=NetworkLink(parent=wire[0], vlan=wire[1]), others=others)
    return any(clashes(request, pools, node_has_link={"eth1", "eth2"}.__contains__))


@pytest.mark.parametrize("network", ["", "blue"])
def test_only_what_the_pool_can_assign_and_its_gateways_are_refused(network):
    pools = [pool(network=network, routes=[{"destination": "10.0.0.0/8", "gateway": "192.0.2.2"}])]
    taken = ["192.0.2.100/24", "192.0.2.150/32", "192.0.2.1/24", "192.0.2.2/24", "2001:db8::5/64"]
    free = ["192.0.2.99/24", "192.0.2.200/24", "198.51.100.150/24"]

    assert [address for address in taken + free if is_refused(pools, address)] == taken


@pytest.mark.parametrize(
    ("seen_on", "wire", "expected"),
    [
        ([("eth1", 0)], ("eth1", 0), True),
        ([("eth2", 0)], ("eth1", 0), False),
        ([("eth1", 0), ("eth2", 0)], ("eth1", 0), True),
        ([("eth1", 7)], ("eth1", 0), False),
        ([("eth1", 0)], ("eth1", 7), False),
        ([("ens3", 0)], ("eth1", 0), True),  # another node's name for what may be this wire
        ([("ens3", 7)], ("eth1", 7), True),
        ([("ens3", 7)], ("eth1", 8), False),
    ],
)
def test_the_links_of_a_pools_pods_show_its_wire(seen_on, wire, expected):
    assert is_refused([pool("lan", *seen_on)], wire=wire) == expected


def test_the_nodes_own_pods_show_the_wire_without_a_controller():
    others = [NetworkLink(parent="eth2", address_from={"pool": "lan"})]
    assert [is_refused([pool()], wire=(name, 0), others=others) for name in ("eth1", "eth2")] == [False, True]


@pytest.mark.parametrize(
    ("network", "wire", "expected"),
    [("blue", "eth1", True), ("blue", "eth2", False), ("red", "eth1", False), ("red", "eth2", True)],
)
def test_other_pools_show_the_wire_of_a_pool_without_pods(network, wire, expected):
    lower = pool("lower", (wire, 0), ranges=[{"cidr": "192.0.2.0/24", "end": "192.0.2.50"}], network=network)
    assert is_refused([pool(network="blue"), lower]) == expected


def test_a_pool_without_pods_keeps_its_links():
    before = {"status": links_status({}, [("eth1", 7)])}
    assert links_status(before, []) == {"links": [{"parent": "eth1", "vlan": 7}]}
    assert links_status(before, [("eth2", 0)]) == {"links": [{"parent": "eth2", "vlan": 0}]}


@pytest.mark.parametrize(
    ("declared", "wire", "expected"),
    [
        (("eth1", 0), ("eth1", 0), True),
        (("eth1", 7), ("eth1", 7), True),
        (("eth1", 7), ("eth1", 0), False),
        (("eth2", 0), ("eth1", 0), False),
        (("nowhere", 0), ("eth1", 0), False),
        (("nowhere", 7), ("eth1", 7), False),
        (("", 0), ("eth1", 0), False),
        (("", 7), ("eth1", 7), True),
    ],
)
def test_a_generated_pool_without_pods_counts_only_on_the_link_of_its_network(declared, wire, expected):
    body = generated.annotated(address_pool("lan", RANGE), generated.ORIGIN_ANNOTATION, "network other/lan")
    assert is_refused([read_pool(generated.with_link(body, *declared))], wire=wire) == expected


@pytest.mark.parametrize(("seen_on", "expected"), [([], False), ([("ens3", 0)], False), ([("br0", 0)], True)])
def test_a_bridge_without_an_uplink_has_only_the_pools_that_are_used_on_it(seen_on, expected):
    request = CheckAddresses(addresses=["192.0.2.150/24"], link=NetworkLink(parent="br0", is_local=True))
    assert any(clashes(request, [pool("lan", *seen_on)], node_has_link=lambda _: False)) == expected
