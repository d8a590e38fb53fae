"""Which Network a device is allocated for, by the record in its allocation or without one."""

import pytest

from dragoman_hookspecs import AllocatedNetwork
from dragoman_kit.allocated_networks import network_of, recorded
from dragoman_kit.claims import reported_devices

DRIVER = "net.example.com"
LAN = AllocatedNetwork(name="lan")
OF_NETWORK = "network-sriov-0123456789"


def entry(parameters, source="FromClass", requests=("net",), driver="version.networks.dragoman.dev"):
    return {"source": source, "requests": requests, "opaque": {"driver": driver, "parameters": parameters}}


RECORD = entry({"network": "lan"})
CONFIGS = {
    "the class's entry": ([RECORD], LAN),
    "one for all requests": ([entry({"network": "lan"}, requests=None)], LAN),
    "beside that of another class": ([entry({"network": name}, requests=None) for name in ("lan", "san")], LAN),
    "with a field of a later release": ([entry({"network": "lan", "revision": 2})], LAN),
    "before a tenant's": ([RECORD, entry({"network": "san"}, source="FromClaim")], LAN),
    "a tenant's": ([entry({"network": "lan"}, source="FromClaim")], None),
    "another request's": ([entry({"network": "lan"}, requests=["other"])], None),
    "another Network's": ([entry({"network": "san"})], None),
    "a driver's own parameters": ([entry({"network": "lan"}, driver=DRIVER)], None),
    "malformed": ([entry(None), entry(["lan"]), entry({"network": {"name": "lan"}})], None),
}


@pytest.mark.parametrize(("config", "expected"), CONFIGS.values(), ids=CONFIGS)
def test_a_record_counts_only_if_the_requests_class_has_it_and_is_named_in_it(config, expected):
    assert recorded(config, "net", "lan") == expected


def test_a_subrequest_has_the_record_of_its_own_class():
    config = [entry({"network": "lan"}, requests=["net/slow"])]
    assert recorded(config, "net/slow", "lan") == LAN
    assert recorded(config, "net/fast", "lan") is None


def test_a_multus_class_has_no_record():
    assert recorded([entry({"network": "multus.shop.lan"})], "net", "multus.shop.lan") is None


@pytest.mark.parametrize(
    ("device_class", "record", "device", "expected"),
    [
        ("lan", LAN, {"entry": OF_NETWORK}, LAN),
        ("lan", LAN, {"device_name": "0000-3b-02-0"}, LAN),
        ("lan", LAN, {"entry": "uplinks"}, None),
        ("lan", LAN, {"entry": ""}, None),
        ("lan", None, {"entry": OF_NETWORK}, LAN),
        ("lan", None, {"device_name": "network-lan-0123456789-mv"}, LAN),
        ("lan", None, {"device_name": "0000-3b-02-0"}, None),
        ("multus.shop.lan", None, {"entry": "network-a-0123456789"}, None),  # a VF of the extended resource network_a
        ("", None, {"entry": OF_NETWORK}, None),
    ],
)
def test_the_network_of_a_device(device_class, record, device, expected):
    assert network_of(device_class, record, **device) == expected


@pytest.mark.parametrize(
    ("config", "data", "expected"),
    [
        ([RECORD], {"podNetwork": {"kind": "dragoman-network", "name": "lan"}, "truncated": ["advertised"]}, LAN),
        ([RECORD], {"advertised": {"attributes": {"entry": {"string": OF_NETWORK}}}}, LAN),
        ([], {"advertised": {"attributes": {"entry": {"string": OF_NETWORK}}}}, LAN),
        ([RECORD], {"advertised": {"attributes": {"entry": {"string": "uplinks"}}}}, None),
        ([RECORD], {"truncated": ["advertised"]}, None),
    ],
    ids=["a cut status", "an agent of 0.1.9", "a class of 0.1.9", "a hand-written class", "its cut status"],
)
def test_the_network_of_a_reported_device(config, data, expected):
    device = {"driver": DRIVER, "pool": "node", "device": "vf0"}
    claim = {
        "spec": {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "lan"}}]}},
        "status": {
            "allocation": {"devices": {"results": [device | {"request": "net"}], "config": config}},
            "devices": [device | {"data": {"apiVersion": "status.dragoman.dev/v1"} | data}],
        },
    }
    assert [reported.network for reported in reported_devices(claim, DRIVER)] == [expected]
