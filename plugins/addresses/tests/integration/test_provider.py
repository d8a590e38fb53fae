"""The AddressPool provider through its hooks, with its watches and its background thread."""

import pytest

from dragoman_addresses import pool_provider
from dragoman_addresses.settings import PoolSettings
from dragoman_addresses.spec import BLOCKS, POOLS
from dragoman_hookspecs import DeviceError
from dragoman_testkit.contract import AddressProviderContract
from tests.addresses.objects import NODES, address_pool, node_object
from tests.cluster.waiting import until


class TestPool(AddressProviderContract):
    descriptor = pool_provider
    source = "storage"
    capacity = 6

    @pytest.fixture
    def settings(self):
        return PoolSettings(idle_seconds=1)

    @pytest.fixture
    def cluster(self, api):
        api.create(NODES, node_object("node-1"))
        api.create(POOLS, address_pool("storage", "192.0.2.0/29", "2001:db8::/64", namespaces=["default"]))
        return api

    def test_other_namespaces_and_overlapping_pools_are_refused(self, restart, cluster):
        provider = restart([])
        with pytest.raises(DeviceError, match="does not allow namespace other"):
            provider.assign(provider.request(namespace="other"))
        cluster.create(POOLS, address_pool("wider", "192.0.2.0/24"))
        with pytest.raises(DeviceError, match="wider cannot be used: it overlaps the older pool storage"):
            provider.assign(provider.request("wider"))

    def test_leases_outlive_their_pool(self, restart, cluster):
        held = [restart([]).assign()]
        cluster.delete(f"{POOLS}/storage")
        provider = restart(held)
        with pytest.raises(DeviceError, match="storage does not exist"):
            provider.assign()
        cluster.create(POOLS, address_pool("storage", "192.0.2.0/29"))
        self.fill(provider, held)

    def test_addresses_in_use_are_claimed_again_when_their_block_is_deleted(self, restart, cluster):
        ipv4, ipv6 = restart([]).assign().assigned.addresses
        for block in cluster.list(BLOCKS):
            cluster.delete(f"{BLOCKS}/{block['metadata']['name']}")

        wanted = {ipv4.replace("/29", "/32"), ipv6.replace("/64", "/128")}
        assert until(lambda: {each["spec"]["cidr"] for each in cluster.list(BLOCKS)} == wanted, "both are covered")

    def test_blocks_return_after_the_ledger_was_wiped(self, restart, cluster):
        restart([]).assign()
        assert cluster.list(BLOCKS)
        restart([])
        until(lambda: not cluster.list(BLOCKS), "the blocks are back")
