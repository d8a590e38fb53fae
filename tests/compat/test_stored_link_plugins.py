"""Link plugins continue from the plans that a release stored, and from what they did to its node."""

import json
import runpy
from dataclasses import replace
from pathlib import Path

import pytest

import dragoman_node_access
from dragoman_hookspecs import DetachLink
from dragoman_testkit import netns
from dragoman_testkit.bench import context
from dragoman_testkit.contract import LinkBench
from tests.compat.stored import SINCE_0_1_2, SINCE_0_1_7, attachments
from tests.e2e.netfilter import nft
from tests.support.iproute import ip

pytestmark = pytest.mark.kernel
EACH_RELEASE = pytest.mark.parametrize("stored", SINCE_0_1_2, ids=str)


@pytest.fixture
def pod():
    with netns.private_host(), netns.pod() as created:
        yield created


def start(stored, plugin, pod, folder):
    """Recreate the link of the pod ``reached``. Return the plugin's bench, and the link as the plugin gets it."""
    link = attachments(stored.node, plugin)["reached"]
    was = link.record.snapshot
    ip(
        "link add wire index 100 up type veth peer name uplink0 index 3",
        "link set uplink0 up",
        "address add 198.18.5.100/24 dev uplink0",
        "address add 2001:db8:2::100/64 dev uplink0 nodad",
        f"link add net1 index {was['ifindex']} link uplink0 address {was['mac']} type macvlan mode bridge",
        f"link set net1 group 7 alias {was['alias']} netns {pod.netns.path}",
    )
    with pod.entered():
        ip("link set net1 up", *(f"address add {each} dev net1" for each in link.addresses))
    ours = replace(context(folder), node_name="sandbox", driver_name="net.dragoman.dev")
    bench = LinkBench(plugin.create(ours, None), 30)
    return bench, replace(link, netns=pod.netns, record=replace(link.record, netns=pod.netns))


def add_neighbours(name, entries):
    ip(*(f"neighbour add {each['dst']} lladdr {each['lladdr']} dev {name}" for each in entries))


def restore_node_link(stored):
    """Recreate what node access had put on the node, without its nftables rules. Return the recording."""
    was = json.loads(stored.path("node-access.json").read_text())
    name, route = was["link"]["ifname"], "route add {dst} proto {protocol} src {prefsrc} metric {metric} dev "
    ip(
        f"link add {name} link uplink0 address {was['link']['address']} type macvlan mode bridge",
        f"link set {name} addrgenmode {was['link']['inet6_addr_gen_mode']}",
        f"link set {name} alias {was['link']['ifalias']} arp off multicast off up",
        *(route.format(**each) + name for each in was["routes"]),
    )
    Path(f"/proc/sys/net/ipv4/conf/{name}/forwarding").write_text("0")
    add_neighbours(name, was["neighbours"])
    return was


@EACH_RELEASE
def test_node_access_keeps_its_link_and_routes_and_removes_them_with_the_pod(stored, pod, tmp_path):
    bench, link = start(stored, dragoman_node_access.plugin, pod, tmp_path)
    was = restore_node_link(stored)
    assert "neighbour entry" in bench.verify(link)[0]
    with pod.entered():
        add_neighbours("net1", was["podNeighbours"])

    bench.sweep(link)
    assert bench.verify(link) == [""]

    bench.call("after_detach", DetachLink(link=link, netns=pod.netns))
    assert was["link"]["ifname"] not in ip("link show")


@pytest.mark.nftables
@pytest.mark.parametrize("stored", SINCE_0_1_7, ids=str)
def test_node_access_finds_its_nftables_rules_and_removes_them_with_the_pod(stored, pod, tmp_path):
    bench, link = start(stored, dragoman_node_access.plugin, pod, tmp_path)
    was = restore_node_link(stored)
    nft(was["rules"])
    Path(f"/proc/sys/net/ipv4/conf/{was['link']['ifname']}/forwarding").write_text(was["forwarding"])
    with pod.entered():
        add_neighbours("net1", was["podNeighbours"])
    assert bench.verify(link) == [""]

    bench.call("after_detach", DetachLink(link=link, netns=pod.netns))
    assert nft("list tables") == ""


@EACH_RELEASE
def test_a_third_party_plugin_gets_its_parameters_and_its_plan(stored, pod, tmp_path):
    plugin = runpy.run_path(str(stored.path("link-group-plugin/src/dragoman_link_group/__init__.py")))["plugin"]
    bench, link = start(stored, plugin, pod, tmp_path)
    assert bench.verify(link) == [""]

    bench.call("after_detach", DetachLink(link=link, netns=pod.netns))

    assert bench.verify(link) == ["its group is 0, not 7"]
