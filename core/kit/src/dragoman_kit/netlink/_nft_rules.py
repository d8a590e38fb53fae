"""Encodes and decodes the expressions of nftables rules (nf_tables.h). It makes no system calls.

In the kernel, a rule is a list of *expressions*: one loads a value into a register, the next compares that register,
and the rule ends if the comparison fails. Most public functions here return the bytes of one part of a rule, and a rule
is the concatenation of its parts. The docstring of such a function is that part as the program ``nft`` writes it.
"""

import os
import struct
from typing import NamedTuple

from dragoman_kit.netlink import nlattr
from dragoman_kit.netlink.nfnetlink import descend, nested, number, string, text

_IPV4, _IPV6 = 2, 10
_LINK_NAME_BYTES = 16

# The numbers of nf_tables.h. They repeat, because each kind of attribute counts from 1.
_LIST_ITEM = 1
_DATA_VALUE = 1
_REGISTER = 1
_EXPRESSION_NAME, _EXPRESSION_DATA = 1, 2
_EQUAL, _NOT_EQUAL = 0, 1
_META_IIF, _META_IIFNAME, _META_OIFNAME, _META_IIFTYPE, _META_NFPROTO = 4, 6, 7, 8, 15
_META_PROTOCOL, _META_MARK, _META_OIFTYPE = 1, 3, 9
_META_KEY, _META_SOURCE_REGISTER = 2, 3
_CT_STATE, _STATE_ESTABLISHED, _STATE_RELATED = 0, 0x2, 0x4
_CT_DIRECTION, _DIRECTION_REPLY = 1, b"\1"
_CT_STATUS, _STATUS_DNAT = 2, 0x20
_COMPARE_DATA = 3
_MATCH_NAME, _MATCH_INFO = 1, 3
_LOOKUP_SET, _LOOKUP_REGISTER, _LOOKUP_FLAGS, _LOOKUP_INVERTED = 1, 2, 5, 0x1
_ETHER_TYPE_OFFSET = 12
_LINK_HEADER, _NETWORK_HEADER = 0, 1
_SNAT = 0
_IMMEDIATE_REGISTER, _IMMEDIATE_DATA = 1, 2
_DATA_VERDICT = 2
_VERDICT_CODE, _VERDICT_CHAIN = 1, 2
_VERDICT_REGISTER = 0
_DROP, _ACCEPT, _JUMP, _GOTO, _RETURN = 0, 1, -3, -4, -5
_VERDICTS = {_DROP: "drop", _ACCEPT: "accept", _JUMP: "jump", _GOTO: "goto", _RETURN: "return"}
_ETHERNET = struct.pack("=H", 1)
_SOURCE_FIELDS = {_IPV4: (12, 4), _IPV6: (8, 16)}
"""The offset and length of the source address in the IP header."""


class Expression(NamedTuple):
    """One step of a rule."""

    name: str
    """The kernel's, such as ``cmp``; or a verdict, such as ``accept``; or an iptables match, such as ``xt_physdev``."""
    data: bytes = b""
    """What ``cmp`` compares with, or the structure of an iptables match."""
    chain: str = ""
    """Where ``jump`` and ``goto`` lead."""


def decode(rule: bytes) -> list[Expression]:
    """Return the steps of a rule."""
    return [_decode_expression(dict(nlattr.split(item))) for _, item in nlattr.split(rule)]


def _decode_expression(item: dict[int, bytes]) -> Expression:
    name, attributes = text(item[_EXPRESSION_NAME]), descend(item, _EXPRESSION_DATA)
    if name == "cmp":
        return Expression(name, descend(attributes, _COMPARE_DATA)[_DATA_VALUE])
    if name == "match":
        return Expression(f"xt_{text(attributes[_MATCH_NAME])}", attributes[_MATCH_INFO])
    if name == "immediate" and (verdict := descend(attributes, _IMMEDIATE_DATA, _DATA_VERDICT)):
        code = int.from_bytes(verdict[_VERDICT_CODE], signed=True)
        return Expression(_VERDICTS.get(code, name), chain=text(verdict.get(_VERDICT_CHAIN, b"")))
    return Expression(name)


def enters_by(link: str) -> bytes:
    """``iifname LINK``"""
    return _meta(_META_IIFNAME) + _compare(_EQUAL, link_name(link))


def leaves_by(link: str) -> bytes:
    """``oifname LINK``"""
    # By name, because a saved ruleset with the index of a missing link fails to load at boot.
    return _meta(_META_OIFNAME) + _compare(_EQUAL, link_name(link))


def has_no_input_link() -> bytes:
    """``iif 0``"""
    return _meta(_META_IIF) + _compare(_EQUAL, _word(0))


def has_link_header() -> bytes:
    """``@ll,96,8 != 0``"""
    # This reads the first byte of the frame's type. If the packet has no link header, that fails, which ends the rule.
    # Only one byte is read, because nft would save the whole field by its name, and would add a test of the input link
    # when it loads the saved rule.
    return _expression("payload", _REGISTER, _LINK_HEADER, _ETHER_TYPE_OFFSET, 1) + _compare(_NOT_EQUAL, b"\0")


def has_original_destination() -> bytes:
    """``ct status & dnat == 0``"""
    return _expression("ct", _REGISTER, _CT_STATUS) + _mask(_STATUS_DNAT) + _compare(_EQUAL, _word(0))


def is_reply() -> bytes:
    """``ct state established,related ct direction reply``"""
    state = _expression("ct", _REGISTER, _CT_STATE) + _mask(_STATE_ESTABLISHED | _STATE_RELATED)
    direction = _expression("ct", _REGISTER, _CT_DIRECTION)
    return state + _compare(_NOT_EQUAL, _word(0)) + direction + _compare(_EQUAL, _DIRECTION_REPLY)


def has_mac(mac: str, *, as_source: bool) -> bytes:
    """``ether saddr MAC``, or ``daddr``"""
    value = bytes.fromhex(mac.replace(":", ""))
    offset = len(value) if as_source else 0  # A frame begins with the destination's MAC, and the source's follows.
    field = _expression("payload", _REGISTER, _LINK_HEADER, offset, len(value))
    return _meta(_META_IIFTYPE) + _compare(_EQUAL, _ETHERNET) + field + _compare(_EQUAL, value)


def leaves_without_ethernet() -> bytes:
    """``meta oiftype != ether``"""
    return _meta(_META_OIFTYPE) + _compare(_NOT_EQUAL, _ETHERNET)


def frame_field_in(set_: str, offset: int, *, mask: int = 0xFFFF, is_negated: bool = False) -> bytes:
    """``@ll,OFFSET,16 & MASK == @SET``, or ``!=``, but with the offset in bytes"""
    field = _expression("payload", _REGISTER, _LINK_HEADER, offset, 2)
    masked = b"" if mask == 0xFFFF else _expression("bitwise", _REGISTER, _REGISTER, 2, mask.to_bytes(2), bytes(2))
    flags = number(_LOOKUP_FLAGS, _LOOKUP_INVERTED if is_negated else 0)
    return field + masked + _list_item("lookup", string(_LOOKUP_SET, set_), number(_LOOKUP_REGISTER, _REGISTER), flags)


def has_protocol(ether_type: int) -> bytes:
    """``meta protocol TYPE``"""
    return _meta(_META_PROTOCOL) + _compare(_EQUAL, ether_type.to_bytes(2))


def packet_has(offset: int, value: bytes) -> bytes:
    """``@nh,OFFSET,LENGTH VALUE``, but with the offset in bytes"""
    return _expression("payload", _REGISTER, _NETWORK_HEADER, offset, len(value)) + _compare(_EQUAL, value)


def has_mark(mark: int) -> bytes:
    """``meta mark MARK``"""
    return _meta(_META_MARK) + _compare(_EQUAL, _word(mark))


def clear_mark() -> bytes:
    """``meta mark set 0``"""
    store = _list_item("meta", number(_META_KEY, _META_MARK), number(_META_SOURCE_REGISTER, _REGISTER))
    return _expression("immediate", _REGISTER, _word(0)) + store


def accept() -> bytes:
    """``accept``"""
    return _verdict(number(_VERDICT_CODE, _ACCEPT))


def drop() -> bytes:
    """``drop``"""
    return _verdict(number(_VERDICT_CODE, _DROP))


def discard() -> bytes:
    """``fwd to 0``, which loses a frame as ``drop`` does, but reports it as sent"""
    return _expression("immediate", _REGISTER, _word(0)) + _expression("fwd", _REGISTER)


def goto(chain: str) -> bytes:
    """``goto CHAIN``"""
    return _verdict(number(_VERDICT_CODE, _GOTO), string(_VERDICT_CHAIN, chain))


def skip_tracking() -> bytes:
    """``notrack``"""
    return _expression("notrack")


def keep_source(version: int) -> bytes:
    """``meta nfproto ipv4 snat ip to ip saddr``, or the same for IPv6"""
    family = _IPV4 if version == 4 else _IPV6
    is_of_family = _meta(_META_NFPROTO) + _compare(_EQUAL, bytes([family]))
    source = _expression("payload", _REGISTER, _NETWORK_HEADER, *_SOURCE_FIELDS[family])
    return is_of_family + source + _expression("nat", _SNAT, family, _REGISTER)


def link_name(name: str) -> bytes:
    """Return a value of the type ``ifname``."""
    return os.fsencode(name).ljust(_LINK_NAME_BYTES, b"\0")


def _verdict(*attributes: bytes) -> bytes:
    data = nested(_IMMEDIATE_DATA, nested(_DATA_VERDICT, *attributes))
    return _list_item("immediate", number(_IMMEDIATE_REGISTER, _VERDICT_REGISTER), data)


def _meta(key: int) -> bytes:
    return _expression("meta", _REGISTER, key)


def _compare(operator: int, value: bytes) -> bytes:
    return _expression("cmp", _REGISTER, operator, value)


def _mask(bits: int) -> bytes:
    mask, xor = _word(bits), _word(0)
    return _expression("bitwise", _REGISTER, _REGISTER, len(mask), mask, xor)


def _expression(name: str, *arguments: int | bytes) -> bytes:
    """Encode an expression. The arguments are its attributes, in the order of their types."""
    attributes = [
        number(type_, value) if isinstance(value, int) else nested(type_, nlattr.pack(_DATA_VALUE, value))
        for type_, value in enumerate(arguments, 1)
    ]
    return _list_item(name, *attributes)


def _list_item(name: str, *attributes: bytes) -> bytes:
    return nested(_LIST_ITEM, string(_EXPRESSION_NAME, name), nested(_EXPRESSION_DATA, *attributes))


def _word(value: int) -> bytes:
    return struct.pack("=I", value)
