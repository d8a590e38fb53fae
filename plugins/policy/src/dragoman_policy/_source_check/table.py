"""Reads, writes and removes one nftables table of the source check, in the pod's network namespace or the node's.

The *source check* lets a pod send only with its own MAC and addresses. Its rules are loaded with ``nft``. A *base
chain* attaches them to a netfilter hook, such as a link's egress. The base chains are added through netlink.

Each rule's comment has a digest of the rule, so tables are compared by their comments.
"""

import errno
from collections.abc import Callable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from dragoman_hookspecs import DeviceError, JsonObject, Netns
from dragoman_kit import netns
from dragoman_kit.netlink.nftables import BaseChain
from dragoman_kit.netlink.nftables import Table as TableSocket
from dragoman_policy._expressions import digest
from dragoman_policy._netlink import ask, open_table, table_names
from dragoman_policy._nftables import Nftables, Unsupported
from dragoman_policy._probes import lacks
from dragoman_policy._source_check.rules import ENTRY, Chains, Reason

INGRESS, EGRESS, POSTROUTING = "ingress", "egress", "postrouting"

_BASE_CHAIN: Final = "hook_"
"""Begins the names of the base chains."""
_HOOK_NUMBERS: Final = {INGRESS: 0, EGRESS: 1, POSTROUTING: 4}
"""The kernel's numbers for the hooks. The names of the base chains in running pods are derived from these."""
_PRIORITY: Final = 1 << 30
"""The base chains run after other chains, so that what those rewrite is checked."""


class Hook(NamedTuple):
    """A netfilter hook to which the rules are attached."""

    name: str
    device: str = ""
    """The name of the link, for the family ``netdev``."""

    @property
    def chain(self) -> BaseChain:
        """The base chain that leads from here to the rules."""
        name = _BASE_CHAIN + digest([_HOOK_NUMBERS.get(self.name), self.device])
        return BaseChain(name=name, hook=self.name, device=self.device, priority=_PRIORITY)


@dataclass(frozen=True, slots=True)
class Content:
    """What a table has now: the comments of each chain's rules, and the hooks that lead to them."""

    comments: Mapping[str, Sequence[str]] = field(default_factory=dict)
    hooks: Set[Hook] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """What a table should have."""

    chains: Chains
    hooks: Set[Hook]
    expected: Set[Hook] = frozenset()
    """The hooks of links that are yet to arrive. Linux accepts those from 6.16 on, so they are optional."""

    @property
    def comments(self) -> Mapping[str, Sequence[str]]:
        """The rules' comments by chain."""
        return {chain: [rule.comment for rule in rules] for chain, rules in self.chains.items()}


@dataclass(frozen=True, slots=True)
class Table:
    """A handle for an nftables table. Methods raise ``DeviceError``, or ``FileNotFoundError`` once the pod is gone."""

    pod: Netns | None
    """The network namespace that it is in. None for the node's."""
    family: str
    name: str

    def read(self) -> Content:
        """Return what is in force."""
        return self._ask(_read, without_nftables=Content())

    def generation(self) -> int:
        """Return a number that changes with every transaction in the table's namespace."""
        return self._ask(TableSocket.generation, without_nftables=0)

    def counters(self) -> Mapping[str, int]:
        """Return the dropped frames by reason."""
        return self._ask(TableSocket.counters, without_nftables={})

    def remove(self) -> None:
        """Remove the table if it exists. That needs no ``nft``."""
        self._ask(TableSocket.delete, without_nftables=None)

    def siblings(self) -> Sequence[Table]:
        """Return all tables of this namespace and family."""
        return [Table(self.pod, self.family, name) for name in table_names(self._namespace, self.family)]

    def write(self, nftables: Nftables, wanted: Wanted) -> None:
        """Change what differs. The rules change in one transaction, and a hook that works is never taken off."""
        installed = self.read()
        # If the rules are loaded, add the hooks first: a link that has just arrived should not wait for ``nft`` to run.
        is_loaded = ENTRY in installed.comments  # ENTRY is the chain to which the hooks lead
        if is_loaded:
            self._add_hooks(wanted, installed)
        if installed.comments != wanted.comments:
            nftables.run(self._namespace, list(self._commands(wanted.chains, installed)))
        if not is_loaded:
            self._add_hooks(wanted, self.read())

    @property
    def _namespace(self) -> Netns:
        return self.pod or netns.own()

    def _commands(self, chains: Chains, installed: Content) -> Iterator[JsonObject]:
        """Yield the commands that create the table if need be, and replace all its rules."""
        place = {"family": self.family, "table": self.name}
        yield {"add": {"table": {"family": self.family, "name": self.name}}}
        yield from ({"add": {"counter": place | {"name": reason.value}}} for reason in Reason)
        yield from ({"add": {"chain": place | {"name": chain}}} for chain in chains)
        yield from ({"flush": {"chain": place | {"name": chain}}} for chain in sorted({*chains, *installed.comments}))
        for chain, rules in chains.items():
            for rule in rules:
                yield {"add": {"rule": place | {"chain": chain, "comment": rule.comment, "expr": rule.expressions}}}

    def _add_hooks(self, wanted: Wanted, installed: Content) -> None:
        """Attach the rules to the hooks that lack them. A link that is only expected may be missing."""
        for hook in sorted({*wanted.hooks, *wanted.expected} - installed.hooks):
            with open_table(self._namespace, self.family, self.name) as table:
                try:
                    table.attach(hook.chain, ENTRY)
                except OSError as error:
                    if error.errno != errno.ENOENT or hook in wanted.hooks:
                        raise _not_attached(hook, error) from error

    def _ask[T](self, request: Callable[[TableSocket], T], without_nftables: T) -> T:
        """Make a netlink request about the table. Returns ``without_nftables`` on a kernel that lacks nftables."""
        return ask(self._namespace, self.family, self.name, request, without_nftables)


def _not_attached(hook: Hook, error: OSError) -> DeviceError:
    if error.errno == errno.EOPNOTSUPP and hook.name == EGRESS:
        return Unsupported(f"{lacks('NETFILTER_EGRESS')} (Linux 5.16 or newer), so it cannot filter what a link sends")
    kind = Unsupported if error.errno in (errno.ENOENT, errno.EOPNOTSUPP) else DeviceError
    return kind(f"cannot attach the rules to link {hook.device}: {error.strerror}")


def _read(table: TableSocket) -> Content:
    if not table.is_active():
        return Content()

    comments: dict[str, list[str]] = {}
    for rule in table.rules():
        comments.setdefault(rule.chain, []).append(rule.comment)

    # A base chain counts as a hook only if it is as it was created: with one rule, and named after its hook.
    hooks = set()
    for name in [name for name in comments if name.startswith(_BASE_CHAIN)]:
        has_one_rule = len(comments.pop(name)) == 1
        if has_one_rule and (chain := table.base_chain(name)):
            hook = Hook(chain.hook, chain.device)
            if hook.chain.name == name:
                hooks.add(hook)
    return Content(comments, hooks)
