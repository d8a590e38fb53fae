"""A Network's probe on each kind of wire, for each kind of address, in both families, with the address free and taken.

Each wire has one node, on which all cells run at once. A cell is a pod with a Network and a subnet of its own.
"""

import contextlib
import itertools
from dataclasses import dataclass
from ipaddress import ip_interface, ip_network

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit._dhcp_server import Offer, Received, serving
from tests.e2e.setups.wires import CachingWire, LossyWire, ProxiedWire, Wire
from tests.support.iproute import ip
from tests.support.switches import arp_peak, neighbour

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

GETS_ANOTHER, WAITS = "gets another", "waits"
IF_TAKEN = {
    "ordinary": GETS_ANOTHER,
    "new": GETS_ANOTHER,  # a stable address that no pod has had
    "moved": WAITS,  # a stable address that an earlier pod has had
    "fixed": WAITS,
    "static": WAITS,
    "dhcp": GETS_ANOTHER,
}
"""What a pod does if a machine has its address. With a free address it starts, on any wire."""

MACVLAN = {"type": "macvlan", "parent": "data0", "parameters": {}}
SOURCE_CHECK = {"linkPlugins": {"sourceCheck": {}}}
CHECKED_MACVLAN = MACVLAN | {"parameters": SOURCE_CHECK}
CHECKED_BRIDGE = {"type": "bridge", "parent": "br0", "parameters": SOURCE_CHECK | {"spoofCheck": True}}

EXTENDED, NFTABLES = pytest.mark.extended, pytest.mark.nftables
WIRES = [
    pytest.param(Wire, MACVLAN, False, id="plain", marks=EXTENDED),
    pytest.param(LossyWire, MACVLAN, False, id="lossy", marks=[EXTENDED, NFTABLES]),
    pytest.param(ProxiedWire, MACVLAN, False, id="proxy-arp", marks=EXTENDED),
    pytest.param(CachingWire, MACVLAN, False, id="cache"),
    pytest.param(Wire, MACVLAN, True, id="second-cluster"),
    pytest.param(Wire, CHECKED_MACVLAN, True, id="second-cluster-source-check", marks=[EXTENDED, NFTABLES]),
    pytest.param(Wire, CHECKED_BRIDGE, True, id="second-cluster-bridge", marks=[EXTENDED, NFTABLES]),
]


@dataclass
class Cell:
    number: int
    kind: str
    family: int
    is_taken: bool
    pod_mac: str = ""
    """The MAC that goes with a fixed or moved address."""
    other_mac: str = ""
    """The MAC of the machine that has the address, or has had it."""

    @property
    def name(self):
        return f"{self.kind}{self.family}-{'taken' if self.is_taken else 'free'}"

    @property
    def subnet(self):
        if self.kind == "dhcp":
            return ip_network("192.0.2.0/24")
        return ip_network(f"10.0.{self.number}.0/28" if self.family == 4 else f"2001:db8:{self.number}::/124")

    @property
    def address(self):
        """The address that the pod tries first."""
        return self.host(5 + 2 * self.is_taken)

    @property
    def spare(self):
        """A free address, which the pod is offered once it has refused the first."""
        return self.host(10)

    def host(self, number):
        return ip_interface(f"{self.subnet[number]}/{self.subnet.prefixlen}")

    def network(self, link, last):
        """Return the objects of its Network, whose range ends with the address ``last``."""
        ranges = {"ranges": [f"{self.address.ip}-{last}"]}
        item = {"namespace": "default", "podLabels": {"app": self.name}, "mac": self.pod_mac}
        spec = {
            "ordinary": ranges,
            "new": ranges | {"stable": True},
            "moved": ranges | {"stable": True},
            "fixed": {
                "ranges": [f"{self.spare.ip}-{self.spare}"],
                "fixed": [item | {"addresses": [str(self.address.ip)]}],
            },
            "static": {"parameters": link["parameters"] | {"addresses": [str(self.address)]}},
            "dhcp": {"dhcp": True},
        }[self.kind]
        spec = link | spec | {"podIfName": "lan"}
        return translate({"metadata": {"name": self.name}, "spec": spec}, objects.DRIVER).objects

    def pod(self, name):
        body = objects.pod(name, claims={"nic": self.name})
        body["metadata"]["labels"] = {"app": self.name}
        # The source check of a macvlan link demands this.
        body["spec"]["containers"][0]["securityContext"] = {"capabilities": {"drop": ["NET_RAW"]}}
        return body


def all_cells():
    combinations = itertools.product(IF_TAKEN, (4, 6), (False, True))
    return [
        Cell(number, kind, family, is_taken, f"02:00:00:00:01:{number:02x}", f"02:00:00:00:02:{number:02x}")
        for number, (kind, family, is_taken) in enumerate(combinations, 1)
        if (kind, family) != ("dhcp", 6)
    ]


def addresses(harness, pod):
    return [address for link in harness.pod_links(pod).values() for address in link.addresses]


def has_found_conflict(harness, cell):
    return f"{cell.address.ip} is already used by {cell.other_mac}" in str(harness.events(cell.name))


async def outcomes(harness, cells):
    """Wait until each pod runs or has met a conflict, and return the addresses of those that run."""

    def is_decided(cell):
        return harness.phase(cell.name) == "Running" or "already used" in str(harness.events(cell.name))

    await harness.until(lambda: all(map(is_decided, cells)), "each pod has probed", limit=180)
    return {cell.name: addresses(harness, cell.name) for cell in cells if harness.phase(cell.name) == "Running"}


async def use_once(harness, cells):
    """Let a pod have each stable address and end. Returns the reservations by pool."""
    names = [f"earlier-{cell.name}" for cell in cells]
    harness.apply(*map(Cell.pod, cells, names, strict=True))
    await harness.running(*names)
    for name in names:
        harness.delete_pod(name)
    await harness.ended(*names)

    def reservations():
        return {each["spec"]["pool"]: each for each in harness.api.list("addressreservations")}

    await harness.until(
        lambda: not any("nodeName" in each["spec"] for each in reservations().values()), "they are free"
    )
    return reservations()


def restore(harness, reservation):
    """Replace a reservation by its manifest, which is all that a second cluster gets from a backup."""
    name = reservation["metadata"]["name"]
    for block in harness.api.list("addressblocks"):
        if any(owner["name"] == name for owner in block["metadata"].get("ownerReferences", ())):
            harness.api.delete("addressblocks", block["metadata"]["name"])
    harness.api.delete("addressreservations", name)
    metadata = {"name": name, "annotations": reservation["metadata"].get("annotations", {})}
    harness.apply(reservation | {"metadata": metadata})


async def check_pools_and_static(harness, wire, link, cells, *, has_second_cluster):
    moved = [cell for cell in cells if cell.kind == "moved"]
    reservations = await use_once(harness, moved)
    for cell in moved:
        cell.pod_mac = reservations[cell.name]["spec"]["mac"]
        if has_second_cluster:
            restore(harness, reservations[cell.name])

    for cell in cells:
        # The other cluster's pod has the same MAC, and a switch remembers the earlier pod's.
        is_twin = has_second_cluster and cell.kind in ("moved", "fixed") and cell.is_taken
        if is_twin or (cell.kind == "moved" and not cell.is_taken):
            cell.other_mac = cell.pod_mac
        (wire.add_machine if cell.is_taken else wire.add_former_machine)(cell.address, cell.other_mac)
    harness.apply(*(cell.pod(cell.name) for cell in cells))

    assert await outcomes(harness, cells) == {cell.name: [str(cell.address)] for cell in cells if not cell.is_taken}
    assert [cell.name for cell in cells if has_found_conflict(harness, cell) != cell.is_taken] == []

    # Each range had only the one address so far. Now the pods could all get another.
    taken = [cell for cell in cells if cell.is_taken]
    for cell in taken:
        for wider in cell.network(link, last=cell.spare):
            if wider["kind"] == "AddressPool":
                harness.api.update(harness.api.get("addresspools", cell.name) | {"spec": wider["spec"]})
    exchanged = [cell for cell in taken if IF_TAKEN[cell.kind] == GETS_ANOTHER]
    await harness.running(*(cell.name for cell in exchanged))

    running = await outcomes(harness, taken)
    assert list(running) == [cell.name for cell in exchanged]
    for cell in exchanged:
        (address,) = running[cell.name]
        assert cell.address < ip_interface(address) <= cell.spare
    for cell in taken:
        has_sought_another = "gets no other" in str(harness.events(cell.name))
        assert has_sought_another == (cell in exchanged), cell.name


async def check_dhcp(harness, wire, server, free, taken):
    """The server has one offer at a time, so these two cells run in turn."""
    wire.add_former_machine(free.address, free.other_mac)
    server.offer = Offer(address=str(free.address))
    harness.apply(free.pod(free.name))
    assert await outcomes(harness, [free]) == {free.name: [str(free.address)]}
    harness.delete_pod(free.name)
    await harness.ended(free.name)

    wire.add_machine(taken.address, taken.other_mac)
    server.offer = Offer(address=str(taken.address))
    harness.apply(taken.pod(taken.name))
    assert await outcomes(harness, [taken]) == {}
    assert has_found_conflict(harness, taken)
    server.offer = Offer(address=str(taken.spare))


@pytest.mark.parametrize(("make_wire", "link", "has_second_cluster"), WIRES)
async def test_a_pod_is_held_back_only_by_a_machine_that_has_its_address(
    make_harness, make_wire, link, has_second_cluster
):
    harness = await make_harness(defaults=True)
    cells = all_cells()
    *others, free_lease, taken_lease = cells
    with contextlib.ExitStack() as stack:
        wire = make_wire(stack)
        if link["type"] == "bridge":
            ip("link add br0 up type bridge", "link set data0 master br0")
        with wire.switch.entered():
            requests = stack.enter_context(neighbour("node"))
        with wire.hosts["router"].entered():
            server = stack.enter_context(serving("eth0", None))
        for subnet in {cell.subnet for cell in cells}:
            wire.add_subnet(subnet)
        for cell in cells:
            harness.apply(*cell.network(link, last=cell.address))
            harness.apply(objects.claim(cell.name, objects.devices([objects.request("net", cell.name)])))
        await harness.start()

        await check_dhcp(harness, wire, server, free_lease, taken_lease)
        await check_pools_and_static(harness, wire, link, others, has_second_cluster=has_second_cluster)
        await harness.running(taken_lease.name)
        assert addresses(harness, taken_lease.name) == [str(taken_lease.spare)]

    assert Received("DECLINE", str(taken_lease.address.ip)) in server.received
    for sender in {request.sender for request in requests}:
        assert arp_peak([request for request in requests if request.sender == sender]) < 15
