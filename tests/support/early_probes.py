"""A link that probes while it is on the host. The lab uses this for the kinds of link that need its kernel."""

import itertools

import pytest

from dragoman_hookspecs import AddressConflict, EarlyProbe, HostPaths, Link, Parameters, ProbeAttempt, Safeguards
from dragoman_kit.host import created_links, identity
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import move_in, probe_early, snapshot
from dragoman_testkit.netns import Pod
from tests.support.iproute import ip, wait_until_local
from tests.support.switches import neighbour

_numbers = itertools.count(1)


def create_link(kind: str) -> Link:
    """Create the link ``eth1`` on ``parent``, which leads to the link ``switch``."""
    tag = f"early/{next(_numbers)}"  # The kit remembers a link's packets by its identity.
    if kind == "vlan":
        ip("link add parent up type veth peer name trunk", "link set trunk up")
        ip("link add switch up link trunk type vlan id 7")
    else:
        ip("link add parent up type veth peer name switch", "link set switch up")

    if kind == "bridge":
        ip("link add br0 up type bridge mcast_snooping 0", "link set parent master br0")
        created_links.ensure("eth1", tag, lambda _, name: ip(f"link add {name} type veth peer name port"))
        ip("link set port up master br0")
    else:
        options = " id 7" if kind == "vlan" else ""
        created_links.ensure("eth1", tag, lambda _, name: ip(f"link add {name} link parent type {kind}{options}"))
    return Link(name="eth1", identity=identity.of_tag(tag))


def probe(link: Link, parameters: Parameters, *, hides_mac: bool = False) -> EarlyProbe | None:
    """Probe as the agent does at the end of a prepare."""
    return probe_early(link, parameters, ProbeAttempt(hides_mac=hides_mac), gateways=(), host=HostPaths())


def check_free_address(link: Link, pod: Pod, address: str, mac: str | None = None) -> None:
    """Check that the link probes only once, from its MAC in the pod, and leaves the host as it was."""
    parameters = Parameters(pod_if_name="net1", addresses=(address,), mac=mac)
    before = _state(link)
    with neighbour("switch") as requests:
        assert probe(link, parameters) is EarlyProbe.SILENT
        assert _state(link) == before
        safeguards = Safeguards(probe=True, attempt=ProbeAttempt(early=EarlyProbe.SILENT))
        attached = move_in(snapshot(link), parameters, pod.netns, safeguards=safeguards)

    assert attached.ips == (address,)
    probes = [request for request in requests if request.is_probe and request.address == address.partition("/")[0]]
    assert [request.sender for request in probes] == [mac or attached.mac] * 3


def check_taken_address(link: Link, address: str) -> None:
    """Check that the link finds a machine, and leaves the host as it was."""
    bare = address.partition("/")[0]
    ip(f"address add {address} dev switch" + " nodad" * (":" in address))
    if ":" in address:
        wait_until_local(bare)
    before = _state(link)
    with pytest.raises(AddressConflict) as conflict:
        probe(link, Parameters(addresses=(address,)))

    assert list(conflict.value.holders) == [bare]
    assert _state(link) == before


def _state(link: Link) -> object:
    with Netlink() as netlink:
        found = netlink.link(link.name)
        assert found is not None
        addresses = netlink.addresses(found.index)
    ipv6_switch = HostPaths().proc / "sys/net/ipv6/conf" / link.name / "disable_ipv6"
    return found.up, found.mac, found.flags, found.group, addresses, ipv6_switch.read_text()
