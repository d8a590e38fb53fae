"""A network changes under its running pods."""

import asyncio

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_multus._definition import generated
from dragoman_multus._definition.translate import translate
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.e2e.harness import UPLINK
from tests.e2e.setups.multus import SERVED, admitted, apply_converted, controller, definition, pod

pytestmark = pytest.mark.variation


def lan(subnet, gateway):
    ipam = {"type": "host-local", "subnet": subnet, "gateway": gateway, "routes": [{"dst": "203.0.113.0/24"}]}
    return definition("lan", {"type": "macvlan", "master": UPLINK, "ipam": ipam})


def member(name):
    body = pod("lan")
    body["metadata"]["name"] = name
    return body


async def test_status_and_explain_name_the_pods_with_the_old_settings_until_they_are_gone(make_harness):
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS))
    await harness.start()
    apply_converted(harness, lan("198.51.100.0/30", "198.51.100.1"), member("old"))
    await harness.running("old")
    await harness.attached("old")

    for body in generated.objects(translate(lan("198.51.100.0/24", "198.51.100.254")), DRIVER):
        harness.api.update(body)
    with Netlink() as netlink:
        netlink.set_link(netlink.link(UPLINK).index, mtu=9000)
    await harness.until(lambda: "{'int': 9000}" in str(harness.published()), "the node has published its MTU")
    spec = harness.api.get("pods", "old", "default")["spec"]
    harness.apply(member("new") | {"spec": {key: spec[key] for key in ("containers", "resourceClaims")}})
    await harness.running("new")
    await harness.attached("new")
    assert [harness.pod_links(name)["net1"].mtu for name in ("old", "new")] == [1500, 9000]

    status = await harness.run("status", "--cluster")
    assert status.code == 3, status
    for shown in (status, await harness.run("explain", "pod", "old"), await harness.run("explain", "pod", "new")):
        assert "network default/lan has changed" in shown.out
        assert "prefix 198.51.100.0/30 (new pods get 198.51.100.0/24)" in shown.out
        assert "gateway 198.51.100.1 (new pods get 198.51.100.254)" in shown.out
        assert "MTU 1500 (new pods get 9000)" in shown.out
        assert "recreate pod default/old;" in shown.out

    harness.delete_pod("old")
    await harness.until(lambda: len(harness.api.list("resourceclaims")) == 1, "its claim is gone")
    assert (await harness.show("status", "--cluster"))["problems"] == []


@pytest.mark.parametrize("failed_writes", [0, 5])
async def test_a_renamed_definition_assigns_a_running_pod_s_address_only_when_that_pod_has_ended(
    make_harness, tmp_path, failed_writes
):
    def apply(name):
        ipam = {"type": "host-local", "subnet": "198.51.100.0/24", "rangeStart": address, "rangeEnd": address}
        harness.apply(definition(name, {"type": "macvlan", "master": UPLINK, "ipam": ipam}), admitted(pod(name)))

    address = "198.51.100.10"
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), **SERVED)
    await harness.start()
    async with controller(harness, tmp_path / "log"):
        apply("lan")
        await harness.running("lan")

        if failed_writes:  # The old pool is then retired late.
            (pool,) = (body["metadata"]["name"] for body in harness.api.list("addresspools"))
            harness.api.faults.spare(verb="update", path=f"addresspools/{pool}/status", count=10**6)
            harness.api.faults.fail(409, verb="update", path=f"addresspools/{pool}", count=failed_writes)
        harness.api.delete("network-attachment-definitions", "lan", "default")
        apply("office")
        await harness.until(
            lambda: harness.events("office", "Failed") or harness.phase("office") == "Running", "it is tried"
        )
        assert "exhausted" in str(harness.events("office"))

        harness.delete_pod("lan")
        await harness.running("office")
        assert harness.pod_links("office")["net1"].addresses == [f"{address}/24"]


async def test_two_definitions_with_one_range_and_parent_give_their_pods_different_addresses(make_harness, tmp_path):
    ipam = {"type": "host-local", "subnet": "198.51.100.0/24", "rangeStart": "198.51.100.10"}
    config = {"type": "macvlan", "master": UPLINK, "ipam": ipam | {"rangeEnd": "198.51.100.11"}}
    names = ("blue", "green", "red")

    def running():
        return [name for name in names if harness.phase(name) == "Running"]

    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), **SERVED)
    await harness.start()
    async with controller(harness, tmp_path / "log"):
        harness.apply(*(definition(name, config) for name in names))
        await harness.until(lambda: len(harness.api.list("addresspools")) == 3, "each has a pool")
        harness.apply(*(admitted(pod(name)) for name in names))
        await harness.until(lambda: len(running()) >= 2, "two pods run")
        await harness.until(
            lambda: [pool["status"]["free"] for pool in harness.api.list("addresspools")] == [0] * 3, "full"
        )

        first, second = running()
        (third,) = set(names) - {first, second}
        (freed,), (kept,) = (harness.pod_links(name)["net1"].addresses for name in (first, second))
        assert {freed, kept} == {"198.51.100.10/24", "198.51.100.11/24"}

        harness.delete_pod(first)
        await harness.running(third)
        assert harness.pod_links(third)["net1"].addresses == [freed]


async def test_a_definition_that_gets_its_old_name_back_skips_the_addresses_assigned_meanwhile(make_harness, tmp_path):
    def apply(network, name):
        ipam = {"type": "host-local", "subnet": "198.51.100.0/24", "rangeStart": "198.51.100.10"}
        config = {"type": "macvlan", "master": UPLINK, "ipam": ipam | {"rangeEnd": "198.51.100.11"}}
        body = pod(network)
        body["metadata"]["name"] = name
        harness.apply(definition(network, config), admitted(body))

    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), **SERVED)
    await harness.start()
    async with controller(harness, tmp_path / "log"):
        apply("lan", "first")
        await harness.running("first")
        (pool,) = (body["metadata"]["name"] for body in harness.api.list("addresspools"))
        harness.api.delete("network-attachment-definitions", "lan", "default")
        apply("office", "second")
        await harness.running("second")

        # The first pod has kept the old pool, whose status now lags behind its return.
        harness.api.faults.fail(503, verb="update", path=f"addresspools/{pool}/status", count=10**6)
        harness.api.delete("network-attachment-definitions", "office", "default")
        apply("lan", "third")
        await harness.until(
            lambda: harness.events("third", "Failed") or harness.phase("third") == "Running", "it is tried"
        )
        assert "exhausted" in str(harness.events("third"))


async def test_a_pod_that_was_placed_before_a_rename_takes_no_address_of_the_new_definition(make_harness, tmp_path):
    def apply(name):
        ipam = {"type": "host-local", "subnet": "198.51.100.0/24", "rangeStart": address, "rangeEnd": address}
        harness.apply(definition(name, {"type": "macvlan", "master": UPLINK, "ipam": ipam}), admitted(pod(name)))

    async def hold(body):
        if body["metadata"]["name"] == "lan":
            is_placed.set()
            await is_released.wait()

    address, is_placed, is_released = "198.51.100.10", asyncio.Event(), asyncio.Event()
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), **SERVED)
    await harness.start()
    harness.node.pods.components.before_prepare = hold
    async with controller(harness, tmp_path / "log"):
        apply("lan")
        await harness.until(is_placed.is_set, "it is placed")
        harness.api.delete("network-attachment-definitions", "lan", "default")
        apply("office")
        await harness.running("office")

        is_released.set()
        await harness.until(lambda: harness.events("lan", "Failed") or harness.phase("lan") == "Running", "it is tried")
        assert harness.phase("lan") == "Pending", harness.pod_links("lan")["net1"].addresses
        assert "recreate the pod" in str(harness.events("lan"))
