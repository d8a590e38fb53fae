"""A real agent's standby asks a holder on its LAN, and announces again and again once it has taken over."""

import contextlib
from dataclasses import replace

import pytest

from dragoman_addresses.model import _failover
from dragoman_kit.claims import HolderReport
from dragoman_testkit import netns
from tests.e2e.setups.standbys import IPV4, IPV6, ITEM, Lan
from tests.policy import frames
from tests.support.iproute import ip
from tests.support.standby_links import is_icmpv6

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation]

HOLDER_MAC = "02:00:00:00:00:bb"
FAMILIES = {
    "IPv4": (f"{IPV4}/24", "192.0.2.200-192.0.2.250/24", "192.0.2.1"),
    "IPv6": (f"{IPV6}/64", "2001:db8::/64", "2001:db8::1"),
}


@pytest.fixture
def machine():
    with netns.pod() as namespace:
        yield namespace


@pytest.fixture
def far():
    with netns.pod() as namespace:
        yield namespace


def count_announcements(capture, mac):
    count = 0
    capture.setblocking(False)
    with contextlib.suppress(BlockingIOError):
        while frame := capture.recv(2048):
            is_gratuitous = frame[12:14] == b"\x08\x06" and frame[28:32] == frame[38:42]
            is_unsolicited = is_icmpv6(frame, 136) and frame[0] & 1
            count += frame[6:12].hex(":") == mac and bool(is_gratuitous or is_unsolicited)
    return count


@pytest.mark.parametrize("family", ["IPv4", pytest.param("IPv6", marks=pytest.mark.extended)])
async def test_a_standby_reports_a_silent_holder_only_while_the_gateway_answers(make_harness, machine, far, family):
    address, range_, gateway = FAMILIES[family]
    lan = Lan(await make_harness(), machine)
    harness, nodad = lan.harness, " nodad" * (family == "IPv6")
    lan.network(ranges=[range_], gateways=[gateway], fixed=[ITEM | {"addresses": [address.partition("/")[0]]}])
    await harness.start()
    await lan.start("one")

    # The holder is a link in another namespace behind the machine, and this test is the controller.
    (holder,) = lan.reservation().holders
    elsewhere = replace(holder, node="far", lease="0" * 32, label="far", pod="far", pod_uid="far")
    taken = lan.reservation().with_holders([elsewhere]).with_mac(HOLDER_MAC)
    lan.write(_failover.recorded(taken, _failover.Failover(seconds=1, askers=(lan.uid("one"),))))
    lan.on_machine(f"link add far link eth0 address {HOLDER_MAC} netns {far.netns.path} type macvlan")
    with far.entered():
        ip("link set far up", f"address add {address} dev far{nodad}")

    async def reports(answers):
        expected = None if answers is None else HolderReport(nonce=taken.body["spec"]["nonce"], answers=answers)
        await harness.until(lambda: lan.status("one").holder_report == expected, f"the report is {answers}")

    await reports(answers=True)
    with far.entered():
        ip("link delete far")
    await reports(answers=False)
    lan.on_machine("address flush dev eth0 scope global")
    await reports(answers=None)

    counts = []
    with frames.capture(machine.netns.path, "eth0") as capture:
        lan.write(_failover.released(lan.reservation(), lan.uid("one")))
        await lan.has_roles(one="active")
        mac = lan.mac("one")

        def has_repeated():
            counts.append(count_announcements(capture, mac))
            return sum(counts) > 2  # The takeover itself sends two.

        await harness.until(has_repeated, "the new holder announces again")
