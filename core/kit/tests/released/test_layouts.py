"""The released names of the message classes. The expected bytes follow the structures of rtnetlink(7)."""

import struct

import pytest

from dragoman_kit import layouts, nlattr

HEADER = bytes(16)


def test_an_entry_is_encoded_without_the_netlink_header_and_decoded_with_it():
    body = layouts.ROUTE.encode({"family": 2, "table": 999})
    assert body == struct.pack("=B3xB7x", 2, layouts.TABLE_COMPAT) + nlattr.pack(15, struct.pack("=I", 999))
    assert layouts.ROUTE.decode(HEADER + body)["table"] == 999


def test_what_does_not_fit_is_none():
    assert layouts.ADDRESS.encode({"local": "nonsense"}) is None
    assert layouts.ADDRESS.decode(HEADER) is None


def test_a_layout_of_a_plugin_has_its_own_header():
    layout = layouts.Layout("", "=B3x2i", "family index mask")
    assert layout.encode({"family": 7, "mask": -2}) == struct.pack("=B3x2i", 7, 0, -2)
    assert layout.decode(HEADER + struct.pack("=B3x2i", 1, 2, 3)) == {"family": 1, "index": 2, "mask": 3}


@pytest.mark.parametrize(
    ("layout", "key", "number"),
    [(layouts.LINK, "xdp", 43), (layouts.LINK, "linkinfo", 18), (layouts.TRAFFIC_CONTROL, "options", 2)],
)
def test_a_nested_attribute_can_be_given_as_bytes(layout, key, number):
    assert layout.encode({key: b"abcd"}).endswith(nlattr.pack(number, b"abcd"))


@pytest.mark.kernel
def test_a_socket_takes_a_layout_as_a_message_class(host):
    host.request(layouts.LINK, 16, layouts.new_link({"ifname": "br7", "kind": "bridge"}), 0x400)
    assert host.link("br7").kind == "bridge"
