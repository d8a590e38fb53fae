"""Rules and conflicts count a range's addresses themselves, so that count must be the address plugin's."""

import json
from ipaddress import ip_network

import pytest
from hypothesis import given, reject
from hypothesis import strategies as st

from dragoman_addresses.model.spec import read_pool
from dragoman_hookspecs import InvalidConfig
from dragoman_kit.pools import ipset
from dragoman_multus._definition import address_spans, generated
from dragoman_multus._definition.translate import translate

pytestmark = pytest.mark.variation


@st.composite
def sections(draw):
    block = ip_network(draw(st.sampled_from(["10.0.0.0/27", "fd00::/123"])))
    address = st.sampled_from([str(each) for each in block])

    def bounded(subnet, *bounds):
        inside = st.sampled_from([str(each) for each in subnet])
        return draw(st.fixed_dictionaries({}, optional={"gateway": address, **dict.fromkeys(bounds, inside)}))

    routes = draw(
        st.lists(st.fixed_dictionaries({"dst": st.just(str(block.supernet()))}, optional={"gw": address}), max_size=1)
    )
    if draw(st.booleans()):
        ranges = [{"subnet": str(each), **bounded(each, "rangeStart", "rangeEnd")} for each in block.subnets()]
        return block, {"type": "host-local", "ranges": [ranges], "routes": routes}
    subnet = draw(st.sampled_from([block, *block.subnets()]))
    return block, {
        "type": "whereabouts",
        "range": str(subnet),
        **bounded(subnet, "range_start", "range_end"),
        "exclude": draw(st.lists(address | st.sampled_from([str(each) for each in block.subnets(3)]), max_size=3)),
        "addresses": [{"address": f"{each}/{block.prefixlen}"} for each in draw(st.lists(address, max_size=1))],
        "routes": routes,
    }


@given(sections())
def test_the_addresses_of_a_definition_are_those_that_its_pool_assigns(drawn):
    block, ipam = drawn
    try:
        network = translate(
            {"metadata": {"name": "net"}, "spec": {"config": json.dumps({"type": "macvlan", "ipam": ipam})}}
        )
        pool = read_pool(generated.pool(network))
    except InvalidConfig:
        reject()
    spans = [each for source in network.ipam.ranges for each in address_spans.pooled(network, source)]
    space = generated.pool(network)["spec"].get("network", "")
    assigned = {int(each) for each in block if pool.assigns(ipset.number(str(each), space))}
    assert {number for each in spans for number in range(each.first, each.last + 1)} == assigned
