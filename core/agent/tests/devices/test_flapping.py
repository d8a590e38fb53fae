"""The taint of a device whose link flaps, in virtual time."""

from dataclasses import replace

import pytest

from dragoman.model.devices.host_links import HostLink, Topology
from dragoman_hookspecs import Health, HealthReport

from .publishing_node import Node, device, row

CHILD = device("mv0", depends_on=("eth1",))
NIC = device("nic", link="eth1")


class Wired(Node):
    """Has the host link eth1, whose events cause a scan."""

    def __init__(self, offered=CHILD, meta=None):
        super().__init__(offered, health=False, meta=meta)
        self.offered = offered
        self.link = HostLink("eth1", identity="pci:1", carrier_losses=7)

    async def topology(self, **_):
        return Topology(links={"eth1": self.link})

    async def scan(self, *, carrier=True, losses=0):
        """Takes one second."""
        self.link = self.link._replace(carrier=carrier, carrier_losses=self.link.carrier_losses + losses)
        await self.discover(replace(self.offered, unhealthy="" if carrier or self.offered is CHILD else "no carrier"))

    async def outage(self, seconds=2):
        await self.scan(carrier=False, losses=1)
        await self.clock.advance(seconds - 1)
        await self.scan()

    def tainted(self):
        (report,) = self.health.reports()
        tainted = bool(self.sink.devices()[self.offered.name].taints)
        assert tainted == (report.health is Health.UNHEALTHY)
        return tainted

    async def seconds_until_clear(self, limit=400):
        for second in range(limit):
            if not self.sink.devices()[self.offered.name].taints:
                assert not self.tainted()
                return second
            await self.clock.advance(1)
        return limit


@pytest.mark.parametrize("seconds", [2, 1000])
async def test_a_single_outage_clears_quickly_and_so_does_one_much_later(seconds):
    node = Wired()
    async with node.running():
        for _ in range(2):
            await node.outage(seconds)
            assert 9 <= await node.seconds_until_clear() <= 11
            await node.clock.advance(301)


async def test_a_link_that_is_back_is_not_reported_as_down_and_the_advice_is_to_wait():
    node = Wired()
    async with node.running():
        for expected in ("it works again", "it is flapping"):
            await node.scan(carrier=False, losses=1)
            (down,) = node.health.reports()
            await node.scan()
            (back,) = node.health.reports()
            assert back.message.startswith(expected)
            assert (down.cause.reason, back.cause.advice.startswith("wait")) == ("NoCarrier", True)
            await node.clock.advance(20)
        assert down.message == back.message


async def test_a_cable_that_negotiates_twice_is_one_outage():
    node = Wired()
    async with node.running():
        await node.outage()
        await node.outage()
        assert 9 <= await node.seconds_until_clear() <= 11


@pytest.mark.variation
@pytest.mark.parametrize("offered", [CHILD, NIC], ids=["parent", "own link"])
@pytest.mark.parametrize("gaps", [[3] * 5, [15] * 5, [60] * 5, [15, 60, 15, 110, 200], [280] * 3], ids=str)
@pytest.mark.parametrize("seen", [True, False], ids=["seen", "between scans"])
async def test_a_flapping_link_stays_tainted_until_it_is_stable(offered, gaps, seen):
    node = Wired(offered)

    async def flap():
        await (node.outage() if seen else node.scan(losses=1))

    async with node.running():
        for _ in range(3 if gaps[0] < 10 else 2):
            await node.clock.advance(gaps[0])
            await flap()
        for gap in gaps[1:]:
            await node.clock.advance(gap)
            assert node.tainted()
            await flap()
        assert "flapping" in node.health.reports()[0].message
        await node.clock.advance(115)
        assert node.tainted()
        await node.clock.advance(190)
        assert not node.tainted()


async def test_one_blip_that_is_over_before_the_scan_taints_nothing_but_many_do():
    node = Wired()
    async with node.running():
        await node.scan(losses=1)
        assert not node.tainted()
        await node.clock.advance(400)
        await node.scan(losses=5)
        assert "last failure: host link eth1 lost its carrier" in node.health.reports()[0].message
        assert 118 <= await node.seconds_until_clear() <= 121


async def test_the_counter_of_a_new_link_with_the_same_name_is_no_flap():
    node = Wired()
    async with node.running():
        node.link = node.link._replace(identity="pci:2")
        await node.scan(losses=50)
        assert not node.tainted()


async def test_a_nic_that_loses_its_carrier_with_each_short_pod_is_not_flapping():
    node = Wired(NIC)
    async with node.running():
        for _ in range(4):
            await node.allocate(row(NIC))
            await node.clock.advance(45)
            await node.allocate()
            await node.scan(carrier=False, losses=2)
            await node.scan()
            assert await node.seconds_until_clear() <= 11


async def test_a_device_in_a_pod_is_unhealthy_between_the_flaps_of_its_parent():
    node = Wired()
    async with node.running():
        await node.allocate(row(CHILD))
        for _ in range(2):
            await node.clock.advance(20)
            node.link = node.link._replace(carrier_losses=node.link.carrier_losses + 1)
            await node.discover()
        assert 118 <= await node.seconds_until_clear() <= 121


async def test_a_restart_does_not_lift_the_taint():
    meta = {}
    first = Wired(meta=meta)
    async with first.running():
        await first.scan(losses=3)
    second = Wired(meta=meta)
    async with second.running():
        assert 118 <= await second.seconds_until_clear() <= 121
    third = Wired(meta=meta)
    async with third.running():
        assert not third.tainted()


class Watched(Wired):
    """Its manager watches the device only while scans do not list it."""

    def __init__(self, offered=NIC):
        super().__init__(offered)
        self.manager.health = self.manager.health_from_scans = True

    async def enter_pod(self):
        await self.allocate(row(self.offered))
        await self.discover()
        await self.report(Health.HEALTHY)

    async def report(self, health, *, seconds=1, missed=0):
        report = HealthReport(device=self.offered.name, health=health, timeout=1000, missed_outages=missed)
        self.hooks.report("dummy", report)
        await self.clock.advance(seconds)


async def test_scans_and_the_parent_still_count_beside_a_watch_for_pods():
    node = Watched(CHILD)
    async with node.running():
        assert node.health.reports()[0].health is Health.HEALTHY
        await node.enter_pod()
        node.link = node.link._replace(carrier=False)
        await node.discover()
        assert node.tainted()


async def test_a_nic_in_a_pod_recovers_from_one_outage_and_flaps_with_the_second():
    node = Watched()
    async with node.running():
        await node.enter_pod()
        for delay in (10, 120):
            await node.report(Health.UNHEALTHY, seconds=7)
            await node.report(Health.HEALTHY)
            assert delay - 2 <= await node.seconds_until_clear() <= delay + 1
    assert [each.ended and round(each.ended - each.began) for each in node.outages] == [None, 7, None, 7]
    assert "flapping" in node.outages[-1].cause


async def test_short_outages_in_a_pod_are_recorded_and_count_once_each():
    node = Watched()
    async with node.running():
        await node.enter_pod()
        await node.report(Health.HEALTHY, missed=1, seconds=30)
        assert not node.tainted()
        assert [each.ended - each.began for each in node.outages] == [0]
        await node.report(Health.HEALTHY, missed=1)
        assert node.tainted()


async def test_an_outage_has_no_end_if_the_health_turns_unknown():
    node = Watched()
    async with node.running():
        await node.enter_pod()
        await node.report(Health.UNHEALTHY)
        await node.report(Health.UNKNOWN, seconds=30)
    assert [each.ended for each in node.outages] == [None]
