"""The AddressPool provider with the agent's client and the embedded API server."""

import contextlib

import pytest

from dragoman_addresses import pool_provider
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_addresses.settings import PoolSettings
from dragoman_hookspecs import ApiRefused, CheckAddresses, DragomanError, NetworkLink, RecoverAddresses
from dragoman_testkit.bench import context
from dragoman_testkit.contract.addresses import RunningProvider
from tests.cluster.harness.waiting import until
from tests.objects.addresses import NODES, address_pool, node_object

from .world import Filtered


@pytest.fixture
def provider(api, tmp_path):
    api.create(NODES, node_object("node-1"))
    api.create(POOLS, address_pool("storage", "192.0.2.0/29", "2001:db8::/64"))
    running = RunningProvider(pool_provider, context(tmp_path), PoolSettings(idle_seconds=1), "storage")
    running.call("recover_addresses", RecoverAddresses(leases=(), cluster=api))
    yield running
    running.call("stop")


def test_addresses_in_use_are_claimed_again_when_their_block_is_deleted_and_return_once_released(api, provider):
    lease = provider.assign()
    for block in api.list(BLOCKS):
        api.delete(f"{BLOCKS}/{block['metadata']['name']}")

    ipv4, ipv6 = lease.assigned.addresses
    wanted = {ipv4.replace("/29", "/32"), ipv6.replace("/64", "/128")}
    assert until(lambda: {each["spec"]["cidr"] for each in api.list(BLOCKS)} == wanted, "both are covered")
    provider.release(lease)
    assert until(lambda: not api.list(BLOCKS), "the blocks are back")


@pytest.mark.parametrize(("status", "has_crd"), [(404, False), (403, False), (403, True), (429, True)])
def test_static_addresses_pass_unread_pools_only_in_a_cluster_without_their_crd(world, status, has_crd):
    def refuse(verb, path):
        if path == POOLS:
            raise ApiRefused("refused", status=status)
        if verb == "get" and not has_crd:
            raise ApiRefused("not found", status=404)

    cluster = Filtered(world.api)
    cluster.before = refuse
    request = CheckAddresses(addresses=["192.0.2.5/24"], link=NetworkLink(parent="eth1"), cluster=cluster)

    with pytest.raises(DragomanError, match="refused") if has_crd else contextlib.nullcontext():
        world.agent("a").call("check_addresses", request)
