"""The nftables requests of this plugin (nf_tables.h). They need no program on the node, and raise ``OSError``."""

from __future__ import annotations

import os
import struct
from collections.abc import Iterator
from typing import NamedTuple

from dragoman_kit.netlink import NLM_F_CREATE, Rtnl, nfnetlink, nlattr
from dragoman_kit.netlink.nfnetlink import descend, nested, number, string, text

_FAMILIES = {"inet": 1, "ip": 2, "ip6": 10}
_NEW_TABLE, _GET_TABLE, _DELETE_TABLE = 0xA00, 0xA01, 0xA02
_NEW_CHAIN, _GET_CHAIN, _NEW_RULE, _GET_RULE = 0xA03, 0xA04, 0xA06, 0xA07
_TABLE = 1
_CHAIN_NAME, _CHAIN_HOOK, _CHAIN_POLICY, _CHAIN_TYPE = 3, 4, 5, 7
_HOOK_NUMBER, _HOOK_PRIORITY = 1, 2
_RULE_CHAIN, _RULE_EXPRESSIONS = 2, 4
_FORWARD, _POSTROUTING = 2, 4
_LINK_NAME_BYTES = 16
_DROP = bytes(4)
_CHAIN = "keep-source"
_PRIORITY = -190
"""Before the node's source NAT, usually at 100. The kernel accepts no NAT chain at -200 or below."""

_LIST_ITEM = _DATA_VALUE = _REGISTER = 1
_EXPRESSION_NAME, _EXPRESSION_DATA = 1, 2
_EQUAL, _NOT_EQUAL = 0, 1
_META_IIF, _META_OIFNAME, _META_NFPROTO = 4, 7, 15
_CT_STATUS, _STATUS_DNAT = 2, 0x20
_FIB_ADDRESS_TYPE, _FIB_OF_SOURCE, _RTN_LOCAL = 3, 1, 2
_NETWORK_HEADER, _SNAT = 1, 0
_SOURCE_FIELDS = {"ip": (12, 4), "ip6": (8, 16)}
"""The offset and length of the source address in the IP header."""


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
    as_iptables, as_nft = os.fsencode(name) + b"\0", _link_name(name)
    signs = (nlattr.pack(_DATA_VALUE, as_iptables), nlattr.pack(_DATA_VALUE, as_nft), b"physdev\0")
    return any(sign in rule for rule in _rules(netlink, chain.family, chain.table) for sign in signs)


def table_names(netlink: Rtnl) -> list[str]:
    """Return the tables of the family inet."""
    return [text(table[_TABLE]) for table in _dump(netlink, _GET_TABLE, "inet")]


def has_exemption(netlink: Rtnl, table: str) -> bool:
    """Return whether a table of ``add_exemption`` exists and still has its rules."""
    return len(_rules(netlink, "inet", table)) == len(_SOURCE_FIELDS)


def add_exemption(netlink: Rtnl, table: str, bridge: str) -> None:
    """Create or replace a table that exempts the packets between the ports of a bridge from source NAT."""
    hook = nested(_CHAIN_HOOK, number(_HOOK_NUMBER, _POSTROUTING), number(_HOOK_PRIORITY, _PRIORITY))
    requests = [
        _request(_NEW_TABLE, table),  # Deleting fails if the table is missing.
        _request(_DELETE_TABLE, table),
        _request(_NEW_TABLE, table),
        _request(_NEW_CHAIN, table, string(_CHAIN_NAME, _CHAIN), hook, string(_CHAIN_TYPE, "nat")),
    ]
    for family in _SOURCE_FIELDS:
        expressions = nested(_RULE_EXPRESSIONS, *_between_ports(bridge), *_keep_source(family))
        requests.append(_request(_NEW_RULE, table, string(_RULE_CHAIN, _CHAIN), expressions))
    nfnetlink.commit(netlink, *requests)


def delete_table(netlink: Rtnl, table: str) -> None:
    """Delete a table of the family inet."""
    nfnetlink.commit(netlink, _request(_DELETE_TABLE, table))


def _between_ports(bridge: str) -> Iterator[bytes]:
    """``oifname BRIDGE iif 0 fib saddr type != local ct status & dnat == 0``"""
    # By name, because a saved ruleset with the index of a missing link fails to load at boot.
    yield _meta(_META_OIFNAME) + _compare(_EQUAL, _link_name(bridge))
    # In this hook, a routed packet has an input link. A bridged one has none, and neither has one from the node.
    yield _meta(_META_IIF) + _compare(_EQUAL, _word(0))
    yield _expression("fib", _REGISTER, _FIB_ADDRESS_TYPE, _FIB_OF_SOURCE) + _compare(_NOT_EQUAL, _word(_RTN_LOCAL))
    # A packet to a Service is bridged if its backend is on the bridge. A pod that reaches itself needs the masquerade.
    yield _expression("ct", _REGISTER, _CT_STATUS) + _mask(_STATUS_DNAT) + _compare(_EQUAL, _word(0))


def _keep_source(family: str) -> Iterator[bytes]:
    """``meta nfproto ipv4 snat ip to ip saddr``"""
    yield _meta(_META_NFPROTO) + _compare(_EQUAL, bytes([_FAMILIES[family]]))
    yield _expression("payload", _REGISTER, _NETWORK_HEADER, *_SOURCE_FIELDS[family])
    yield _expression("nat", _SNAT, _FAMILIES[family], _REGISTER)


def _meta(key: int) -> bytes:
    return _expression("meta", _REGISTER, key)


def _compare(operator: int, value: bytes) -> bytes:
    return _expression("cmp", _REGISTER, operator, value)


def _mask(bits: int) -> bytes:
    mask, xor = _word(bits), _word(0)
    return _expression("bitwise", _REGISTER, _REGISTER, len(mask), mask, xor)


def _expression(name: str, *arguments: int | bytes) -> bytes:
    """The arguments are the expression's attributes, in the order of their types."""
    attributes = [
        number(type_, value) if isinstance(value, int) else nested(type_, nlattr.pack(_DATA_VALUE, value))
        for type_, value in enumerate(arguments, 1)
    ]
    return nested(_LIST_ITEM, string(_EXPRESSION_NAME, name), nested(_EXPRESSION_DATA, *attributes))


def _link_name(name: str) -> bytes:
    return os.fsencode(name).ljust(_LINK_NAME_BYTES, b"\0")


def _word(value: int) -> bytes:
    return struct.pack("=I", value)


def _request(type_: int, table: str, *attributes: bytes) -> tuple[int, int, bytes]:
    flags = 0 if type_ == _DELETE_TABLE else NLM_F_CREATE
    return type_, flags, nfnetlink.message(_FAMILIES["inet"], string(_TABLE, table), *attributes)


def _rules(netlink: Rtnl, family: str, table: str) -> list[bytes]:
    return [rule.get(_RULE_EXPRESSIONS, b"") for rule in _dump(netlink, _GET_RULE, family, string(_TABLE, table))]


def _dump(netlink: Rtnl, type_: int, family: str, *attributes: bytes) -> Iterator[dict[int, bytes]]:
    return map(nfnetlink.attributes, netlink.stream(type_, nfnetlink.message(_FAMILIES[family], *attributes)))
