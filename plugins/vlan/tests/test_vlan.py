"""Settings and parameter checks. The lab runs the contract suite and real traffic, since many kernels lack 802.1Q."""

import pytest

from dragoman_hookspecs import CheckConfig, InvalidConfig, Parameters
from dragoman_kit.netlink import Netlink
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.netns import private_host
from dragoman_vlan import Iface, VlanSettings, plugin


@pytest.fixture
def manager(tmp_path):
    def create(shared):
        iface = Iface(parent_if_name="eth1", vlans=(100, "200-201", 201), shared=shared)
        return Bench.of(plugin, VlanSettings(ifaces=(iface,)), tmp_path, 60)

    with private_host(), Netlink() as netlink:
        netlink.add_link("eth1", "veth", peer="switch")
        yield create


@pytest.mark.kernel
def test_each_vlan_is_offered_once(manager):
    devices = {device.name: device.attributes["vlan"] for device in manager(shared=False).scan().devices}
    assert devices == {"eth1-vlan100": 100, "eth1-vlan200": 200, "eth1-vlan201": 201}
    (shared,) = manager(shared=True).scan().devices
    assert shared.capacity["links"].value == "3"


@pytest.mark.kernel
@pytest.mark.parametrize(
    ("shared", "vlan", "message"),
    [
        (False, None, None),
        (False, 100, None),
        (False, 200, "is VLAN 100"),
        (True, 201, None),
        (True, None, "is required"),
        (True, 202, "offers VLANs 100, 200-201"),
    ],
)
def test_the_parameter_must_name_an_offered_vlan(manager, shared, vlan, message):
    bench = manager(shared)
    device = bench.scan().devices[0]
    error = bench.call("check_config", CheckConfig(device=device, allocation=allocate(device, Parameters(vlan=vlan))))
    assert message in str(error) if message else error is None


@pytest.mark.parametrize("vlans", [(), (0,), (4095,), ("9-3",), ("1-5000",), ("1,2",), ("",)])
def test_invalid_vlans_are_refused(vlans):
    with pytest.raises(InvalidConfig, match=r"^vlans"):
        Iface(parent_if_name="eth1", vlans=vlans)
