from pathlib import Path

import pytest

from dragoman_testkit import netns

from .host import change


@pytest.fixture
def host():
    with netns.private_host():
        yield


@pytest.fixture
def node_bridge(host):
    """The node's address and default route are on br0, whose MAC and MTU follow its ports."""
    change("""
        link add br0 up type bridge
        link add eth1 address fe:54:00:00:00:01 mtu 9000 master br0 up type veth peer name switch mtu 9000
        link set switch up
        address add 192.0.2.10/24 dev br0
        route add default via 192.0.2.1
    """)
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
