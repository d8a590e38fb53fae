"""Reads the node's forward chains (nf_tables.h). That needs no program on the node, and raises ``OSError``."""

from __future__ import annotations

import os
from collections.abc import Iterator
from typing import NamedTuple

from dragoman_kit.netlink import Rtnl, nfnetlink, nlattr
from dragoman_kit.netlink.nfnetlink import descend, string, text

_FAMILIES = {"inet": 1, "ip": 2, "ip6": 10}
_GET_CHAIN, _GET_RULE = 0xA04, 0xA07
_TABLE = _HOOK_NUMBER = _DATA_VALUE = 1
_CHAIN_NAME, _CHAIN_HOOK, _CHAIN_POLICY = 3, 4, 5
_RULE_EXPRESSIONS = 4
_FORWARD = 2
_LINK_NAME_BYTES = 16
_DROP = bytes(4)


class Chain(NamedTuple):
    """A chain, named as ``nft list chain`` takes it."""

    family: str
    table: str
    name: str


def dropping_chains(netlink: Rtnl, family: str) -> Iterator[Chain]:
    """Yield the forward chains whose policy is to drop."""
    for chain in _dump(netlink, _GET_CHAIN, family):
        if chain.get(_CHAIN_POLICY) == _DROP and int.from_bytes(descend(chain, _CHAIN_HOOK)[_HOOK_NUMBER]) == _FORWARD:
            yield Chain(family, text(chain[_TABLE]), text(chain[_CHAIN_NAME]))


def may_accept_bridge(netlink: Rtnl, chain: Chain, name: str) -> bool:
    """Return whether a rule in the chain's table names this bridge, or is about bridged packets in general."""
    as_iptables, as_nft = os.fsencode(name) + b"\0", os.fsencode(name).ljust(_LINK_NAME_BYTES, b"\0")
    signs = (nlattr.pack(_DATA_VALUE, as_iptables), nlattr.pack(_DATA_VALUE, as_nft), b"physdev\0")
    return any(sign in rule for rule in _rules(netlink, chain.family, chain.table) for sign in signs)


def _rules(netlink: Rtnl, family: str, table: str) -> list[bytes]:
    return [rule.get(_RULE_EXPRESSIONS, b"") for rule in _dump(netlink, _GET_RULE, family, string(_TABLE, table))]


def _dump(netlink: Rtnl, type_: int, family: str, *attributes: bytes) -> Iterator[dict[int, bytes]]:
    return map(nfnetlink.attributes, netlink.stream(type_, nfnetlink.message(_FAMILIES[family], *attributes)))
