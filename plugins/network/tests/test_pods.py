"""The variables and the event for links that have no address from a pool, or no interface."""

import itertools
import re

import pytest

from dragoman_hookspecs import (
    AddressRole,
    AllocatedNetwork,
    Allocation,
    AssignedAddresses,
    Attached,
    ContainerVariables,
    Device,
    ObservePod,
    Parameters,
    Record,
)
from dragoman_network._pods import PodAddresses

LAN = AllocatedNetwork(name="lan")


def record(network=LAN, **fields):
    device = Device(name="link", identity="link")
    claim = {"claim_uid": "1", "claim_namespace": "shop", "claim_name": "web", "request": "net", "pool": "node"}
    allocation = Allocation(
        **claim, device=device, device_class="lan", network=network, parameters=Parameters(pod_if_name="lan")
    )
    return Record(allocation=allocation, **fields)


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        (
            {"attached": Attached(interface="lan", ips=("192.0.2.7/24", "10.0.0.1/8"))},
            {"NETWORK_LAN_IPV4": "192.0.2.7"},
        ),
        ({"attached": Attached(interface="a.b-2", ips=("2001:db8::7/64",))}, {"NETWORK_Ax2EB_2_IPV6": "2001:db8::7"}),
        ({"attached": Attached(interface="lan", autoconfigured=("2001:db8::7/64",))}, {}),
        ({"addresses": AssignedAddresses(addresses=("192.0.2.7/24",))}, {"NETWORK_LAN_IPV4": "192.0.2.7"}),
    ],
    ids=["first of a family", "other characters", "any host could advertise a prefix", "vfio"],
)
def test_the_variables_of_a_link(fields, expected):
    assert PodAddresses().container_variables(ContainerVariables(record=record(**fields))).env == expected


def test_no_two_interfaces_share_a_variable():
    spellings = itertools.chain.from_iterable(itertools.product("aAx5F-_.", repeat=length) for length in (1, 2, 3))
    interfaces = ["data-a", "data_a", "data.a", "DATA_A", "datax5fa", "datax5Fa", *map("".join, spellings)]

    variables = set()
    for interface in interfaces:
        link = record(attached=Attached(interface=interface, ips=("192.0.2.7/24",)))
        variables |= PodAddresses().container_variables(ContainerVariables(record=link)).env.keys()

    assert len(variables) == len(interfaces)
    assert {"NETWORK_DATA_A_IPV4", "NETWORK_DATAx5FA_IPV4"} <= variables
    assert all(re.fullmatch("[A-Za-z0-9_]+", variable) for variable in variables)  # a shell can read them


def test_the_event_has_only_the_links_of_networks():
    records = [record(attached=Attached(interface="lan")), record(network=None, attached=Attached(interface="net1"))]
    (event,) = PodAddresses().observe_pod(ObservePod(namespace="shop", name="web", records=records)).events
    assert (event.message, event.warning) == ("lan has no address", False)


@pytest.mark.parametrize(("role", "verb"), [(None, "has"), (AddressRole.STANDBY, "stands by for")])
def test_the_event_has_the_mac_and_the_kind_of_each_address_of_a_pool(role, verb):
    pooled = ("192.0.2.50/24", "2001:db8::7/64")
    state = {"pool": "lan", "reservation": "hub", "fixedAddresses": ["192.0.2.50"]}
    link = record(
        addresses=AssignedAddresses(addresses=pooled, state=state, role=role),
        attached=Attached(interface="lan", mac="02:00:00:00:00:50", ips=(*pooled, "10.0.0.1/8")),
    )

    (event,) = PodAddresses().observe_pod(ObservePod(namespace="shop", name="web", records=[link])).events

    addresses = "192.0.2.50/24 (fixed) and 2001:db8::7/64 (stable) and 10.0.0.1/8"
    assert event.message == f"lan {verb} {addresses} with MAC 02:00:00:00:00:50"
