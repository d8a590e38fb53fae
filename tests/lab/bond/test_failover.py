"""Bonds of two emulated VFs, with the whole agent and real traffic."""

import asyncio
import itertools
from pathlib import Path

import pytest
import yaml

from dragoman_testkit import objects
from tests.lab import hardware
from tests.lab.bond import bonded
from tests.lab.bond.bonded import PEER, PFS, members
from tests.lab.node import eventually
from tests.lab.sriov import vfs

pytestmark = pytest.mark.extended

EXAMPLE = Path(__file__).parents[3] / "deploy" / "examples" / "bond.yaml"


async def has_members(lab, *names):
    async def is_so():
        return set(await members(lab)) == set(names)

    await eventually(is_so, f"the bond uses {names}")


async def active(lab):
    return next(name for name, is_active in (await members(lab)).items() if is_active)


async def test_the_example_gets_vfs_of_two_pfs_and_reaches_the_network(lab):
    await bonded.add_peer(lab)
    await bonded.offer_vfs(lab, count=2)
    for each in yaml.safe_load_all(EXAMPLE.read_text()):
        if each["kind"] != "DeviceClass":
            each["metadata"]["namespace"] = "default"
        lab.apply(each)
    await lab.running("bonded")
    [bond], ports = await lab.ip("link show bond0", "bonded"), await lab.ip("link show master bond0", "bonded")
    assert "LOWER_UP" in bond["flags"]
    addresses = [hardware.pci_address(port["ifname"], lab.node.pods.netns("bonded")) for port in ports]
    assert sorted(address[:7] for address in addresses) == ["0000:01", "0000:02"]
    assert await lab.pings("bonded", PEER)


async def test_traffic_resumes_when_either_pf_goes_down_also_while_the_agent_is_dead(lab, capsys):
    await bonded.add_peer(lab)
    await bonded.offer_vfs(lab)
    bonded.start(lab)
    await lab.running("app")
    gaps = []
    async with bonded.pinged() as pings:
        for agent in ("running", "running", "dead", "dead", "dead", "dead"):
            if agent == "dead" and lab.agent.pid:
                await lab.agent.kill()
            await has_members(lab, *PFS)
            failing = await active(lab)
            (other,) = PFS.keys() - {failing}
            await pings.answered()
            await lab.sh(f"ip link set {PFS[failing]} down")
            await has_members(lab, other)
            gaps.append(f"{PFS[failing]}, agent {agent}: {await pings.answered():.2f} s")
            if agent == "running":
                await bonded.warned(lab, "BondDegraded", f"of request {failing} has no carrier")
                mac = lab.pod_links("app")[other].mac
                await lab.until(lambda mac=mac: bonded.reported_mac(lab) == mac, "the claim has the bond's new MAC")
                assert lab.next_container("app")
            await lab.sh(f"ip link set {PFS[failing]} up")
    with capsys.disabled():
        print("\nlongest pause between answers:", *gaps, sep="\n  ")  # noqa: T201 - the figures of docs/reference/performance.md


async def test_a_vf_that_vanishes_stops_no_container_and_rejoins(lab):
    await bonded.add_peer(lab)
    await bonded.offer_vfs(lab)
    lab.apply(objects.device_class("reported", parameters={"reportAs": {"name": "default/lan"}}))
    bonded.start(lab, device_class="reported")
    await lab.running("app")
    await has_members(lab, *PFS)
    [before] = await lab.ip("link show bond0", "app")
    at_start = lab.events("app", "DeviceNotAttached")  # the pod may have waited for carrier, or for its annotation
    for lost, pf in PFS.items():
        await asyncio.to_thread(vfs.set_count, 0, pf)
        await bonded.warned(lab, "BondDegraded", f"of request {lost} is lost")
        assert await lab.pings("app", PEER)
        assert lab.next_container("app")
        await lab.until(lambda lost=lost: lost not in bonded.annotated(lab), "the annotation follows")
        await asyncio.to_thread(vfs.set_count, 1, pf)
        await has_members(lab, *PFS)
    assert (await lab.ip("link show bond0", "app"))[0]["ifindex"] == before["ifindex"]
    assert lab.events("app", "DeviceNotAttached") == at_start


async def test_containers_wait_for_carrier_and_start_with_one_working_member(lab):
    await bonded.add_peer(lab)
    await bonded.offer_vfs(lab)

    async def unplug(_):
        await lab.sh("ip link set pf0 down; ip link set pf1 down")

    components = lab.node.pods.components
    usual, components.before_sandbox = components.before_sandbox, unplug
    try:
        bonded.start(lab)
        await lab.until(lambda: "no member of bond0 has carrier" in str(lab.events("app")), "the pod says why")
    finally:
        components.before_sandbox = usual
    await lab.until(lambda: bool(lab.waits("app")), "the container is refused")
    await lab.sh("ip link set pf1 up")
    await lab.running("app")
    assert await lab.pings("app", PEER)
    await lab.sh("ip link set pf0 up")


async def test_a_bond_survives_a_lost_ledger_and_returns_after_a_reboot(lab):
    section = vfs.section(*({"ifName": pf, "vfCount": 1} for pf in PFS.values()))
    await lab.offer(vfs.FIRST, "0000-02-10-0", "bond", deviceManagerConfigs=section | bonded.BONDS)
    bonded.start(lab)
    await lab.running("app")
    [before] = await lab.ip("link show bond0", "app")
    await lab.until(lambda: bool(bonded.reported_mac(lab)), "the claim's status is written")

    await lab.agent.kill()
    for file in lab.node.state_dir.glob("ledger.db*"):
        file.unlink()
    await lab.agent.start()
    await lab.sh("ip link set net1 nomaster", "app")
    await has_members(lab, *PFS)
    assert (await lab.ip("link show bond0", "app"))[0]["ifindex"] == before["ifindex"]

    async with lab.reboot():
        await bonded.add_peer(lab)
    await lab.running("app")
    await has_members(lab, *PFS)
    assert await lab.pings("app", PEER)


@pytest.mark.timeout(1800)  # They take over ten minutes of a slow core.
async def test_50_cycles_leave_every_vf_as_it_was(lab):
    await bonded.offer_vfs(lab)
    lab.apply(objects.device_class("trusted", parameters={"trust": True}))
    variants = [
        {},
        {"device_class": "trusted", "failOverMac": "none"},
        {"device_class": "trusted", "failOverMac": "follow", "mac": vfs.MAC},
        {"device_class": "trusted", "bondMode": "balance-xor", "mtu": 1400},
    ]

    def state():
        keys = ("ifname", "address", "mtu", "flags", "master", "inet6_addr_gen_mode", "promiscuity", "addr_info")
        links = [each for each in hardware.ip("address") if each["ifname"] in ("pf0v0", "pf1v0")]
        assert len(links) == 2
        return [*map(vfs.state, PFS.values()), [[each.get(key) for key in keys] for each in links]]

    before = await asyncio.to_thread(state)
    for cycle, variant in zip(range(50), itertools.cycle(variants), strict=False):
        bonded.start(lab, pod := f"app{cycle}", **variant)
        await lab.running(pod)
        if cycle % 3 == 0:
            await lab.sh("ip link set net1 down", pod)  # a failover moves MACs between members
        if cycle % 7 == 1:  # Then the end of the namespace returns the VFs, with the bond still on top.
            await lab.agent.kill()
            handle = lab.node.pods.netns(pod)
            lab.delete_pod(pod)
            await eventually(lambda handle=handle: not handle.exists(), "the runtime ends the namespace")
            await lab.agent.start()
        else:
            lab.delete_pod(pod)
        await lab.ended(pod)
        assert await asyncio.to_thread(state) == before, f"cycle {cycle}: {variant}"
