"""Finds the node's nftables forward chains that probably drop what a bridge passes between its ports.

No packet is simulated. A chain whose policy is drop counts as open if it leads to a rule that is meant for the bridge:
one that names it, or one that accepts all bridged packets. Other ``physdev`` rules, such as those that kube-router adds
for the addresses of its pods, do not count.
"""

import os
import struct
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from dragoman_kit.netlink import Rtnl, nftables
from dragoman_kit.netlink.nftables import Expression, Rule

_PHYSDEV = struct.Struct("64xBB")
"""Of ``struct xt_physdev_info``: the options that are negated, and those that are given."""
_ANY_PORT = 0x04 | 0x08 | 0x10  # --physdev-is-bridged, --physdev-is-in and --physdev-is-out
_ONWARD = frozenset({"accept", "jump", "goto"})
"""The verdicts that do not drop a packet."""
_NO_CONDITION = _ONWARD | {"counter", "log", "xt_comment"}
"""The expressions that do not restrict which packets a rule matches."""

type _Steps = Sequence[Expression]
"""The expressions of one rule: its conditions, and at the end its verdict."""
type _RulesByChain = Mapping[str, Sequence[Rule]]


class Chain(NamedTuple):
    """A chain, named as ``nft list chain`` takes it."""

    family: str
    table: str
    name: str


def closed_to(netlink: Rtnl, family: str, bridge: str) -> Iterator[Chain]:
    """Yield the chains that drop by default, and make no exception for the bridge. Raises ``OSError``."""
    for table, chain in nftables.base_chains(netlink, family):
        if chain.hook != "forward" or not chain.drops:
            continue
        rules = defaultdict(list)
        for rule in nftables.Table(netlink, family, table).rules():
            rules[rule.chain].append(rule)
        if not (_accepts_all_bridges(rules, chain.name) or _may_accept_by_name(rules, chain.name, bridge)):
            yield Chain(family, table, chain.name)


def _accepts_all_bridges(rules: _RulesByChain, start: str) -> bool:
    return any(steps[-1].name == "accept" for steps in _walk(rules, start, _matches_all_bridged_packets))


def _may_accept_by_name(rules: _RulesByChain, start: str, bridge: str) -> bool:
    """Return whether a rule compares something with the bridge's name, and then does not drop the packet."""
    name = os.fsencode(bridge)
    for steps in _walk(rules, start, applies=lambda _: True):
        names_bridge = any(step.name == "cmp" and step.data.rstrip(b"\0") == name for step in steps)
        if names_bridge and steps[-1].name in _ONWARD:
            return True
    return False


def _walk(rules: _RulesByChain, start: str, applies: Callable[[_Steps], bool]) -> Iterator[_Steps]:
    """Yield the rules of the chain ``start`` for which ``applies`` is true, and follow their jumps to other chains."""
    waiting, visited = {start}, set()
    while waiting:
        chain = waiting.pop()
        visited.add(chain)
        for rule in rules.get(chain, ()):
            steps = rule.expressions()
            if steps and applies(steps):
                yield steps
                # A rule that ends with a lookup has a verdict map, which may lead to any chain.
                targets = set(rules) if steps[-1].name == "lookup" else {steps[-1].chain}
                waiting |= targets - visited


def _matches_all_bridged_packets(steps: _Steps) -> bool:
    return all(step.name in _NO_CONDITION or _is_any_port(step) for step in steps)


def _is_any_port(step: Expression) -> bool:
    """Return whether an expression is a ``physdev`` match that names no port, and so suits any bridge."""
    if step.name != "xt_physdev":
        return False
    negated, options = _PHYSDEV.unpack_from(step.data)
    has_other_options = options & ~_ANY_PORT
    return not negated and not has_other_options
