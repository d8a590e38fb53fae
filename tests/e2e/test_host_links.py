"""The host-link rule, default health and slice writes, with the whole agent and real links."""

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.support.iproute import ip


async def test_links_that_the_host_began_to_use_are_refused_at_prepare_and_withdrawn_by_the_next_scan(make_harness):
    passthru, nics = {"ifaces": [{"parentIfName": UPLINK, "mode": "passthru"}]}, {"selectors": [{"ifNames": ["eth1"]}]}
    harness = await make_harness(
        deviceManagerConfigs={"macvlan": passthru, "netdev": nics}, inventory={"interval": 3000, "settle": 60}
    )
    ip("link add eth1 up type veth peer name wire1")
    ip("link set wire1 up")
    await harness.start()
    for command in (f"route add default dev {UPLINK}", "link add br0 type bridge", "link set eth1 master br0"):
        ip(command)
    with Netlink() as host:
        before = host.link(UPLINK)
        reasons = {"macvlan": f"link {UPLINK} carries a default route", "netdev": "link eth1 is a port of bridge br0"}
        for name, reason in reasons.items():
            harness.apply(objects.device_class(name, objects.manager_is(name)))
            harness.start_pod(name, {"mac": "02:00:00:00:00:77"}, objects.request("net", name))
            await harness.until(lambda name=name: harness.events(name, "FailedPrepare"), "the claim is refused")
            assert reason in harness.events(name, "FailedPrepare")[0]
        assert host.link(UPLINK) == before
    await harness.agent.terminate()
    await harness.start()
    assert harness.published() == {}


@pytest.mark.variation
async def test_a_device_is_unhealthy_while_its_parent_cannot_carry_traffic(make_harness):
    harness = await make_harness(deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK}]}})
    await harness.start()
    for link, reason in ((f"{UPLINK}-wire", "has no carrier"), (UPLINK, "is down")):
        ip(f"link set {link} down")

        async def is_shown(reason=reason):
            return f"{UPLINK} {reason}" in str(await harness.agent.ask("devices"))

        await eventually(is_shown, reason)
        await harness.until(lambda: harness.published()[f"{UPLINK}-mv0"].get("taints"), "the device is tainted")


@pytest.mark.variation
async def test_one_change_among_a_thousand_devices_writes_one_slice(make_harness):
    harness = await make_harness()
    harness.configure(deviceManagerConfigs={"dummy": harness.dummies(1000)})
    await harness.start()
    # A foreign link with its name withdraws a device.
    for command, count in ((f"link add dummy500 type {harness.link_kind}", 999), ("link delete dummy500", 1000)):
        before, state = harness.slice_versions(), (await harness.agent.ask("status"))["published"]
        assert state["devices"] != count
        ip(command)

        async def is_written(count=count):
            return (await harness.agent.ask("status"))["published"]["devices"] == count

        await eventually(is_written, f"{count} devices are published")
        assert harness.slice_versions().keys() == before.keys()
        assert len(harness.slice_versions().items() - before.items()) == 1
