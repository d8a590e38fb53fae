"""No driver of the lab counts for its VFs, so pyroute2 encodes the kernel's message."""

from pyroute2.netlink.rtnl.ifinfmsg import ifinfmsg

from dragoman_kit.hardware import VfCounters, _vf_counters
from dragoman_kit.netlink import nested


def test_each_counter_is_read_under_the_number_of_its_vf():
    sent = {"RX_BYTES": 2**40, "RX_PACKETS": 2, "RX_DROPPED": 3, "TX_BYTES": 4, "TX_PACKETS": 5, "TX_DROPPED": 6}
    stats = nested(**{f"IFLA_VF_STATS_{name}": value for name, value in sent.items()})
    info = nested(IFLA_VF_MAC={"vf": 9, "mac": "02:00:00:00:00:01"}, IFLA_VF_STATS=stats)
    message = ifinfmsg()
    message["attrs"] = [["IFLA_IFNAME", "pf0"], ["IFLA_VFINFO_LIST", nested(IFLA_VF_INFO=info)]]
    message.encode()

    expected = VfCounters(
        receive_bytes=2**40, receive_packets=2, receive_drops=3, transmit_bytes=4, transmit_packets=5, transmit_drops=6
    )
    assert _vf_counters.decode(bytes(message.data)) == {9: expected}
