"""Every way to a link gets every safeguard, except for the differences that ``MEANT`` explains.

The table has what the agent decides. Plugins add that only a Network probes for a bridge's gateway address and for a
migration's new address, and that a definition's multicast routes keep their gateway.
"""

from dataclasses import dataclass, replace

import pytest

from dragoman.plugins import load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman_hookspecs import (
    LINK_PARAMETERS,
    AddressProvider,
    AllocatedNetwork,
    AssignedAddresses,
    Attached,
    Context,
    Device,
    Inventory,
    hookimpl,
)
from dragoman_kit.namespace_access import NamespaceAccess
from tests.fakes.hooks import FakeManager
from tests.fakes.node import opaque

from .linkworld import World
from .sandboxworld import BUDGET, run

POOLED, STATIC = "192.0.2.7/24", "198.51.100.7/24"
FROM_POOL = {"addressFrom": {"pool": "lan"}}
WAYS = {
    "Network": FROM_POOL,
    "class": FROM_POOL,
    "definition": FROM_POOL | {"reportAs": {"name": "shop/lan"}},
    "class without a pool": {},
}
"""The parameters of each way's class."""


class Pool:
    """Assigns a router's fixed address."""

    @hookimpl
    def recover_addresses(self, request):
        pass

    @hookimpl
    def assign_addresses(self, request):
        return AssignedAddresses(addresses=(POOLED,), forwarding=True)

    @hookimpl
    def release_addresses(self, request):
        pass


@dataclass
class Link:
    """Starts the pods of a named claim, and notes what the manager and the kernel are asked to do."""

    way: str
    world: World = None
    record: object = None
    is_cluster_closed: bool = False

    def attach(self, record, netns):
        self.record = record
        self.world.node.links.put_inside(netns.path, "net1", record.snapshot["identity"])
        return Attached(interface="net1")

    async def close_cluster(self, *_):
        self.is_cluster_closed = True

    async def start(self, **parameters):
        node = self.world.node
        config = opaque({"podIfName": "net1", "addresses": [STATIC]} | WAYS[self.way] | parameters, source="FromClass")
        claim = node.claim("a", "link", config=(config,), pods=("first",), pod_claim_name=None)
        network = AllocatedNetwork(name="lan") if self.way == "Network" else None
        self.claim = replace(claim, results=(replace(claim.results[0], device_class="lan", network_record=network),))
        node.source.put(self.claim)
        node.source.pods = {"a-first": {"a"}, "a-next": {"a"}}
        assert (await node.prepare(self.claim)).error == ""
        await run(node, node.sandbox(self.claim, "first"))
        return self.record.safeguards

    async def probed(self, **parameters):
        safeguards = await self.start(**parameters)
        if not safeguards.probe:
            return ()
        return safeguards.attempt.addresses or self.record.allocation.parameters.addresses


async def probes_for_the_pools_address(link):
    return POOLED in await link.probed()


async def probes_for_a_static_address(link):
    return STATIC in await link.probed()


async def waits_for_hardware_to_probe(link):
    safeguards = await link.start()
    return safeguards.probe and safeguards.attempt.waits_for_hardware


async def probes_for_all_on_request(link):
    probed = await link.probed(detectConflicts=True)
    return probed == link.record.allocation.parameters.addresses and link.record.safeguards.attempt.waits_for_hardware


async def probes_for_none_on_request(link):
    return not await link.probed(detectConflicts=False)


async def ignores_an_advertised_default_route(link):
    return (await link.start()).no_advertised_default


async def sends_from_its_assigned_ipv6_address(link):
    return (await link.start()).prefers_assigned_ipv6


async def routes_ipv6_multicast(link):
    return (await link.start()).routes_ipv6_multicast


async def forwards_nothing_into_the_cluster(link):
    await link.start()
    return link.is_cluster_closed


async def sends_no_tag_of_a_closed_vlan(link):
    link.world.node.agent.closed = {"eth1": frozenset({100})}
    await link.start()
    return link.world.plugins["tags"].seen["before_attach"].closed_vlans == (100,)


async def passes_to_no_pod_of_a_removed_namespace(link):
    await link.start()
    node = link.world.node
    if link.way == "Network":
        node.agent.closed_networks["lan"] = NamespaceAccess(("payroll",))
    else:
        node.source.classes["lan"] = [{"namespaces": ["payroll"]}]
    await node.sandboxes.stop_sandbox(node.sandbox(link.claim, "first"), BUDGET)
    await run(node, node.sandbox(link.claim, "next"))
    return "may not use lan" in str(node.events.events)


NO_POOL = {"class without a pool": "its author has chosen its addresses and routes, and it starts without delay"}
AS_MULTUS = {"definition": "its routing stays that of Multus"}
SHARED = dict.fromkeys(("class", "definition"), "a static or DHCP address may be shared on purpose")
NO_DELAY = dict.fromkeys(("class", "definition"), "such a pod has always started without carrier")
MEANT = {
    probes_for_the_pools_address: NO_POOL,
    probes_for_a_static_address: NO_POOL | SHARED,
    waits_for_hardware_to_probe: NO_POOL | NO_DELAY,
    probes_for_all_on_request: {},
    probes_for_none_on_request: {},
    ignores_an_advertised_default_route: NO_POOL | AS_MULTUS,
    sends_from_its_assigned_ipv6_address: NO_POOL | AS_MULTUS,
    routes_ipv6_multicast: NO_POOL | AS_MULTUS,
    forwards_nothing_into_the_cluster: NO_POOL | AS_MULTUS,
    sends_no_tag_of_a_closed_vlan: {},
    passes_to_no_pod_of_a_removed_namespace: {},
}
"""For each safeguard: the ways that go without it, and why."""


@pytest.fixture(params=WAYS)
async def link(request, node_of, tmp_path):
    link = Link(request.param)
    entry = "network-lan-0123456789" if link.way == "Network" else "lan"
    device = Device(name="link", identity="tag:link", attributes={"entry": entry, "parentIfName": "eth1"})
    answers = {"attach_device": link.attach}
    node = node_of(FakeManager(inventory=Inventory(devices=(device,)), applies=LINK_PARAMETERS, answers=answers))
    node.links.close_cluster = link.close_cluster

    providers = [
        (name, AddressProvider(type=name, settings_key=name, create=lambda *_: Pool())) for name in ("pool", "cni")
    ]
    context = Context(node_name="n", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)
    hooks = Hooks(load_descriptors(providers, None, context=lambda _: context), inline=True)
    node.hooks.addresses = hooks.addresses
    await hooks.start()
    link.world = World(node)
    await link.world.start(tags={"drops_closed_vlans": True})
    yield link
    link.world.stop()
    await hooks.stop()


@pytest.mark.parametrize("has_safeguard", MEANT, ids=lambda check: check.__name__)
async def test_a_link_lacks_a_safeguard_only_where_that_is_meant(link, has_safeguard):
    assert await has_safeguard(link) == (link.way not in MEANT[has_safeguard])


@pytest.mark.parametrize(("provider", "expected"), [("pool", 1), ("cni", 0)])
@pytest.mark.parametrize("link", ["class"], indirect=True)
async def test_a_class_probes_before_the_sandbox_only_for_an_address_that_no_other_node_assigns(
    link, provider, expected
):
    probed = []

    async def probe_early(target, *_):
        probed.append(target)

    link.world.node.links.probe_early = probe_early
    safeguards = await link.start(addresses=[], addressFrom={provider: "lan"}, detectConflicts=True)
    assert (len(probed), safeguards.probe) == (expected, True)
