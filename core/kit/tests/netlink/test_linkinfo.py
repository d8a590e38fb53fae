"""Links as the kernel shows them."""

import socket
from struct import pack

import pytest

from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, nlattr, parse_link
from dragoman_testkit.netns import Pod


@pytest.mark.kernel
def test_links_are_read_as_they_were_configured(host: Netlink) -> None:
    host.add_link("br0", "bridge")
    bridge = socket.if_nametoindex("br0")
    host.add_link("port0", "veth", peer="port1", address="02:00:00:00:00:05", mtu=1400)
    port = socket.if_nametoindex("port0")
    host.set_link(port, master=bridge, up=True, ifalias="dragoman:x/y")
    host.add_link("mv0", "macvlan", link=bridge)
    host.add_altname(bridge, "backbone")
    host.add_altname(bridge, "uplink")

    links = {link.name: link for link in host.links()}
    assert links["br0"].altnames == ("backbone", "uplink")
    read = links["port0"]
    assert (read.index, read.kind, read.alias, read.up, read.mtu) == (port, "veth", "dragoman:x/y", True, 1400)
    assert (read.mac, read.lower, read.master) == ("02:00:00:00:00:05", links["port1"].index, bridge)
    assert (links["mv0"].lower, links["mv0"].up) == (bridge, False)


@pytest.mark.kernel
def test_a_name_that_is_not_utf8_is_read_and_found(host: Netlink) -> None:
    name = b"caf\xe9".decode(errors="surrogateescape")
    host.add_link(name, "ifb")
    assert host.link(name).name == name


@pytest.mark.parametrize(
    ("kind", "options", "field", "expected"),
    [
        ("vlan", {1: pack("=H", 7), 5: b"\x81\x00"}, "vlan_id", 7),
        ("vlan", {1: pack("=H", 7), 5: b"\x88\xa8"}, "vlan_id", None),
        ("vrf", {1: pack("=I", 70000)}, "vrf_table", 70000),
        ("vxlan", {3: pack("=I", 4)}, "lower", 4),
        ("macvtap", {1: pack("=I", 8)}, "passthru", True),
        ("macvtap", {1: pack("=I", 4)}, "passthru", False),
    ],
)
def test_the_options_of_a_kind_are_read(kind, options, field, expected):
    data = nlattr.pack(2, *(nlattr.pack(*option) for option in options.items()))
    link = parse_link(bytes(32) + nlattr.pack(18, nlattr.pack(1, kind.encode() + b"\0"), data))
    assert (link.kind, getattr(link, field)) == (kind, expected)


@pytest.mark.kernel
def test_a_link_whose_other_end_is_in_another_namespace_has_no_lower_link(host: Netlink, pod: Pod) -> None:
    host.add_link("v0", "veth", peer="v1")
    with netns.opened(pod.netns) as handle:
        host.set_link(socket.if_nametoindex("v1"), net_ns_fd=handle)
    link = host.link("v0")
    assert link is not None
    assert link.lower is None
