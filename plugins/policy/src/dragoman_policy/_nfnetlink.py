"""The nftables requests that do not go through the program (nf_tables.h).

Those are what is read every few seconds, and all that has a link's name: nft reads ``x*`` as a wildcard and ``@x`` as a
set, and has no way to quote every name. Here a name is only bytes.
"""

from __future__ import annotations

import contextlib
import errno
from collections.abc import Callable, Iterator
from typing import Final, NamedTuple, TypeVar

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit.netlink import NLM_F_ACK, NLM_F_CREATE, NLM_F_DUMP, Rtnl, nfnetlink, nlattr
from dragoman_kit.netlink.nfnetlink import descend, nested, number, string, text
from dragoman_policy._netlink import NETFILTER, connected

T = TypeVar("T")

_NO_NFTABLES: Final = (errno.EPROTONOSUPPORT, errno.EINVAL)  # no nfnetlink, no nf_tables
_FAMILIES: Final = {"inet": 1, "arp": 3, "netdev": 5}
_SUBSYSTEM = 10
_GET_TABLE, _DELETE_TABLE, _NEW_CHAIN, _GET_CHAIN, _DELETE_CHAIN, _NEW_RULE, _GET_RULE, _GET_OBJECT = (
    _SUBSYSTEM << 8 | each for each in (1, 2, 3, 4, 5, 6, 7, 19)
)
_NEW_ELEMENTS, _GET_ELEMENTS, _DELETE_ELEMENTS, _GET_GENERATION = (_SUBSYSTEM << 8 | each for each in (12, 13, 14, 16))
_TABLE, _TABLE_FLAGS = 1, 2
_SET, _ELEMENTS = 2, 3
_GENERATION_ID = _LIST_ITEM = _ELEMENT_KEY = _DATA_VALUE = 1
_LINK_NAME_BYTES: Final = 16
_CHAIN_NAME, _CHAIN_HOOK, _CHAIN_TYPE = 3, 4, 7
_HOOK_NUMBER, _HOOK_PRIORITY, _HOOK_DEVICE = 1, 2, 3
_RULE_CHAIN, _RULE_EXPRESSIONS, _RULE_COMMENT = 2, 4, 7
_OBJECT_NAME, _OBJECT_DATA, _COUNTER_PACKETS = 2, 4, 2
_GOTO: Final = -4
_PRIORITY: Final = 1 << 30
"""After other chains, so that what they rewrite is checked."""


class Hook(NamedTuple):
    """The kernel's number of a hook, and for the family ``netdev`` the name of the link."""

    number: int
    device: str = ""


class TableSocket:
    """Requests about one table. They raise ``OSError``: ``FileNotFoundError`` if something named does not exist."""

    def __init__(self, netlink: Rtnl, family: str, name: str) -> None:
        self._netlink = netlink
        self._family = _FAMILIES[family]
        self._table = string(_TABLE, name)

    def generation(self) -> int:
        """Return a number that each transaction in the namespace increases by one."""
        (reply,) = self._netlink.exchange((_GET_GENERATION, NLM_F_ACK, nfnetlink.message(self._family)))
        return int.from_bytes(nfnetlink.attributes(reply)[_GENERATION_ID])

    def is_active(self) -> bool:
        """Return whether the table exists and is not dormant."""
        try:
            return not int.from_bytes(self._get(_GET_TABLE, NLM_F_ACK)[0][_TABLE_FLAGS]) & 1
        except FileNotFoundError:
            return False

    def comments(self) -> dict[str, list[str]]:
        """Return the comments of the rules, by chain."""
        found: dict[str, list[str]] = {}
        for each in self._get(_GET_RULE, NLM_F_DUMP):
            found.setdefault(text(each[_RULE_CHAIN]), []).append(text(each.get(_RULE_COMMENT, b"")[2:]))
        return found

    def counters(self) -> dict[str, int]:
        """Return the packets of the counters, by name."""
        return {
            text(each[_OBJECT_NAME]): int.from_bytes(descend(each, _OBJECT_DATA).get(_COUNTER_PACKETS, b""))
            for each in self._get(_GET_OBJECT, NLM_F_DUMP)
        }

    def link_names(self, set_: str) -> frozenset[str]:
        """Return the elements of a set of the type ``ifname``, or none if it does not exist."""
        try:
            replies = self._get(_GET_ELEMENTS, NLM_F_DUMP, string(_SET, set_))
        except FileNotFoundError:
            return frozenset()
        items = (dict(nlattr.split(item)) for each in replies for _, item in nlattr.split(each.get(_ELEMENTS, b"")))
        return frozenset(text(descend(each, _ELEMENT_KEY)[_DATA_VALUE]) for each in items)

    def set_link_name(self, set_: str, name: str) -> None:
        """Make a name the only element of such a set, in one transaction."""
        key = nested(_ELEMENT_KEY, nlattr.pack(_DATA_VALUE, name.encode().ljust(_LINK_NAME_BYTES, b"\0")))
        self._commit(
            (_DELETE_ELEMENTS, 0, string(_SET, set_)),
            (_NEW_ELEMENTS, NLM_F_CREATE, string(_SET, set_) + nested(_ELEMENTS, nested(_LIST_ITEM, key))),
        )

    def hook_of(self, chain: str) -> Hook | None:
        """Return the hook of a base chain."""
        try:
            (reply,) = self._get(_GET_CHAIN, NLM_F_ACK, string(_CHAIN_NAME, chain))
        except FileNotFoundError:
            return None
        hook = descend(reply, _CHAIN_HOOK)
        return Hook(int.from_bytes(hook[_HOOK_NUMBER]), text(hook.get(_HOOK_DEVICE, b""))) if hook else None

    def add_hook(self, chain: str, hook: Hook, target: str) -> None:
        """Create a base chain whose one rule goes to ``target``, in place of any chain of that name."""
        name, device = string(_CHAIN_NAME, chain), string(_HOOK_DEVICE, hook.device) if hook.device else b""
        place = nested(_CHAIN_HOOK, number(_HOOK_NUMBER, hook.number), number(_HOOK_PRIORITY, _PRIORITY), device)
        # The expression "immediate", with a verdict for register 0.
        verdict = nested(2, nested(2, number(1, _GOTO), string(2, target)))
        goto = nested(1, string(1, "immediate"), nested(2, number(1, 0), verdict))
        self._commit(
            *([(_DELETE_CHAIN, 0, name)] if self.hook_of(chain) else []),
            (_NEW_CHAIN, NLM_F_CREATE, name + place + string(_CHAIN_TYPE, "filter")),
            (_NEW_RULE, NLM_F_CREATE, string(_RULE_CHAIN, chain) + nested(_RULE_EXPRESSIONS, goto)),
        )

    def delete(self) -> None:
        """Delete the table if it exists."""
        with contextlib.suppress(FileNotFoundError):
            self._get(_GET_TABLE, NLM_F_ACK)  # a transaction that fails takes much longer
            self._commit((_DELETE_TABLE, 0, b""))

    def table_names(self) -> list[str]:
        """Return the names of all tables of the family."""
        return [text(each[_TABLE]) for each in self._get(_GET_TABLE, NLM_F_DUMP)]

    def _get(self, type_: int, flags: int, attributes: bytes = b"") -> list[dict[int, bytes]]:
        return list(map(nfnetlink.attributes, self._netlink.exchange((type_, flags, self._message(attributes)))))

    def _commit(self, *requests: tuple[int, int, bytes]) -> None:
        messages = ((type_, flags, self._message(attributes)) for type_, flags, attributes in requests)
        nfnetlink.commit(self._netlink, *messages)

    def _message(self, attributes: bytes) -> bytes:
        return nfnetlink.message(self._family, self._table, attributes)


@contextlib.contextmanager
def open_table(namespace: Netns, family: str, name: str) -> Iterator[TableSocket]:
    """Raises ``FileNotFoundError`` once the namespace is gone."""
    with connected(namespace, NETFILTER) as netlink:
        yield TableSocket(netlink, family, name)


def ask(namespace: Netns, family: str, name: str, request: Callable[[TableSocket], T], without_nftables: T) -> T:
    """Make a request about a table. Raises ``DeviceError``, or ``FileNotFoundError`` once the namespace is gone."""
    try:
        with open_table(namespace, family, name) as table:
            return request(table)
    except FileNotFoundError:
        raise
    except OSError as error:
        if error.errno not in _NO_NFTABLES:
            raise DeviceError(f"cannot read or remove the filter rules: {error.strerror}") from error
        return without_nftables
