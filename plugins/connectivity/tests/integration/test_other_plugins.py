"""The command may not import other plugins, so it repeats a few of their rules. Each is compared with its owner."""

import json

import pytest

from dragoman_addresses.model.spec import read_pool
from dragoman_connectivity import _definition, _network, _scan
from dragoman_kit.pools import ipset
from dragoman_multus._definition.names import NODE_SELECTOR_ANNOTATION, class_name
from dragoman_multus._definition.translate import translate

GATEWAY = "192.0.2.77"
MACVLAN = {"type": "macvlan", "master": "eth1"}


@pytest.mark.parametrize("is_list", [False, True])
@pytest.mark.parametrize(
    ("ipam", "selector"),
    [
        ({}, ""),
        ({"type": "static", "addresses": [{"address": "192.0.2.7/24"}]}, "zone=a"),
        ({"Type": "static"}, " example.com/zone = a "),
        ({"type": "host-local", "subnet": "192.0.2.0/24"}, "storage"),
        ({"type": "host-local", "ranges": [[{"subnet": "192.0.2.0/24", "gateway": GATEWAY}]]}, ""),
        ({"type": "whereabouts", "range": "192.0.2.0/24", "Gateway": GATEWAY}, ""),
    ],
)
def test_a_definition_is_read_as_the_multus_plugin_reads_it(ipam, selector, is_list):
    config = {"plugins": [MACVLAN | {"ipam": ipam}]} if is_list else MACVLAN | {"ipam": ipam}
    metadata = {"namespace": "shop", "name": "lan.7", "annotations": {NODE_SELECTOR_ANNOTATION: selector}}
    body = {"metadata": metadata, "spec": {"config": json.dumps({"cniVersion": "1.0.0", **config})}}

    ours, theirs = _definition.read(body), translate(body)

    assert _definition.class_name(ours.name) == class_name(theirs.name)
    assert ours.node_label == theirs.node_label
    assert ours.is_static == (theirs.ipam.plugin == "static")
    assert ours.names_gateway == any(str(span.gateway) == GATEWAY for span in theirs.ipam.ranges)


@pytest.mark.parametrize(
    "spec",
    [
        {"ranges": [{"cidr": "192.0.2.5/28"}, {"cidr": "2001:db8::/124", "gateway": "2001:DB8:0::1"}]},
        {"ranges": [{"cidr": "192.0.2.0/24", "start": "192.0.2.250", "end": "192.0.2.255"}]},
        {"ranges": [{"cidr": "192.0.2.0/27", "exclude": ["192.0.2.9/29", "192.0.2.3 - 192.0.2.10", "192.0.2.12"]}]},
        {"ranges": [{"cidr": "192.0.2.0/31"}, {"cidr": "192.0.2.9/32"}, {"cidr": "2001:db8::/127"}]},
        {"ranges": [{"cidr": "192.0.2.0/28"}], "routes": [{"destination": "10.0.0.0/8", "gateway": "192.0.2.3"}]},
    ],
    ids=["two families", "bounds", "exclusions", "point to point", "gateway of a route"],
)
def test_a_scan_asks_for_the_addresses_that_the_pool_assigns(spec):
    body = {"metadata": {"name": "lan"}, "spec": spec}
    assigned = []
    for usable in read_pool(body).usable.values():
        assigned += (str(ipset.ip(number)) for interval in usable.intervals for number in interval)
    assert sorted(_scan.free_addresses(_network.read_pool(body), (), 1000)) == sorted(assigned)
