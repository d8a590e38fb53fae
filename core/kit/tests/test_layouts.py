"""The table-driven codec agrees with pyroute2, and an ordinary attach does not import that."""

import subprocess
import sys

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_hookspecs import Route
from dragoman_kit import configure, layouts, wire

U32 = st.integers(0, 2**32 - 1)
ATTACH = """
import sys
from dragoman_hookspecs import Link, Parameters, Route
from dragoman_kit import links, made
from dragoman_testkit import netns

with netns.pod() as pod:
    made.ensure("mv", "t", lambda host, name: host.add_link(name, "macvlan", link=%d, macvlan_mode="bridge"))
    former = links.snapshot(Link(name="mv", identity="tag:t"))
    routes = (Route(destination="default", gateway="192.0.2.1"),)
    links.move_in(former, Parameters(addresses=("192.0.2.2/24", "2001:db8::2/64"), routes=routes), pod.netns)
    links.move_back(former, pod.netns)
print([name for name in sys.modules if name.startswith("pyroute2.")])
"""


@settings(max_examples=50, derandomize=True)
@given(st.ip_addresses(), U32, U32)
def test_routes_and_addresses_are_encoded_as_pyroute2_does(ip, table, metric):
    cidr = f"{ip}/{ip.max_prefixlen}"
    route = configure.route_entry(Route(destination=cidr, gateway=str(ip), table=table, metric=metric))
    assert layouts.ROUTE.encode(route) == wire.encode(wire.ROUTE, route, 0, 0, 0)[16:]
    address = configure.address_entry(cidr) | {"flags": metric}
    assert layouts.ADDRESS.encode(address) == wire.encode(wire.ADDRESS, address, 0, 0, 0)[16:]


@pytest.mark.kernel
@pytest.mark.parametrize(("name", "get"), [("ADDRESS", 22), ("ROUTE", 26), ("NEIGHBOUR", 30), ("RULE", 34)])
def test_the_kernels_messages_are_decoded_as_pyroute2_does(host, nic, name, get):
    host.add_neighbour({"family": 2, "ifindex": nic.index, "state": 0x80, "dst": "192.0.2.9", "lladdr": nic.mac})
    host.add_rule({"family": 10, "action": 1, "table": 999, "src": "2001:db8::", "src_len": 32, "iifname": "eth1"})
    layout, class_ = getattr(layouts, name), getattr(wire, name)
    messages = [message for family in (2, 10) for message in host.dump(layout, get, {"family": family})]
    assert messages
    assert [layout.decode(each) for each in messages] == [wire.entry_of(class_, each) for each in messages]


@pytest.mark.kernel
def test_an_ordinary_attach_does_not_import_pyroute2(nic):
    assert subprocess.check_output([sys.executable, "-c", ATTACH % nic.index], text=True) == "[]\n"
