"""Settings and parameter checks. The lab runs the contract suite and real traffic, since many kernels lack ipvlan."""

import pytest

from dragoman_hookspecs import CheckConfig, DeviceError, InvalidConfig, Parameters, Record
from dragoman_ipvlan import Iface, IpvlanSettings, plugin
from dragoman_kit.netlink import Netlink
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.netns import private_host


@pytest.fixture
def host():
    with private_host(), Netlink() as netlink:
        netlink.add_link("eth1", "veth", peer="switch")
        yield netlink


def manager(folder, **iface):
    return Bench.of(plugin, IpvlanSettings(ifaces=(Iface(parent_if_name="eth1", **iface),)), folder, 60)


@pytest.mark.kernel
@pytest.mark.parametrize(("mode", "refused"), [("l2", False), ("l3", True), ("l3s", True)])
def test_dhcp_needs_mode_l2(host, tmp_path, mode, refused):
    bench = manager(tmp_path, mode=mode)
    (device,) = bench.scan().devices
    error = bench.call("check_config", CheckConfig(device=device, allocation=allocate(device, Parameters(dhcp=True))))
    assert (device.name, device.depends_on) == ("eth1-iv0", ("eth1",))
    assert ("passes no broadcasts" in str(error)) is refused


@pytest.mark.kernel
def test_devices_are_healthy_only_if_the_kernel_has_ipvlan(host, tmp_path):
    (device,) = manager(tmp_path).scan().devices
    try:
        host.add_link("probe", "ipvlan", link=host.link("eth1").index)
    except OSError:
        assert "this kernel has no ipvlan links" in device.unhealthy
    else:
        assert not device.unhealthy


def test_vlans_need_mode_l2():
    with pytest.raises(InvalidConfig, match="vlans: in mode l3 the node routes"):
        Iface(parent_if_name="eth1", mode="l3", vlans=(100,))


@pytest.mark.kernel
def test_a_link_never_changes_the_mode_of_its_siblings(host, tmp_path):
    entries = (
        Iface(parent_if_name="eth1", vlans=(100,), count=2),
        Iface(name="routed", parent_if_name="eth1", mode="l3"),
    )
    bench = Bench.of(plugin, IpvlanSettings(ifaces=entries), tmp_path, 60)
    switched, _, routed = bench.scan().devices
    others = [Record(allocation=allocate(routed, Parameters()))]
    assert bench.plan(allocate(switched, Parameters(vlan=100), 1), others)["name"] == "eth1-iv0"
    with pytest.raises(DeviceError, match="cannot have mode l2 while device routed-iv0 uses its parent in mode l3"):
        bench.plan(allocate(switched, Parameters(), 1), others)
