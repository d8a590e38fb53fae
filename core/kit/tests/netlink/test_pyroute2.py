"""What pyroute2 lacks or gets wrong. When it passes one of these, the correction in ``_messages.py`` can go.

The expected bytes follow the kernel's headers: if_link.h, rtnetlink.h, neighbour.h and pkt_sched.h.
"""

import contextlib
import struct
from struct import pack

import pytest
from pyroute2.netlink.rtnl.ifinfmsg import ifinfmsg
from pyroute2.netlink.rtnl.ndmsg import ndmsg
from pyroute2.netlink.rtnl.rtmsg import rtmsg
from pyroute2.netlink.rtnl.tcmsg import tcmsg

from dragoman_kit.netlink import nested, nlattr, wire
from dragoman_kit.netlink._linkinfo import parse_sysctls

THEIRS = {"LINK": ifinfmsg, "ROUTE": rtmsg, "NEIGHBOUR": ndmsg, "TRAFFIC_CONTROL": tcmsg}
INFINIBAND = bytes(range(20))
QINQ = nested(IFLA_VF_VLAN_LIST=nested(IFLA_VF_VLAN_INFO={"vf": 1, "vlan": 7, "qos": 3, "proto": 0x88A8}))
GAPS = {
    "IPv4 GSO size": ("LINK", {"gso_ipv4_max_size": 9}, 63, pack("=I", 9)),
    "IPv4 GRO size": ("LINK", {"gro_ipv4_max_size": 9}, 64, pack("=I", 9)),
    "InfiniBand link": ("LINK", {"address": INFINIBAND.hex(":")}, 1, INFINIBAND),
    "InfiniBand neighbour": ("NEIGHBOUR", {"lladdr": INFINIBAND.hex(":")}, 2, INFINIBAND),
    "neighbour on a point-to-point link": ("NEIGHBOUR", {"lladdr": ""}, 2, b""),
    "802.1ad on a VF": ("LINK", {"vfinfo_list": nested(IFLA_VF_INFO=QINQ)}, 1, pack("=3I4s", 1, 7, 3, b"\x88\xa8")),
    "lifetime of a route": ("ROUTE", {"expires": 60}, 23, pack("=I", 60)),
    "nexthop object": ("ROUTE", {"nh_id": 5}, 30, pack("=I", 5)),
    "port of a lookup": ("ROUTE", {"dport": 6443}, 29, pack("!H", 6443)),
    "64-bit rate": ("TRAFFIC_CONTROL", {"kind": "tbf", "options": nested(TCA_TBF_RATE64=2**33)}, 4, pack("=Q", 2**33)),
}


def encoded(kind, entry):
    with contextlib.suppress(struct.error, TypeError, OSError):
        return wire.encode(kind, entry, 0, 0, 0)
    return b""


def message(*parts):
    body = b"".join(parts)
    return pack("=I12x", 16 + len(body)) + body


@pytest.mark.parametrize(("name", "entry", "number", "value"), GAPS.values(), ids=GAPS)
def test_only_our_class_encodes(name, entry, number, value):
    assert not encoded(THEIRS[name], entry).endswith(nlattr.pack(number, value))
    assert encoded(getattr(wire, name), entry).endswith(nlattr.pack(number, value))


@pytest.mark.parametrize("address", [INFINIBAND.hex(":"), "02:00:00:00:00:01", "192.0.2.1", "2001:db8::1"])
def test_the_link_address_of_a_neighbour_is_read_as_it_was_written(address, caplog):
    assert wire.entry_of(wire.NEIGHBOUR, encoded(wire.NEIGHBOUR, {"lladdr": address}))["lladdr"] == address
    assert not caplog.records


def test_only_our_class_reads_a_guid_within_its_attribute():
    vfs = nlattr.pack(1, nlattr.pack(10, pack("=I4xQ", 1, 0xABCD)))
    ours, theirs = (wire.decode_attribute(kind, 22, vfs).get_attr("IFLA_VF_INFO") for kind in (wire.LINK, ifinfmsg))
    assert ours.get("ib_node_guid")["guid"] == 0xABCD
    assert isinstance(theirs.get("ib_node_guid"), bytes)  # what pyroute2 cannot decode


def test_only_our_fingerprint_has_the_later_ipv6_sysctls():
    one, other = (
        message(bytes(16), nlattr.pack(26, nlattr.pack(10, nlattr.pack(2, pack("=160xI", value))))) for value in (0, 1)
    )
    assert wire.entry_of(ifinfmsg, one) == wire.entry_of(ifinfmsg, other)
    assert parse_sysctls(one) != parse_sysctls(other)


def test_it_cannot_write_a_classic_bpf_program():
    """It takes the instructions for one number."""
    program = pack("=HBBI", 0x06, 0, 0, 2)
    assert program not in encoded(tcmsg, {"kind": "bpf", "options": nested(TCA_BPF_OPS=program)})


def test_it_cannot_write_one_ipv4_sysctl():
    """The kernel reports them as an array, but takes each as an attribute of its own."""
    arp_ignore = nlattr.pack(19, pack("=I", 1))
    assert arp_ignore not in encoded(ifinfmsg, {"af_spec": nested(AF_INET={"arp_ignore": 1})})


def test_changing_an_entry_does_not_change_the_next_one_of_that_message():
    route = encoded(wire.ROUTE, {"metrics": nested(RTAX_MTU=1400)})
    wire.entry_of(wire.ROUTE, route)["metrics"]["attrs"].clear()
    assert wire.entry_of(wire.ROUTE, route)["metrics"] == {"attrs": [["RTAX_MTU", 1400]]}
