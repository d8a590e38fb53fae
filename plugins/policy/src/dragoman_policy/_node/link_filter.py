"""Loads, reads and removes the nftables tables of one link in its pod, and notices when others change them.

The tables enforce the link's network policies. A link has one of the family ``inet`` and one of ``arp``. A ``Ruleset``
is what a table should have, and a ``Content`` is a summary of a table that can be compared.

The summaries are cached. The namespace's nftables *generation*, which each transaction increases, shows cheaply whether
the tables must be listed again.
"""

import re
import threading
from collections.abc import Mapping, Sequence, Set
from typing import Final

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit.netlink.nftables import Table as TableSocket
from dragoman_policy._netlink import ask, open_table
from dragoman_policy._nftables import Nftables
from dragoman_policy._node.base_chains import LINK_SET
from dragoman_policy._node.ruleset import Ruleset
from dragoman_policy._node.table import ABSENT, Content, Table, Transaction
from dragoman_policy._peers import Member

TABLE_NAME: Final = re.compile(r"dragoman_[0-9a-f]{16}")

_FAMILIES: Final = ("inet", "arp")
_NO_TABLES: Final = dict.fromkeys(_FAMILIES, ABSENT)


class LinkFilter:
    """The nftables tables of one link.

    The caller holds ``lock``. Methods raise ``DeviceError``, or ``FileNotFoundError`` once the namespace is gone.
    """

    def __init__(self, nftables: Nftables, link_id: str, *, had_rules: bool, is_new: bool) -> None:
        """A link that ``is_new`` has no table, so a pod that no policy selects never touches nftables."""
        self.lock = threading.Lock()
        self.damage = ""
        """What somebody else has done to the tables, until the caller clears it."""
        self._nftables = nftables
        self._name = f"dragoman_{link_id[:16]}"
        self._had_rules = had_rules
        """Whether the previous agent left rules, until the tables have been read."""
        self._content: Mapping[str, Content] | None = _NO_TABLES if is_new else None
        """The tables by family, as last read or written. None if they have to be read."""
        self._generation: int | None = None
        """The generation for which ``_content`` is valid."""

    @property
    def has_rules(self) -> bool:
        """Whether the link had rules when they were last read or written."""
        return bool(self._content["inet"].rules) if self._content else self._had_rules

    def read(self, namespace: Netns) -> Content:
        """Return the table with the policies. That is cheap unless the pod has had a transaction meanwhile."""
        return self._read_all(namespace)["inet"]

    def write(
        self,
        namespace: Netns,
        interface: str,
        rulesets: Mapping[str, Ruleset],
        members: Mapping[str, Set[Member]],
        *,
        earlier_ports: Sequence[int],
        in_use: bool,
    ) -> None:
        """Put the ruleset of each family in force.

        ``members`` has the addresses for each of the rules' queries for peers. ``earlier_ports`` are the UDP ports that
        the pod had open before its first rules. ``in_use`` says whether the link may already carry traffic.
        """
        old = self._read_all(namespace)
        new = {family: Content.of(ruleset, members, interface) for family, ruleset in rulesets.items()}
        if new == old:
            return

        # One transaction creates the sets, and a second switches the rules. In a single one, the kernel would activate
        # a set of ranges a moment after its rules, and drop allowed packets meanwhile.
        prepare: Transaction = []
        switch: Transaction = []
        for family in _FAMILIES:
            table = Table(family, self._name)
            set_commands, rule_commands = table.change(old[family], new[family], rulesets[family], earlier_ports)
            prepare += set_commands
            switch += rule_commands
        # A link that carries no traffic yet needs only one.
        if not in_use:
            prepare += switch
            switch = []
        # The link's name goes into a table through netlink, in a transaction of its own.
        needs_name = [family for family in _FAMILIES if new[family].rules and old[family].links != new[family].links]

        # The generation is not followed while the link has no tables.
        old_generation = self._read_generation(namespace) if old == _NO_TABLES else self._generation
        # If a step below fails, the tables must be read again, and a half-done change must not count as damage.
        self._content = None
        self._had_rules = False

        transactions = 0
        if prepare:
            self._nftables.run(namespace, prepare)
            transactions += 1
        for family in needs_name:
            self._name_link(namespace, family, interface)
            transactions += 1
        if switch:
            self._nftables.run(namespace, switch)
            transactions += 1

        self._content = new
        # Each transaction has added one to the generation. If somebody else has committed meanwhile, the namespace's
        # generation is higher than this sum, so the tables are read again.
        self._generation = None if old_generation is None else old_generation + transactions

    def remove(self, namespace: Netns) -> None:
        """Remove the tables. That needs no ``nft``."""
        if self._content != _NO_TABLES:
            for family in _FAMILIES:
                ask(namespace, family, self._name, TableSocket.delete, without_nftables=None)
        self._content = _NO_TABLES

    def dropped(self, namespace: Netns) -> dict[str, int]:
        """Return the dropped packets by direction. This needs no lock."""
        if not self.has_rules:
            return {}
        return ask(namespace, "inet", self._name, TableSocket.counters, without_nftables={})

    def _read_all(self, namespace: Netns) -> Mapping[str, Content]:
        """Return the tables by family, and record any damage. They are listed only if the generation has changed."""
        if self._content == _NO_TABLES:
            return _NO_TABLES

        generation = self._read_generation(namespace)
        if self._content is None or generation != self._generation:
            listed = {family: self._list(namespace, family) for family in _FAMILIES}
            if self.has_rules and not listed["inet"].rules:
                self.damage = "its filter rules were removed"
            elif self._content and listed != self._content:
                self.damage = "its filter rules were changed"
            self._content, self._generation = listed, generation
        return self._content

    def _read_generation(self, namespace: Netns) -> int:
        return ask(namespace, "inet", self._name, TableSocket.generation, without_nftables=0)

    def _list(self, namespace: Netns, family: str) -> Content:
        if not ask(namespace, family, self._name, TableSocket.is_active, without_nftables=False):
            return ABSENT
        links = ask(namespace, family, self._name, lambda table: table.link_names(LINK_SET), frozenset[str]())
        return Content.listed(self._nftables.list(namespace, family, self._name), links)

    def _name_link(self, namespace: Netns, family: str, interface: str) -> None:
        """Put the link's name into the set by which the rules recognise its packets."""
        with open_table(namespace, family, self._name) as table:
            try:
                table.set_link_name(LINK_SET, interface)
            except OSError as error:
                raise DeviceError(f"cannot put the link's name into the pod's filter rules: {error}") from error
