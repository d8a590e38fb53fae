"""The AddressPool provider through its hooks, with its watches and its background thread."""

import threading
import time
from dataclasses import replace

import pytest

from dragoman_addresses import pool_provider
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_addresses.model.whereabouts._ip_pools import IP_POOLS
from dragoman_addresses.settings import PoolSettings
from dragoman_hookspecs import ApiRefused, ApplySettings, DeviceError, DragomanError, RecoverAddresses, Route
from dragoman_kit.pools import ipset
from dragoman_testkit.contract import AddressProviderContract
from tests.cluster.harness.waiting import until
from tests.objects.addresses import NODES, address_pool, node_object

from .cluster import node_blocks

QUICK = PoolSettings(idle_seconds=1)


def hosts(lease):
    return {ipset.cidr(ipset.enclosing(ipset.number(each), 1)) for each in lease.assigned.addresses}


def changed(request, **values):
    """Return the request with other values of its own, or of its claim's parameters."""
    own = {key: values.pop(key) for key in list(values) if hasattr(request, key)}
    allocation = replace(request.allocation, parameters=replace(request.allocation.parameters, **values))
    return replace(request, allocation=allocation, **own)


class TestPool(AddressProviderContract):
    descriptor = pool_provider
    source = "storage"
    capacity = 6

    @pytest.fixture
    def settings(self):
        return PoolSettings(wait_seconds=0)

    @pytest.fixture
    def cluster(self, api):
        api.put(NODES, node_object("node-1"))
        api.put(POOLS, address_pool("storage", "192.0.2.0/29", "2001:db8::/64"))
        return api

    def test_without_an_api_server_a_claim_is_refused_and_can_be_released(self, restart):
        provider = restart([])
        provider.call("recover_addresses", RecoverAddresses(leases=()))
        provider.call("apply_settings", ApplySettings(old=PoolSettings(), new=QUICK))
        request = provider.request()
        with pytest.raises(DeviceError, match="without an API server"):
            provider.assign(request)
        provider.release(request.lease)

    def test_leases_outlive_their_pool(self, restart, cluster):
        held = [restart([]).assign()]
        cluster.delete(f"{POOLS}/storage")
        provider = restart(held)
        with pytest.raises(DeviceError, match="storage does not exist"):
            provider.assign()
        cluster.create(POOLS, address_pool("storage", "192.0.2.0/29"))
        self.fill(provider, held)

    @pytest.mark.parametrize(
        "known",
        [
            {"in_use": ("192.0.2.1/30",)},
            {"host_addresses": lambda: ["192.0.2.1"]},
            {"gateways": ("192.0.2.1",)},
            {"addresses": ("192.0.2.1/30",)},
            {"routes": (Route(destination="default", gateway="192.0.2.1"), Route(destination="198.51.100.0/24"))},
        ],
        ids=lambda known: next(iter(known)),
    )
    def test_an_address_that_is_known_from_elsewhere_is_skipped(self, restart, cluster, known):
        cluster.put(POOLS, address_pool("storage", "192.0.2.0/30"))
        provider = restart([])
        assert provider.assign(changed(provider.request(), **known)).assigned.addresses == ("192.0.2.2/30",)
        with pytest.raises(DeviceError, match="exhausted"):
            provider.assign(changed(provider.request(), **known))

    def test_a_router_may_ask_for_the_gateway_that_other_claims_name(self, restart):
        provider = restart([])
        request = changed(provider.request(), gateways=("192.0.2.1",), requested_addresses=("192.0.2.1",))
        assert provider.assign(request).assigned.addresses[0] == "192.0.2.1/29"

    @pytest.mark.parametrize("settings", [PoolSettings(wait_seconds=20)])
    def test_a_claim_waits_for_a_requested_address_that_is_being_released(self, restart, cluster):
        provider = restart([])
        first, second = (changed(provider.request(), requested_addresses=("192.0.2.1",)) for _ in range(2))
        threading.Timer(0.3, provider.release, [provider.assign(first)]).start()
        assert provider.assign(second).assigned.addresses[0] == "192.0.2.1/29"

    def test_an_address_that_whereabouts_has_assigned_too_is_reported(self, restart, cluster, caplog):
        provider = restart([])
        lease = provider.assign(changed(provider.request(), requested_addresses=("192.0.2.3",)))
        provider.call("stop")
        spec = {"range": "192.0.2.0/29", "allocations": {"3": {"id": "0123abcd", "podref": "shop/web"}}}
        cluster.put(IP_POOLS, {"metadata": {"name": "192.0.2.0-29", "namespace": "kube-system"}, "spec": spec})
        cluster.put(POOLS, address_pool("storage", "192.0.2.0/29", whereabouts={}))
        restart([lease])
        until(lambda: "192.0.2.3 is in use here, and whereabouts has assigned it too" in caplog.text, "it is logged")

    def test_a_block_that_another_node_wants_returns_when_its_address_is_released(self, restart, cluster):
        cluster.put(POOLS, address_pool("storage", "192.0.2.0/24"))
        provider = restart([])
        lease = provider.assign()
        node_blocks(cluster, "two").ask_for(*cluster.list(BLOCKS))
        cluster.wait_for(lambda: cluster.cidrs() == hosts(lease))
        node_blocks(cluster, "two").ask_for(*cluster.list(BLOCKS))
        provider.release(lease)
        cluster.wait_for(lambda: not cluster.cidrs())

    def test_stopping_ends_the_watches(self, restart, cluster):
        provider = restart([])
        provider.assign()
        provider.call("stop")
        assert [stopped.is_set() for _, _, stopped in cluster.watches] == [True]

    def test_recovery_covers_addresses_whose_block_was_deleted_and_reports_those_it_cannot(
        self, restart, cluster, caplog
    ):
        provider = restart([])
        lease = provider.assign()
        provider.call("stop")
        cluster.delete_blocks()
        lost = lease.assigned.addresses[0].partition("/")[0]
        node_blocks(cluster, "two").create(ipset.parse(lost))

        provider = restart([lease])
        cluster.wait_for(lambda: cluster.cidrs() == hosts(lease))
        provider.call("stop")

        assert f"address {lost} is in use here" in caplog.text

    def test_a_low_pool_gets_released_addresses_back_without_the_idle_time(self, restart, cluster):
        low = {"status": {"conditions": [{"type": "Low", "status": "True"}]}}
        cluster.put(POOLS, address_pool("storage", "2001:db8::/64") | low)
        provider = restart([])
        lease = provider.assign()
        cluster.wait_for(lambda: cluster.cidrs() == hosts(lease))
        time.sleep(1.5)  # splitting the block causes one more pass, which would hide a missing wake-up
        provider.release(lease)
        cluster.wait_for(lambda: not cluster.cidrs())

    @pytest.mark.parametrize("error", [DragomanError("timed out"), KeyError("metadata")])
    def test_a_new_idle_time_applies_and_a_failed_return_is_repeated(self, restart, cluster, error):
        provider = restart([])
        provider.call("apply_settings", ApplySettings(old=PoolSettings(), new=QUICK))
        cluster.errors["delete"] = error
        provider.release(provider.assign())
        cluster.wait_for(lambda: "delete" in cluster.requests)
        cluster.errors.clear()
        cluster.wait_for(lambda: not cluster.cidrs())

    @pytest.mark.parametrize("settings", [QUICK])
    def test_blocks_return_after_the_ledger_was_wiped_even_if_the_first_looks_fail(self, restart, cluster):
        node_blocks(cluster, "node-1").create(ipset.parse("192.0.2.2/31"))
        cluster.errors["list"] = ApiRefused("starting", status=403)
        restart([])
        cluster.wait_for(lambda: cluster.listed[BLOCKS])
        cluster.errors["list"] = DragomanError("timed out")
        cluster.wait_for(lambda: cluster.listed[IP_POOLS] > 1)
        cluster.errors.clear()
        cluster.wait_for(lambda: not cluster.cidrs())
