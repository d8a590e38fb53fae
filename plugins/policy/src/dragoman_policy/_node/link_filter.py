"""Keeps the table of one link as it should be, and notices what others do to it."""

from __future__ import annotations

import threading
from collections.abc import Callable, Set

from dragoman_hookspecs import Netns
from dragoman_policy._nftables import Nftables
from dragoman_policy._node.ruleset import Ruleset
from dragoman_policy._node.table import ABSENT, Content, Table
from dragoman_policy._peers import Member


class LinkFilter:
    """The caller holds ``lock``. Methods raise ``DeviceError``, or ``FileNotFoundError`` once the namespace is gone.

    ``damage`` says what somebody else has done to the table, until the caller clears it.
    """

    def __init__(self, nftables: Nftables, link_id: str, *, had_rules: bool, is_new: bool) -> None:
        """A link that ``is_new`` has no table, so a pod that no policy selects never touches nftables."""
        self.lock = threading.Lock()
        self.damage = ""
        self._nftables = nftables
        self._table = Table(f"dragoman_{link_id[:16]}")
        self._had_rules = had_rules
        """Whether the previous agent left rules, until the table has been read."""
        self._content: Content | None = ABSENT if is_new else None
        self._generation: int | None = None

    @property
    def has_rules(self) -> bool:
        """Whether the table had rules when it was last read or written."""
        return bool(self._content.rules) if self._content else self._had_rules

    def read(self, namespace: Netns) -> Content:
        """Return the table's content. That is cheap unless there was a transaction in the pod since the last time."""
        if self._content == ABSENT:
            return ABSENT
        generation = self._nftables.generation(namespace)
        if self._content is None or generation != self._generation:
            exists = self._nftables.counters(namespace, self._table.name)
            found = Content.listed(self._nftables.list(namespace, "inet", self._table.name)) if exists else ABSENT
            if self.has_rules and not found.rules:
                self.damage = "its filter rules were removed"
            elif self._content and found != self._content:
                self.damage = "its filter rules were changed"
            self._content, self._generation = found, generation
        return self._content

    def write(
        self, namespace: Netns, ruleset: Ruleset, answer: Callable[[str], Set[Member] | None], *, in_use: bool
    ) -> None:
        """Put a ruleset in force. A set for which there is no ``answer`` keeps its members, or has none."""
        old, members = self.read(namespace), {}
        for query in ruleset.peers:
            found = answer(query)
            members[query] = old.members.get(query, frozenset()) if found is None else found
        if (new := Content.of(ruleset, members)) == old:
            return
        prepare, switch = self._table.change(old, new, ruleset)
        transactions = [each for each in ([prepare, switch] if in_use else [prepare + switch]) if each]
        before = self._nftables.generation(namespace) if old == ABSENT else self._generation
        # After a failure, the table has to be read again, and what is found is nobody's damage.
        self._content, self._had_rules = None, False
        for each in transactions:
            self._nftables.run(namespace, each)
        self._content = new
        # If somebody else has committed meanwhile, the namespace is ahead of this, and the table is read again.
        self._generation = None if before is None else before + len(transactions)

    def remove(self, namespace: Netns) -> None:
        """Remove the table. Without one, that needs no ``nft``."""
        if self._content != ABSENT and self._nftables.counters(namespace, self._table.name):
            self._nftables.run(namespace, self._table.removal())
        self._content = ABSENT

    def dropped(self, namespace: Netns) -> dict[str, int]:
        """Return the dropped packets by direction. This needs no lock."""
        return self._nftables.counters(namespace, self._table.name) if self.has_rules else {}
