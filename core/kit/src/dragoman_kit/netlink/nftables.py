"""Reads and changes nftables through netlink (nf_tables.h), without the program ``nft``.

That is cheap enough to poll, and a link's name is only bytes here: ``nft`` reads ``x*`` as a wildcard and ``@x`` as a
set, and cannot quote every name.

``netlink`` is a socket from ``nfnetlink.connect``, and ``family`` is nft's word, such as ``inet``. Requests raise
``OSError``, which is ``FileNotFoundError`` if something named does not exist.
"""

import contextlib
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from dragoman_kit.netlink import _nft_rules, nfnetlink, nlattr
from dragoman_kit.netlink._nft_rules import Expression
from dragoman_kit.netlink._rtnl import NLM_F_ACK, NLM_F_CREATE, Rtnl
from dragoman_kit.netlink.nfnetlink import descend, nested, number, string, text

__all__ = ["BaseChain", "Expression", "Rule", "Table", "base_chains", "table_names"]

_FAMILIES = {"inet": 1, "ip": 2, "arp": 3, "netdev": 5, "bridge": 7, "ip6": 10}
_IP_HOOKS = ("prerouting", "input", "forward", "output", "postrouting", "ingress")
_OTHER_HOOKS = {"arp": ("input", "output", "forward"), "netdev": ("ingress", "egress")}

# Message types: the subsystem nftables (0xA00) plus the operation.
_NEW_TABLE, _GET_TABLE, _DELETE_TABLE = 0xA00, 0xA01, 0xA02
_NEW_CHAIN, _GET_CHAIN, _DELETE_CHAIN = 0xA03, 0xA04, 0xA05
_NEW_RULE, _GET_RULE = 0xA06, 0xA07
_NEW_SET, _NEW_ELEMENTS, _GET_ELEMENTS, _DELETE_ELEMENTS = 0xA09, 0xA0C, 0xA0D, 0xA0E
_GET_GENERATION, _GET_OBJECT = 0xA10, 0xA13

# Attribute numbers, and the values that they take. Numbers repeat, because each kind of object counts from 1.
_TABLE, _TABLE_FLAGS, _DORMANT = 1, 2, 0x1
_CHAIN_NAME, _CHAIN_HOOK, _CHAIN_POLICY, _CHAIN_TYPE = 3, 4, 5, 7
_HOOK_NUMBER, _HOOK_PRIORITY, _HOOK_DEVICE = 1, 2, 3
_DROP, _ACCEPT = 0, 1
_RULE_CHAIN, _RULE_EXPRESSIONS, _RULE_USER_DATA = 2, 4, 7
_COMMENT_HEADER_BYTES = 2
"""A rule's comment is in its user data, after one byte each for the type and the length."""
_SET, _ELEMENTS = 2, 3
_SET_KEY_TYPE, _SET_KEY_BYTES, _SET_ID = 4, 5, 10
_BIG_ENDIAN_16 = 13
"""The type ``inet_service``, which only tells ``nft`` how to list a set."""
_OBJECT_NAME, _OBJECT_DATA, _COUNTER_PACKETS = 2, 4, 2
_GENERATION_ID = _LIST_ITEM = _ELEMENT_KEY = _DATA_VALUE = 1

type _Request = tuple[int, int, bytes]
"""A message type, flags, and the packed attributes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BaseChain:
    """A chain that is attached to a netfilter hook."""

    name: str
    hook: str
    """Such as ``forward``."""
    priority: int = 0
    type: str = "filter"
    device: str = ""
    """The link, in the family ``netdev``."""
    drops: bool = False
    """Whether its policy is ``drop``."""


class Rule(NamedTuple):
    """A rule as the kernel lists it."""

    chain: str
    comment: str
    encoded: bytes
    """The kernel's list of expressions."""

    def expressions(self) -> list[Expression]:
        """Decode the rule."""
        return _nft_rules.decode(self.encoded)


def table_names(netlink: Rtnl, family: str) -> list[str]:
    """Return the names of a family's tables."""
    return [text(table[_TABLE]) for table in _dump(netlink, _GET_TABLE, family)]


def base_chains(netlink: Rtnl, family: str) -> list[tuple[str, BaseChain]]:
    """Return a family's base chains, as pairs of the table's name and the chain."""
    chains = _dump(netlink, _GET_CHAIN, family)
    return [(text(chain[_TABLE]), _base_chain(family, chain)) for chain in chains if _CHAIN_HOOK in chain]


class Table:
    """One table, which need not exist. Each change is one transaction."""

    def __init__(self, netlink: Rtnl, family: str, name: str) -> None:
        self._netlink = netlink
        self._family = family
        self._table = string(_TABLE, name)

    def generation(self) -> int:
        """Return a number that each transaction in the namespace increases by one, whichever table it changes."""
        (reply,) = self._netlink.exchange((_GET_GENERATION, NLM_F_ACK, nfnetlink.message(_FAMILIES[self._family])))
        return int.from_bytes(nfnetlink.attributes(reply)[_GENERATION_ID])

    def is_active(self) -> bool:
        """Return whether the table exists and is not dormant."""
        try:
            return not int.from_bytes(self._get(_GET_TABLE)[_TABLE_FLAGS]) & _DORMANT
        except FileNotFoundError:
            return False

    def rules(self) -> list[Rule]:
        """Return the rules of all chains, or none if the table is missing."""
        rules = []
        for rule in self._dump(_GET_RULE):
            comment = text(rule.get(_RULE_USER_DATA, b"")[_COMMENT_HEADER_BYTES:])
            rules.append(Rule(text(rule[_RULE_CHAIN]), comment, rule.get(_RULE_EXPRESSIONS, b"")))
        return rules

    def counters(self) -> dict[str, int]:
        """Return the packets of the named counters."""
        return {
            text(counter[_OBJECT_NAME]): int.from_bytes(descend(counter, _OBJECT_DATA).get(_COUNTER_PACKETS, b""))
            for counter in self._dump(_GET_OBJECT)
        }

    def base_chain(self, name: str) -> BaseChain | None:
        """Return the base chain of that name, if there is one."""
        try:
            chain = self._get(_GET_CHAIN, string(_CHAIN_NAME, name))
        except FileNotFoundError:
            return None
        return _base_chain(self._family, chain) if _CHAIN_HOOK in chain else None

    def link_names(self, set_: str) -> frozenset[str]:
        """Return the elements of a set of the type ``ifname``, or none if it does not exist."""
        names = set()
        with contextlib.suppress(FileNotFoundError):
            for reply in self._dump(_GET_ELEMENTS, string(_SET, set_)):
                for _, element in nlattr.split(reply.get(_ELEMENTS, b"")):
                    key = descend(dict(nlattr.split(element)), _ELEMENT_KEY)
                    names.add(text(key[_DATA_VALUE]))
        return frozenset(names)

    def set_link_name(self, set_: str, name: str) -> None:
        """Make ``name`` the only element of a set of the type ``ifname``."""
        self._commit((_DELETE_ELEMENTS, 0, string(_SET, set_)), _new_elements(set_, [_nft_rules.link_name(name)]))

    def attach(self, chain: BaseChain, target: str) -> None:
        """Create or replace a base chain whose one rule goes to the chain ``target``."""
        removal = [(_DELETE_CHAIN, 0, string(_CHAIN_NAME, chain.name))] if self.base_chain(chain.name) else []
        self._commit(*removal, *self._new_chain(chain, [_nft_rules.goto(target)]))

    def replace(
        self,
        chain: BaseChain,
        rules: Iterable[bytes],
        *more: tuple[BaseChain, Iterable[bytes]],
        sets: Mapping[str, Iterable[int]] = frozendict(),
    ) -> None:
        """Create or replace the table, with one chain and any ``more``. Each rule is as in ``Rule.encoded``.

        ``sets`` has the 16-bit numbers of each set that the rules name, at most 4,095 of them.
        """
        nfnetlink.commit(self._netlink, *self.replacement((chain, rules), *more, sets=sets))

    def replacement(
        self, *chains: tuple[BaseChain, Iterable[bytes]], sets: Mapping[str, Iterable[int]] = frozendict()
    ) -> list[_Request]:
        """Return the requests of ``replace``, so that one ``nfnetlink.commit`` can change several tables."""
        contents = [request for id_, pair in enumerate(sets.items()) for request in _new_set(id_, *pair)]
        contents += [request for pair in chains for request in self._new_chain(*pair)]
        return self.removal() + self._addressed((_NEW_TABLE, NLM_F_CREATE, b""), *contents)

    def removal(self) -> list[_Request]:
        """Return the requests that delete the table if it exists, for ``nfnetlink.commit``."""
        # The creation is there because deleting a missing table fails.
        return self._addressed((_NEW_TABLE, NLM_F_CREATE, b""), (_DELETE_TABLE, 0, b""))

    def delete(self) -> None:
        """Delete the table if it exists."""
        with contextlib.suppress(FileNotFoundError):
            # Raises if the table is missing. A transaction that fails would take much longer to find that out.
            self._get(_GET_TABLE)
            self._commit((_DELETE_TABLE, 0, b""))

    def _new_chain(self, chain: BaseChain, rules: Iterable[bytes]) -> Iterator[_Request]:
        hook = nested(
            _CHAIN_HOOK,
            number(_HOOK_NUMBER, _hooks(self._family).index(chain.hook)),
            number(_HOOK_PRIORITY, chain.priority),
            string(_HOOK_DEVICE, chain.device) if chain.device else b"",
        )
        policy = number(_CHAIN_POLICY, _DROP if chain.drops else _ACCEPT)
        attributes = string(_CHAIN_NAME, chain.name) + hook + policy + string(_CHAIN_TYPE, chain.type)
        yield _NEW_CHAIN, NLM_F_CREATE, attributes
        for rule in reversed(list(rules)):  # the kernel puts each new rule first
            yield _NEW_RULE, NLM_F_CREATE, string(_RULE_CHAIN, chain.name) + nested(_RULE_EXPRESSIONS, rule)

    def _get(self, type_: int, attributes: bytes = b"") -> dict[int, bytes]:
        (reply,) = self._netlink.exchange((type_, NLM_F_ACK, self._message(attributes)))
        return nfnetlink.attributes(reply)

    def _dump(self, type_: int, *attributes: bytes) -> Iterator[dict[int, bytes]]:
        return _dump(self._netlink, type_, self._family, self._table, *attributes)

    def _commit(self, *requests: _Request) -> None:
        nfnetlink.commit(self._netlink, *self._addressed(*requests))

    def _addressed(self, *requests: _Request) -> list[_Request]:
        return [(type_, flags, self._message(attributes)) for type_, flags, attributes in requests]

    def _message(self, attributes: bytes) -> bytes:
        return nfnetlink.message(_FAMILIES[self._family], self._table, attributes)


def _new_set(id_: int, name: str, numbers: Iterable[int]) -> Iterator[_Request]:
    key = number(_SET_KEY_TYPE, _BIG_ENDIAN_16) + number(_SET_KEY_BYTES, 2)
    yield _NEW_SET, NLM_F_CREATE, string(_SET, name) + key + number(_SET_ID, id_)
    yield _new_elements(name, (each.to_bytes(2) for each in numbers))


def _new_elements(set_: str, keys: Iterable[bytes]) -> _Request:
    elements = (nested(_LIST_ITEM, nested(_ELEMENT_KEY, nlattr.pack(_DATA_VALUE, key))) for key in keys)
    return _NEW_ELEMENTS, NLM_F_CREATE, string(_SET, set_) + nested(_ELEMENTS, *elements)


def _hooks(family: str) -> tuple[str, ...]:
    """Return the names of a family's hooks, in the order of their numbers."""
    return _OTHER_HOOKS.get(family, _IP_HOOKS)


def _base_chain(family: str, chain: dict[int, bytes]) -> BaseChain:
    hook = descend(chain, _CHAIN_HOOK)
    hook_names = dict(enumerate(_hooks(family)))
    return BaseChain(
        name=text(chain[_CHAIN_NAME]),
        hook=hook_names.get(int.from_bytes(hook[_HOOK_NUMBER]), "unknown"),
        priority=int.from_bytes(hook[_HOOK_PRIORITY], signed=True),
        type=text(chain[_CHAIN_TYPE]),
        device=text(hook.get(_HOOK_DEVICE, b"")),
        drops=int.from_bytes(chain[_CHAIN_POLICY]) == _DROP,
    )


def _dump(netlink: Rtnl, type_: int, family: str, *attributes: bytes) -> Iterator[dict[int, bytes]]:
    return map(nfnetlink.attributes, netlink.stream(type_, nfnetlink.message(_FAMILIES[family], *attributes)))
