"""A Network's selectors skip a NIC on which the node has an address."""

import subprocess

import pytest

from dragoman_hookspecs import DeviceError, Parameters, Record, Start
from dragoman_kit.networks import addressed_nics_entry
from dragoman_netdev import plugin
from dragoman_netdev.settings import NamedSelector, NetdevSettings
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate

pytestmark = pytest.mark.kernel

FAST, OTHER = "network-netdev-0123456789", "network-netdev-abcdefabcd"


@pytest.fixture
def manager(tmp_path):
    with netns.private_host():
        ip("link add data0 type veth peer name wire0")
        yield lambda *selectors: Bench.of(plugin, NetdevSettings(selectors=selectors), tmp_path, 30)


def ip(arguments):
    subprocess.run(["ip", *arguments.split()], check=True)


def pattern(name):
    return NamedSelector(name=name, if_names=("data*",), drivers=("veth",))


@pytest.mark.parametrize(
    ("address", "is_skipped"),
    [
        ("192.0.2.9/24", True),
        ("192.0.2.9/24 valid_lft 600 preferred_lft 600", True),  # DHCP
        ("fd00::9/64", True),
        ("2001:db8::9/128 valid_lft 600 preferred_lft 600", True),  # DHCPv6
        ("2001:db8::9/64 valid_lft 600 preferred_lft 600", False),  # SLAAC
        ("169.254.7.9/16", False),
        ("fe80::9/64", False),
    ],
)
def test_only_a_global_address_that_is_not_autoconfigured_counts(manager, address, is_skipped):
    ip(f"address add dev data0 {address}")
    inventory = manager(pattern(FAST)).scan()
    assert len(inventory.devices) == (0 if is_skipped else 1)
    causes = [(cause.entries, address.split()[0] in cause.evidence) for cause in inventory.causes]
    assert causes == ([((FAST,), True)] if is_skipped else [])


@pytest.mark.parametrize(
    ("further", "entry", "host_address"),
    [
        (NamedSelector(name=OTHER, if_names=("data0",)), OTHER, ""),
        (pattern("hand-written"), "hand-written", None),
        (pattern(addressed_nics_entry(FAST)), FAST, "192.0.2.9/24"),
    ],
)
def test_a_skipped_nic_goes_to_an_entry_that_asks_for_it(manager, further, entry, host_address):
    ip("address add 192.0.2.9/24 dev data0")
    inventory = manager(pattern(FAST), further).scan()
    (device,) = inventory.devices
    assert (device.attributes["entry"], device.attributes.get("hostAddress")) == (entry, host_address)
    assert not inventory.causes


def test_an_address_that_comes_late_stops_a_new_claim_but_not_one_that_holds_the_nic(manager):
    bench = manager(pattern(FAST))
    (device,) = bench.scan().devices
    ip("address add 192.0.2.9/24 dev data0")
    with pytest.raises(DeviceError, match=r"the node has the address 192\.0\.2\.9/24 on data0"):
        bench.plan(allocate(device, Parameters()))

    bench.manager.start(Start(records=[Record(allocation=allocate(device, Parameters()))]))
    assert [each.name for each in bench.scan().devices] == [device.name]
