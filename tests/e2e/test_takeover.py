"""What a standby's link is like in the kernel, before and after its takeover."""

import asyncio
import json
import re
from pathlib import Path

import pytest

from dragoman_testkit import netns
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.standbys import Lan
from tests.policy import frames, packets
from tests.support.standby_links import is_icmpv6

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation]

_ADVERTISEMENT, _FLAGS_AT, _ROUTER = 136, 58, 0x80
_OF_ONE_POD = re.compile(r'"\d{4,}"|"10\.244\.[\d.]+"')
"""The numbers of a link's table and group, which follow its index, and the pod's address in the cluster."""


@pytest.fixture
def machine():
    with netns.pod() as namespace:
        yield namespace


def configuration(lan, pod):
    """Return what a pod's kernel has for its link, except for what derives from the MAC."""
    namespace = lan.harness.node.pods.netns(pod)

    def listed(*command):
        return json.loads(_OF_ONE_POD.sub('"own"', packets.run(namespace, "ip", "-json", *command)))

    with packets.inside(namespace):
        files = (path for path in Path("/proc/sys/net").glob("ipv[46]/*/lan/*") if path.name != "stable_secret")
        sysctls = {str(path): path.read_text() for path in files}
    (link,) = listed("address", "show", "dev", "lan")
    addresses = [address for address in link["addr_info"] if address["scope"] != "link"]
    routes = listed("route", "show", "table", "all", "dev", "lan")
    return {
        "sysctls": sysctls,
        "link": (link["flags"], link["mtu"], addresses),
        "routes": sorted(str(route) for route in routes if not route["dst"].startswith("fe80")),
        "rules": listed("-4", "rule") + listed("-6", "rule"),
        "is muted": "dragoman-mute" in packets.run(namespace, "nft", "list", "tables"),
    }


async def announced_as_router(capture, mac):
    """Return the router flag of the next neighbour advertisement that a MAC sends to all nodes."""
    while True:
        frame = await asyncio.to_thread(capture.recv, 2048)
        if frame[6:12].hex(":") == mac and frame[:2] == b"\x33\x33" and is_icmpv6(frame, _ADVERTISEMENT):
            return bool(frame[_FLAGS_AT] & _ROUTER)


async def test_after_a_takeover_a_link_equals_that_of_the_first_holder(make_harness, machine):
    lan = Lan(await make_harness(), machine)
    lan.network(failover=False, parameters={"interfaceSysctlIPv6": {"forwarding": "1"}})
    await lan.harness.start()
    with frames.capture(lan.machine.netns.path, "eth0") as capture:
        await lan.start("old", revision="aaa")
        assert await announced_as_router(capture, lan.mac("old"))
        first = configuration(lan, "old")

        await lan.start("new", revision="bbb")
        await lan.has_roles(new="standby")
        await lan.remove("old")
        assert await announced_as_router(capture, lan.mac("new"))

    await lan.has_roles(new=None)
    assert configuration(lan, "new") == first


async def test_a_standby_whose_rules_were_flushed_shows_in_verify_and_is_muted_again(make_harness, machine):
    lan = Lan(await make_harness(), machine)
    lan.network()
    await lan.harness.start()
    await lan.start("one", "two")
    await lan.has_roles(one="active", two="standby")

    async def shows_in_verify():  # The repair may come first.
        packets.run(lan.harness.node.pods.netns("two"), "nft", "flush", "ruleset")
        return "should be muted" in str(await lan.harness.run("allocations", "--verify", "-o", "json"))

    await eventually(shows_in_verify, "--verify shows the link")
    await lan.harness.until(lambda: lan.harness.events("two", "DeviceDrifted"), "the pod is told")
    await eventually(lambda: configuration(lan, "two")["is muted"], "the link is muted again")
    await lan.is_served_by("one")
