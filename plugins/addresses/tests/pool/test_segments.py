"""The controller looks only at the segments that changed, and gets what a scan of everything would."""

import logging
import random

import pytest

from dragoman_addresses.controller._segments import Segments
from dragoman_addresses.controller._tallies import Tallies
from dragoman_addresses.controller._watches import Watches
from dragoman_addresses.controller.status import Occupancy
from dragoman_addresses.model._conflicts import Conflicts
from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.claims import CLAIMS
from dragoman_addresses.model.spec import POOLS
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from tests.objects.addresses import NODES, address_pool, claim, node_object


class Controller:
    def __init__(self, api):
        self.watches = Watches(api, logging.getLogger(__name__))
        self.segments = Segments(self.watches)
        self.changes = self.segments.follow(lambda: None)
        self.tallies = Tallies(self.segments, lambda _: None)
        self._duplicates = {}

    @property
    def pools(self):
        return {name: record.stored.pool for name, record in self.watches.pools.snapshot().items()}

    def by_changes(self):
        changed = self.changes.take()
        self.tallies.update(self.pools, changed)
        for key in changed:
            with self.segments.read(key) as segment:
                self._duplicates[key] = {duplicate.usage for duplicate in segment.conflicts.duplicates()}
        counts = {name: (tally.counts(), tally.reserved()) for name, tally in self.tallies.by_pool.items()}
        return counts, set().union(*self._duplicates.values())

    def by_scan(self):
        usages = [usage for record in self.watches.claims.snapshot().values() for usage in record.usages]
        nodes = {name: node.addresses for name, node in self.watches.nodes.snapshot().items()}
        conflicts = Conflicts(usages, nodes, self.pools)
        blocks = IpSet(block.network for block in self.watches.blocks.snapshot().values())
        occupancy = Occupancy(
            used=IpSet.of(usage.address for usage in usages if usage.pool), blocks=blocks, kept=IpSet()
        )
        counts = {}
        for name, pool in self.pools.items():
            reserved = conflicts.reserved(pool)
            counts[name] = occupancy.counts(pool, IpSet.of(reserved)), reserved
        return counts, {duplicate.usage for duplicate in conflicts.duplicates()}


@pytest.fixture
def controller(api):
    controller = Controller(api)
    for informer in controller.watches.informers:
        informer.start()
        assert informer.wait(60)
    yield controller
    for informer in controller.watches.informers:
        informer.stop()


def test_a_new_address_changes_one_segment_of_one_pool(api, controller):
    for index in range(10):
        api.put(POOLS, address_pool(f"lan{index}", f"10.{index}.0.0/16"))
        for segment in range(3):
            api.put(CLAIMS[0], claim(f"web{index}-{segment}", f"10.{index}.{segment}.1/16", pool=f"lan{index}"))
    controller.by_changes()

    api.put(CLAIMS[0], claim("new", "10.4.2.2/16", pool="lan4"))

    changed = controller.changes.take()
    assert changed == {ipset.number("10.4.2.0")}
    assert controller.tallies.update(controller.pools, changed) == {"lan4"}
    assert controller.tallies.by_pool["lan4"].counts()[4].used == 4


@pytest.mark.variation
@pytest.mark.parametrize("seed", range(4))
def test_counts_and_duplicates_equal_those_of_a_scan(api, controller, seed):
    choose = random.Random(seed).choice
    for _ in range(400):
        address, network = f"10.0.{choose('012')}.{choose('12')}", choose(["", "blue", "red"])
        pod, node, pool = choose("pqrstuvw"), choose("ab"), choose(["one", "two"])
        link = {"node": node, "parent": choose(["eth1", "eth2"]), "vlan": choose([0, 0, 7])}
        match choose(["pooled", "pooled", "pooled", "static", "end", "node", "block", "pool", "clear"]):
            case "pooled":
                api.put(CLAIMS[0], claim(pod, f"{address}/22", pool=pool, network=network, **link))
            case "static":
                api.put(CLAIMS[0], claim(pod, f"{address}/22", **link))
            case "end":
                api.delete(f"{CLAIMS[0]}/{pod}-nic")
            case "node":
                api.put(NODES, node_object(node) | {"status": {"addresses": [{"address": address}]}})
            case "block":
                NodeBlocks(api, node, "net.example.com").create(ipset.parse(address, network))
            case "pool":
                api.put(POOLS, address_pool(pool, choose(["10.0.0.0/22", "10.0.1.0/29"]), network=network))
            case "clear":
                api.delete(f"{POOLS}/{pool}")
                api.delete_blocks()
        assert controller.by_changes() == controller.by_scan()
