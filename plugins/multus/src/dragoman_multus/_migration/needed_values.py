"""Works out the chart values that Multus networks need before the controller accepts them, for a migration report.

Mainly that is ``multus.rules``. A namespace's *rule* lists the parents, VLANs and privileges that its definitions may
use, and in ``usable_by`` the other namespaces that may use those definitions.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set

from dragoman_hookspecs import Fault, JsonObject
from dragoman_multus._controller.rule_advice import extended_rule, rule_option
from dragoman_multus._controller.rules import missing_entries
from dragoman_multus._controller.settings import ALL, MultusSettings, NamespaceRule
from dragoman_multus._definition.network import Network, NetworkName

_DEFAULTS = MultusSettings()


def needed_values(networks: Sequence[Network], users: Mapping[NetworkName, Set[str]]) -> dict[NetworkName, list[Fault]]:
    """Return, for each network, notes that name the chart values it needs. A note is a ``Fault`` without a path.

    ``users`` has, for each network, the namespaces of the workloads that use it. A namespace has only one rule. So the
    notes of all its networks suggest the same rule, which allows all of those networks. The suggestion extends the
    default rule, and so fits only an administrator who has set no rule yet.
    """
    notes: dict[NetworkName, list[Fault]] = defaultdict(list)
    # By namespace, the argument of Helm's ``--set-json`` that sets its rule.
    options = {
        namespace: rule_option(_DEFAULTS, namespace, added) for namespace, added in _additions(networks, users).items()
    }
    for network in networks:
        name = network.name
        if resource := network.link.resource_name:
            notes[name].append(Fault("", f"needs {resource} in the chart value multus.resources"))
        if any(_missing(network, users.get(name, set()))):
            notes[name].append(Fault("", f"needs a rule, if you have set none: --set-json {options[name.namespace]}"))
    return notes


def needed_rules(networks: Sequence[Network], users: Mapping[NetworkName, Set[str]]) -> JsonObject:
    """Return the chart value ``multus.rules``."""
    return {
        namespace: extended_rule(_DEFAULTS, namespace, added)
        for namespace, added in _additions(networks, users).items()
    }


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
    namespace = network.name.namespace
    rule = _DEFAULTS.rule(namespace) or NamespaceRule()
    yield from missing_entries(network, rule).items()
    other_users = users - {namespace}
    if other_users and ALL not in rule.usable_by:
        yield "usable_by", sorted(other_users)
