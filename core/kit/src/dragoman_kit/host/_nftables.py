"""Tables with one chain (nf_tables.h). They need no program, and requests raise ``OSError``.

The docstring of a part of a rule is that part as ``nft`` writes it.
"""

from __future__ import annotations

import os
import struct
from collections.abc import Iterable
from functools import partial
from typing import NamedTuple

from dragoman_kit.netlink import NLM_F_CREATE, Rtnl, nfnetlink, nlattr
from dragoman_kit.netlink.nfnetlink import nested, number, string, text

_INET, _IPV4, _ARP, _IPV6 = 1, 2, 3, 10
_NEW_TABLE, _GET_TABLE, _DELETE_TABLE = 0xA00, 0xA01, 0xA02
_NEW_CHAIN, _NEW_RULE, _GET_RULE = 0xA03, 0xA06, 0xA07
_TABLE = 1
_CHAIN_NAME, _CHAIN_HOOK, _CHAIN_TYPE = 3, 4, 7
_HOOK_NUMBER, _HOOK_PRIORITY = 1, 2
_RULE_CHAIN, _RULE_EXPRESSIONS = 2, 4
_PREROUTING, _POSTROUTING, _ARP_OUTPUT = 0, 4, 1
_LINK_NAME_BYTES = 16

_LIST_ITEM = _DATA_VALUE = _REGISTER = 1
_EXPRESSION_NAME, _EXPRESSION_DATA = 1, 2
_EQUAL, _NOT_EQUAL = 0, 1
_META_IIF, _META_IIFNAME, _META_OIFNAME, _META_IIFTYPE, _META_NFPROTO = 4, 6, 7, 8, 15
_CT_STATUS, _STATUS_DNAT = 2, 0x20
_FIB_ADDRESS_TYPE, _FIB_OF_SOURCE, _RTN_LOCAL = 3, 1, 2
_LINK_HEADER, _NETWORK_HEADER = 0, 1
_SNAT = 0
_IMMEDIATE_REGISTER, _IMMEDIATE_DATA, _DATA_VERDICT, _VERDICT_CODE = 1, 2, 2, 1
_VERDICT_REGISTER = _DROP = 0
_ETHERNET = struct.pack("=H", 1)
_SOURCE_FIELDS = {_IPV4: (12, 4), _IPV6: (8, 16)}
"""The offset and length of the source address in the IP header."""


class Chain(NamedTuple):
    """A base chain."""

    name: str
    type: str
    hook: int
    priority: int
    family: int = _INET


BEFORE_SOURCE_NAT = Chain("keep-source", "nat", _POSTROUTING, -190)
"""The node's source NAT is usually at 100. The kernel accepts no NAT chain at -200 or below."""
BEFORE_TRACKING = Chain("skip-tracking", "filter", _PREROUTING, -300)
OUTGOING_IP = Chain("outgoing", "filter", _POSTROUTING, 0)
OUTGOING_ARP = Chain("outgoing", "filter", _ARP_OUTPUT, 0, _ARP)


def table_names(netlink: Rtnl, family: int = _INET) -> list[str]:
    """Return all tables of the family."""
    return [text(nfnetlink.attributes(each)[_TABLE]) for each in netlink.stream(_GET_TABLE, nfnetlink.message(family))]


def count_rules(netlink: Rtnl, table: str) -> int:
    """Return the number of a table's rules, which is 0 if it is missing."""
    return len(list(netlink.stream(_GET_RULE, nfnetlink.message(_INET, string(_TABLE, table)))))


def replace_table(netlink: Rtnl, table: str, chain: Chain, rules: Iterable[bytes]) -> None:
    """Create or replace a table in one transaction."""
    hook = nested(_CHAIN_HOOK, number(_HOOK_NUMBER, chain.hook), number(_HOOK_PRIORITY, chain.priority))
    in_chain = string(_RULE_CHAIN, chain.name)
    request = partial(_request, chain.family, table)
    nfnetlink.commit(
        netlink,
        request(_NEW_TABLE),  # Deleting fails if the table is missing.
        request(_DELETE_TABLE),
        request(_NEW_TABLE),
        request(_NEW_CHAIN, string(_CHAIN_NAME, chain.name), hook, string(_CHAIN_TYPE, chain.type)),
        *(request(_NEW_RULE, in_chain, nested(_RULE_EXPRESSIONS, rule)) for rule in rules),
    )


def delete_table(netlink: Rtnl, table: str, family: int = _INET) -> None:
    """Delete a table with its rules."""
    nfnetlink.commit(netlink, _request(family, table, _DELETE_TABLE))


def enters_by(link: str) -> bytes:
    """``iifname LINK``"""
    return _meta(_META_IIFNAME) + _compare(_EQUAL, _link_name(link))


def leaves_by(link: str) -> bytes:
    """``oifname LINK``"""
    # By name, because a saved ruleset with the index of a missing link fails to load at boot.
    return _meta(_META_OIFNAME) + _compare(_EQUAL, _link_name(link))


def has_no_input_link() -> bytes:
    """``iif 0``"""
    return _meta(_META_IIF) + _compare(_EQUAL, _word(0))


def has_source(*, local: bool) -> bytes:
    """``fib saddr type local``, or ``!= local``"""
    address_type = _expression("fib", _REGISTER, _FIB_ADDRESS_TYPE, _FIB_OF_SOURCE)
    return address_type + _compare(_EQUAL if local else _NOT_EQUAL, _word(_RTN_LOCAL))


def has_original_destination() -> bytes:
    """``ct status & dnat == 0``"""
    return _expression("ct", _REGISTER, _CT_STATUS) + _mask(_STATUS_DNAT) + _compare(_EQUAL, _word(0))


def has_mac(mac: str, *, as_source: bool) -> bytes:
    """``ether saddr MAC``, or ``daddr``"""
    value = bytes.fromhex(mac.replace(":", ""))
    field = _expression("payload", _REGISTER, _LINK_HEADER, len(value) if as_source else 0, len(value))
    return _meta(_META_IIFTYPE) + _compare(_EQUAL, _ETHERNET) + field + _compare(_EQUAL, value)


def drop() -> bytes:
    """``drop``"""
    verdict = nested(_IMMEDIATE_DATA, nested(_DATA_VERDICT, number(_VERDICT_CODE, _DROP)))
    return _list_item("immediate", number(_IMMEDIATE_REGISTER, _VERDICT_REGISTER), verdict)


def skip_tracking() -> bytes:
    """``notrack``"""
    return _expression("notrack")


def keep_source(version: int) -> bytes:
    """``meta nfproto ipv4 snat ip to ip saddr``, or the same for IPv6"""
    family = _IPV4 if version == 4 else _IPV6
    is_of_family = _meta(_META_NFPROTO) + _compare(_EQUAL, bytes([family]))
    source = _expression("payload", _REGISTER, _NETWORK_HEADER, *_SOURCE_FIELDS[family])
    return is_of_family + source + _expression("nat", _SNAT, family, _REGISTER)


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
    return _list_item(name, *attributes)


def _list_item(name: str, *attributes: bytes) -> bytes:
    return nested(_LIST_ITEM, string(_EXPRESSION_NAME, name), nested(_EXPRESSION_DATA, *attributes))


def _link_name(name: str) -> bytes:
    return os.fsencode(name).ljust(_LINK_NAME_BYTES, b"\0")


def _word(value: int) -> bytes:
    return struct.pack("=I", value)


def _request(family: int, table: str, type_: int, *attributes: bytes) -> tuple[int, int, bytes]:
    flags = 0 if type_ == _DELETE_TABLE else NLM_F_CREATE
    return type_, flags, nfnetlink.message(family, string(_TABLE, table), *attributes)
