"""Which addresses the provider assigns when networks, pools and other holders share a subnet."""

import contextlib
from dataclasses import replace

import pytest

from dragoman_addresses import pool_provider
from dragoman_addresses.model._reservations import RESERVATIONS
from dragoman_addresses.model.spec import POOLS
from dragoman_addresses.model.whereabouts._ip_pools import IP_POOLS
from dragoman_hookspecs import Context, DeviceError, RecoverAddresses, Route
from dragoman_testkit.contract.addresses import RunningProvider
from tests.objects.addresses import address_pool

SUBNET, ALL = "192.0.2.0/29", {1, 2, 3, 4, 5, 6}


@pytest.fixture
def start(api, tmp_path):
    """Start a node's provider, and stop that node's previous one."""
    running = {}

    def start(node="a", leases=()):
        if node in running:
            running[node].call("stop")
        context = Context(node_name=node, driver_name="net.example.com", state_dir=tmp_path, cdi_dir=tmp_path)
        running[node] = RunningProvider(pool_provider, context, pool_provider.settings(wait_seconds=0), "lan")
        running[node].call("recover_addresses", RecoverAddresses(leases=leases, cluster=api))
        return running[node]

    yield start
    for each in running.values():
        each.call("stop")


def host(lease):
    return int(lease.assigned.addresses[0].removesuffix("/29").rpartition(".")[2])


def rest(provider, pool="lan", parameters=None, **known):
    """Assign until the pool is exhausted, and return the addresses' last numbers."""
    found = []
    with contextlib.suppress(DeviceError):
        for _ in range(10):
            request = provider.request(pool)
            wanted = replace(request.allocation.parameters, **parameters or {})
            allocation = replace(request.allocation, parameters=wanted)
            found.append(host(provider.assign(replace(request, allocation=allocation, **known))))
    assert len(found) == len(set(found))
    return set(found)


def test_each_network_has_the_whole_subnet(api, start):
    for name, network in (("lan", ""), ("blue", "blue"), ("red", "red")):
        api.put(POOLS, address_pool(name, SUBNET, network=network))
    one, two = start("a"), start("b")

    assert [rest(one), rest(one, "blue"), rest(two, "red"), rest(two, "blue")] == [ALL, ALL, ALL, set()]


def test_pools_that_allow_an_overlap_share_their_addresses(api, start):
    api.put(POOLS, address_pool("lan", {"cidr": SUBNET, "end": "192.0.2.4"}, allowOverlap=True))
    api.put(POOLS, address_pool("copy", {"cidr": SUBNET, "start": "192.0.2.3"}, allowOverlap=True))
    one, two = start("a"), start("b")

    assert [rest(one), rest(two, "copy"), rest(one, "copy")] == [{1, 2, 3, 4}, {5, 6}, set()]


def test_a_lease_counts_on_both_networks_when_its_pool_moves_and_the_agent_restarts(api, start):
    api.put(POOLS, address_pool("lan", SUBNET, network="blue"))
    lease = start().assign()
    api.put(POOLS, address_pool("lan", SUBNET, network="red"))
    api.put(POOLS, address_pool("new", SUBNET, network="blue"))

    provider = start(leases=[lease])

    # "red" may be only a new name for the pod's wire.
    assert rest(provider) == rest(provider, "new") == ALL - {host(lease)}


@pytest.mark.parametrize("network", ["", "blue"])
@pytest.mark.parametrize(
    "known",
    [
        {"parameters": {"routes": (Route(destination="default", gateway="192.0.2.3"),)}},
        {"parameters": {"addresses": ("192.0.2.3/24",)}},
        {"in_use": ("192.0.2.3/32", "2001:db8::1/64")},
        {"gateways": ("192.0.2.3",)},
        {"host_addresses": lambda: ("127.0.0.1", "192.0.2.3")},
    ],
    ids=["own route", "own address", "other claim", "route of another claim", "node"],
)
def test_an_address_that_the_node_knows_is_skipped(api, start, known, network):
    api.put(POOLS, address_pool("lan", SUBNET, network=network))

    assert rest(start(), **known) == ALL - {3}


def test_an_address_that_the_controller_reserved_is_skipped_even_in_the_nodes_own_block(api, start):
    pool = address_pool("lan", SUBNET, network="blue")
    api.put(POOLS, pool)
    provider = start()
    provider.release(lease := provider.assign())

    api.put(POOLS, pool | {"status": {"reserved": [f"192.0.2.{host(lease)}", "nonsense"]}})

    assert rest(provider) == ALL - {host(lease)}


@pytest.mark.parametrize("network", ["", "blue"])
def test_an_ordinary_claim_needs_no_write_and_no_list(api, start, network):
    accepted = {"status": {"observedGeneration": 0, "otherGateways": []}}
    api.put(POOLS, address_pool("lan", "10.0.0.0/16", network=network) | accepted)
    provider = start()
    first = provider.assign()
    # A new provider looks in the background for what an earlier run left: as two kinds of holder, and in IPPools.
    api.wait_for(lambda: api.listed[RESERVATIONS] >= 2 and api.listed[IP_POOLS])
    api.requests.clear()

    assert provider.assign().assigned.addresses != first.assigned.addresses
    assert set(api.requests) == {"get"}
