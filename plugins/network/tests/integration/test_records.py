"""The record of a Network's pool follows the addresses of LoadBalancer Services."""

import ipaddress

import pytest

from dragoman.kube.cluster import KubeCluster
from dragoman_kit import generated
from dragoman_kit.annotations import RECORD_ANNOTATION, PoolAnnotations
from dragoman_kit.pools import ipset
from dragoman_network._controller import _load_balancers
from plugins.network.tests.integration.world import LAN
from tests.objects.addresses import load_balancer

APPLIED = "NotOffered"
"""The reason of a Network in force, because there are no nodes."""


def skipped(pool):
    return [ipset.span_text(span) for span in PoolAnnotations(pool or {}).record.service_addresses.intervals]


async def until_skipped(world, *spans, name="lan"):
    await world.until(lambda: skipped(world.find("addresspools", name)) == list(spans))


def versions(world):
    """Return what only an edit may change."""
    others = [*world.api.list("configfragments"), *world.api.list("deviceclasses")]
    return world.find("addresspools")["metadata"]["generation"], [
        each["metadata"]["resourceVersion"] for each in others
    ]


def recording(pools):
    """Return a type of client that appends each pool that it stores."""

    class Recording(KubeCluster):
        def create(self, path, body):
            return self._noted(path, super().create(path, body))

        def update(self, path, body):
            return self._noted(path, super().update(path, body))

        def _noted(self, path, stored):
            if stored["kind"] == "AddressPool" and "dryRun" not in path:
                pools.append(stored)
            return stored

    return Recording


async def test_each_version_of_a_pool_has_the_addresses_in_its_ranges_from_its_first_write(world):
    world.api.create(load_balancer("ingress", "192.0.2.240", "2001:db8::5", "198.51.100.7", "192.0.2.3"))
    by_tenant = load_balancer("tenant") | {"spec": {"externalIPs": ["192.0.2.9"], "loadBalancerIP": "192.0.2.10"}}
    world.api.create(by_tenant | {"status": {"loadBalancer": {"ingress": [{"hostname": "lb.example"}, {"ip": "x"}]}}})
    spec = LAN | {"ranges": ["192.0.2.0/24", "2001:db8::/64"], "exclude": ["192.0.2.3"]}
    written = []

    async with world.controller(cluster_type=recording(written)):
        await world.settle(spec | {"addressPool": {"network": "blue"}})
        await world.settle(LAN | {"ranges": ["198.51.100.0/24"]})

    assert list(map(skipped, written)) == [["2001:db8::5", "192.0.2.240"], ["198.51.100.7"]]


async def test_a_service_that_comes_and_goes_is_no_edit_and_writes_no_other_pool(world):
    written = []
    async with world.controller(cluster_type=recording(written)):
        await world.settle(LAN)
        await world.settle(LAN | {"ranges": ["198.51.100.0/24"]}, "other")
        before, annotations = versions(world), world.find("addresspools")["metadata"]["annotations"]
        written.clear()

        world.api.create(load_balancer("elsewhere", "203.0.113.1"))
        world.api.create(load_balancer("ingress", "192.0.2.240", "192.0.2.241"))
        await until_skipped(world, "192.0.2.240-192.0.2.241")
        world.api.delete("services", "ingress", "default")
        await until_skipped(world)
        await world.until(lambda: len(written) >= 2)  # The client notes a write after the server has stored it.

    assert [pool["metadata"]["name"] for pool in written] == ["lan", "lan"]
    assert (versions(world), world.find("addresspools")["metadata"]["annotations"]) == (before, annotations)


async def test_the_pool_of_a_refused_edit_and_that_of_a_deleted_network_are_updated_too(world):
    async with world.controller():
        await world.settle(LAN)
        world.allocate("a")
        assert (await world.settle(LAN | {"colour": "red"}))["reason"] == "InvalidSpec"
        world.api.create(load_balancer("first", "192.0.2.1"))
        await until_skipped(world, "192.0.2.1")

        world.api.delete("networks", "lan")
        await world.until(lambda: PoolAnnotations(world.find("addresspools")).is_kept)
        world.api.create(load_balancer("second", "192.0.2.3"))
        await until_skipped(world, "192.0.2.1", "192.0.2.3")


@pytest.mark.parametrize("fault", [403, 404, 500, "hang"])
async def test_without_the_services_networks_are_served_and_keep_the_known_addresses(world, fault, monkeypatch):
    world.api.create(load_balancer("ingress", "192.0.2.240"))
    async with world.controller():
        await world.settle(LAN)

    if fault in (500, "hang"):
        monkeypatch.setattr(_load_balancers, "LIST_SECONDS", 0.1)
    if fault == "hang":
        world.api.faults.hang(path="/services", count=1000)
    else:
        world.api.faults.fail(fault, path="/services", count=1000)
    async with world.controller():
        assert (await world.settle(LAN | {"gateways": ["192.0.2.1"]}))["reason"] == APPLIED
        assert (await world.settle(LAN | {"ranges": ["198.51.100.0/24"]}, "new"))["reason"] == APPLIED
        assert skipped(world.find("addresspools")) == ["192.0.2.240"]
        world.api.faults.clear()


@pytest.mark.variation
@pytest.mark.parametrize("now", [["192.0.2.241"], []], ids=str)
async def test_a_right_that_is_granted_later_needs_no_restart(world, now):
    world.api.create(load_balancer("ingress", "192.0.2.240"))
    async with world.controller():
        await world.settle(LAN)
    world.api.update(load_balancer("ingress", *now))

    world.api.faults.forbid("/services")
    async with world.controller():
        await world.settle(LAN | {"gateways": ["192.0.2.1"]})
        world.api.faults.clear()
        await until_skipped(world, *now)


@pytest.mark.parametrize("text", ["{", '{"retired":"","later":1}'])
async def test_a_malformed_record_and_the_fields_of_a_later_release_are_replaced(world, text):
    def records():
        bodies = (*world.api.list("addresspools"), *world.api.list("configfragments"))
        return [generated.annotation(body, RECORD_ANNOTATION) for body in bodies]

    world.api.create(load_balancer("ingress", "192.0.2.240"))
    async with world.controller():
        await world.settle(LAN)
        before = records()
        for body in (*world.api.list("addresspools"), *world.api.list("configfragments")):
            annotations = body["metadata"]["annotations"] | {RECORD_ANNOTATION: text, "dragoman.dev/retired": ""}
            world.api.update(body | {"metadata": body["metadata"] | {"annotations": annotations}})

        await world.until(lambda: records() == before)


@pytest.mark.variation
async def test_more_addresses_than_kubernetes_allows_in_annotations_are_reported(world):
    first = ipaddress.ip_address("2001:db8:aaaa:bbbb:cccc:dddd:eeee:1000")
    world.api.create(load_balancer("many", *(str(first + 2 * index) for index in range(7000))))

    def reported():
        return [message for message in world.problems if "7,000 addresses of network lan" in message]

    async with world.controller():
        assert (await world.settle(LAN | {"ranges": ["2001:db8:aaaa:bbbb::/64"]}))["reason"] == APPLIED
        await world.until(reported)
        pool = world.find("addresspools")
        assert len(str(pool["metadata"]["annotations"])) < 256 * 1024
        assert len(skipped(pool)) > 1500
        assert f"from {first + 2 * len(skipped(pool))} to {first + 2 * 6999} " in reported()[0]

        world.api.delete("services", "many", "default")
        await world.until(lambda: not reported())
