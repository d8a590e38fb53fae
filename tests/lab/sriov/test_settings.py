"""The kit's VF settings against iproute2, on netdevsim, which accepts the rates and link states that igb rejects."""

from dataclasses import replace
from pathlib import Path

from dragoman_kit.hardware import vf_settings
from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_kit.netlink import Netlink
from tests.lab.features import NETDEVSIM, needs
from tests.lab.hardware import add_netdevsim
from tests.lab.sriov import vfs


@needs(NETDEVSIM)
def test_every_setting_reaches_one_vf_and_is_restored(nics):
    Path(f"/sys/bus/netdevsim/devices/netdevsim{add_netdevsim('sim0')}/sriov_numvfs").write_text("2")
    before = vfs.settings("sim0")
    wanted = VfSettings(mac=vfs.MAC, vlan=7, vlan_qos=3, vlan_protocol="802.1ad", spoof_check=True, trust=True)
    wanted = replace(wanted, min_tx_rate=10, max_tx_rate=200, link_state="disable")
    with Netlink() as netlink:
        previous = vf_settings.list_vfs(netlink, "sim0")[1]
        for _, change in vf_settings.changes(previous, wanted):
            vf_settings.set_vf(netlink, "sim0", 1, change)

        changes = {"address": vfs.MAC, "spoofchk": True, "trust": True, "link_state": "disable"}
        changes |= {"vlan_list": [{"vlan": 7, "qos": 3, "protocol": "802.1ad"}], "rate": {"max_tx": 200, "min_tx": 10}}
        first, second = vfs.settings("sim0")
        assert first == before[0]
        assert {key: second[key] for key in changes} == changes
        assert vf_settings.list_vfs(netlink, "sim0")[1] == wanted

        for _, change in vf_settings.changes(wanted, previous):
            vf_settings.set_vf(netlink, "sim0", 1, change)
    assert vfs.settings("sim0") == before
