"""Works out the chart values that Multus networks need before the controller accepts them, for a migration report.

Mainly that is ``multus.rules``. A namespace's *rule* lists the parents, VLANs and privileges that its definitions may
use, and in ``usable_by`` the other namespaces that may use those definitions.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set

from dragoman_hookspecs import Fault, JsonObject
from dragoman_multus._controller.rule_advice import extended_rule, rule_option
from dragoman_multus._controller.rules import missing_entries
from dragoman_multus._controller.settings import ALL, MultusSettings, NamespaceRule
from dragoman_multus._definition.network import Network, NetworkName

_DEFAULTS = MultusSettings()


def needed_values(networks: Sequence[Network], users: Mapping[NetworkName, Set[str]]) -> dict[NetworkName, list[Fault]]:
    """Return each network's notes. ``users`` has the namespaces of its workloads.

    A namespace has one rule, so all its networks name the same one, which allows them all.
    """
    notes: dict[NetworkName, list[Fault]] = defaultdict(list)
    options = {owner: rule_option(_DEFAULTS, owner, added) for owner, added in _additions(networks, users).items()}
    for network in networks:
        name = network.name
        if resource := network.link.resource_name:
            notes[name].append(Fault("", f"needs {resource} in the chart value multus.resources"))
        if any(_missing(network, users.get(name, set()))):
            notes[name].append(Fault("", f"needs a rule, if you have set none: --set-json {options[name.namespace]}"))
    return notes


def needed_rules(networks: Sequence[Network], users: Mapping[NetworkName, Set[str]]) -> JsonObject:
    """Return the chart value ``multus.rules``."""
    return {owner: extended_rule(_DEFAULTS, owner, added) for owner, added in _additions(networks, users).items()}


def _additions(
    networks: Sequence[Network], users: Mapping[NetworkName, Set[str]]
) -> dict[str, dict[str, list[int | str]]]:
    """Return, by namespace and by field of its rule, the entries that the default rule lacks."""
    additions: dict[str, dict[str, list[int | str]]] = defaultdict(dict)
    for network in networks:
        for key, entries in _missing(network, users.get(network.name, set())):
            additions[network.name.namespace].setdefault(key, []).extend(entries)
    return additions


def _missing(network: Network, users: Set[str]) -> Iterator[tuple[str, Iterable[int | str]]]:
    owner = network.name.namespace
    rule = _DEFAULTS.rule(owner) or NamespaceRule()
    yield from missing_entries(network, rule).items()
    other_users = users - {owner}
    if other_users and ALL not in rule.usable_by:
        yield "usable_by", sorted(other_users)
