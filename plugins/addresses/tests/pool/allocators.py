"""Starts and trims the allocator of a node."""

from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.pool.blocks.allocator import NodeAllocator
from dragoman_kit.pools.ipset import IpSet
from tests.objects.addresses import NODES, node_object

from .cluster import Observed


def join(api, name, **options):
    api.create(NODES, node_object(name))
    return restart(api, name, {}, **options)


def restart(api, name, leases, between=lambda: None, clock=lambda: 0, unrecorded=tuple):
    blocks = NodeBlocks(Observed(api, between), name, "net.example.com")
    for each in api.list(blocks.path):
        blocks.observe("ADDED", each)
    return NodeAllocator(blocks, leases, clock, unrecorded)


def trim(allocator, idle=60, scarce=None):
    for block in list(allocator.node.blocks.values()):
        allocator.trim(block, idle, scarce or IpSet())
