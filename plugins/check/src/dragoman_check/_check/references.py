"""Warns of references that seem to miss their target, such as a claim that misspells the name of its class.

The input may be only part of a cluster, so a name that it merely lacks is no mistake. A warning needs a sign that the
target is in the input after all: under nearly that name, in another namespace, or as another kind.

A *kind* here is any sort of name: a Kubernetes kind, or a name from the settings such as a "device pool". A *place* is
the file or object at which a warning is reported.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final

from dragoman.model.spelling import is_typo
from dragoman.settings.installed import MANAGER_PART
from dragoman_check._check.results import Results
from dragoman_check._check.variables import has_variable
from dragoman_hookspecs import ConfigWarning, JsonObject, Reference
from dragoman_kit.commands import kinds
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.wording import some

ATTRIBUTES: Final = {"pool": "device pool", "entry": "entry name", "parentIfName": "parent link"}
"""The attributes whose values come from the settings, each with the kind of those names."""
_NETWORK_KINDS: Final = (
    kinds.DEVICE_CLASSES.kind,
    kinds.NETWORK_DEFINITIONS.kind,
    kinds.ADDRESS_POOLS.kind,
    kinds.CONFIG_FRAGMENTS.kind,
    *ATTRIBUTES.values(),
)
"""People think of each of these as "the network"."""
_COUNTER: Final = re.compile(r"\d|\b[a-z]\b")
"""A digit or a lone letter: what tells the members of a series apart, as in vlan100 or team-a."""
_SUFFIX: Final = re.compile(r"-(net|network|link|pool|class|claim|template|conf)$")
"""Endings that only say what kind of thing a name stands for. Names that differ only in these may mean the same."""
_MAX_COMPARISONS: Final = 200_000
"""Limits the search for misspellings, which compares each missing name with all names of its kind.

A dump of a cluster can have thousands of both.
"""


class References:
    """Collects names and the references to them, in any order."""

    def __init__(self, results: Results) -> None:
        self.objects: list[Manifest] = []
        self._results = results
        self._namespaces: dict[str, dict[str, set[str]]] = defaultdict(dict)
        """The namespaces that define each name, by kind and name. "" stands for an object that names no namespace.

        Such an object may be applied in any.
        """
        self._places: dict[tuple[Reference, str], list[str | Manifest]] = defaultdict(list)
        """The places that have each reference, by that reference and the kind of the object that has it."""
        self._comparisons = 0
        for attribute in (*ATTRIBUTES, "deviceManager"):
            self._define("attribute", attribute)

    def add(self, place: str | Manifest, references: Iterable[Reference]) -> None:
        """Add the references of one file or object. Those of a generated object are left to its source."""
        if self._results.is_generated(place):
            return
        own_kind = "" if isinstance(place, str) else text_at(place.body, "kind")
        for reference in references:
            if reference.name and not has_variable(reference.name):
                self._places[reference, own_kind].append(place)

    def add_object(self, manifest: Manifest) -> None:
        """Add the names that an object defines."""
        self.objects.append(manifest)
        body = manifest.body
        kind = text_at(body, "kind")
        # Kustomize gives a namespace to the cluster-wide kinds that it does not know, so that of a class is ignored.
        namespace = "" if kind == kinds.DEVICE_CLASSES.kind else text_at(body, "metadata", "namespace")
        self._define(kind, text_at(body, "metadata", "name"), namespace)
        self._define("Namespace", namespace)

        for entry in objects_at(body, "spec", "config"):
            for served in map(str, list_at(entry, "opaque", "parameters", "namespaces")):
                self.add(manifest, [Reference(path="spec.config", name=served, kinds=("Namespace",))])
            # With ``reportAs``, a class reports its links under a definition's name, which then counts as defined.
            reported_namespace, _, name = text_at(entry, "opaque", "parameters", "reportAs", "name").partition("/")
            self._define(kinds.NETWORK_DEFINITIONS.kind, name, reported_namespace)

        for template in pod_templates(body):
            for key, value in object_at(template.body, "metadata", "labels").items():
                self._define(f"{key} label", str(value), namespace)
            for container in objects_at(template.body, "spec", "containers"):
                for port in objects_at(container, "ports"):
                    self._define("container port", text_at(port, "name"), namespace)

    def add_settings(self, place: str, settings: JsonObject) -> None:
        """Add the names in one layer or fragment, and the references of its pools."""
        parents = ATTRIBUTES["parentIfName"]
        for entry in _entries(settings):
            self._define(ATTRIBUTES["entry"], text_at(entry, "name"))
            self._define(parents, text_at(entry, "parentIfName"))
        for index, pool in enumerate(objects_at(settings, "pools")):
            self._define(ATTRIBUTES["pool"], text_at(pool, "name"))
            path = f"pools[{index}].filter.parentIfNames"
            for name in map(str, list_at(pool, "filter", "parentIfNames")):
                self.add(place, [Reference(path=path, name=name, kinds=(parents,))])

    def follow(self) -> None:
        """Warn of each reference that seems to miss its target."""
        for (reference, own_kind), places in self._places.items():
            if any(self._has(kind, reference.name, reference.namespace) for kind in reference.kinds):
                continue
            if hint := next(self._hints(reference, own_kind), None):
                among = " or ".join(kind + ("es" if kind.endswith("s") else "s") for kind in reference.kinds)
                effect = f" ({reference.effect})" if reference.effect else ""
                warning = ConfigWarning(reference.path, f"{reference.name} is not among the {among}{hint}{effect}")
                for place in places:
                    self._results.add(place, [warning])
        if self._comparisons > _MAX_COMPARISONS:
            self._results.notes.append("the input lacks so many names that not all were checked for misspellings")

    def _define(self, kind: str, name: str, namespace: str = "") -> None:
        if name:
            self._namespaces[kind].setdefault(name, set()).add("" if has_variable(namespace) else namespace)

    def _has(self, kind: str, name: str, namespace: str) -> bool:
        namespaces = self._namespaces[kind].get(name, ())
        if not namespace or has_variable(namespace):
            return bool(namespaces)
        return namespace in namespaces or "" in namespaces

    def _hints(self, reference: Reference, own_kind: str) -> Iterator[str]:
        """Yield the signs that the target is in the input after all, the strongest first, as ends of the warning."""
        name = reference.name
        # Another namespace is the best hint. Another kind is weaker, because a network's objects often share one name.
        for kind in reference.kinds:
            if elsewhere := self._namespaces[kind].get(name):
                yield f" of namespace {reference.namespace}, but among those of {some(sorted(elsewhere))}"
        for kind, advice in reference.mistaken_for:
            if self._has(kind, name, reference.namespace):
                yield f", but there is the {kind} {name}; to use that, {advice}"
        for kind in reference.kinds:
            for known in self._near_misses(kind, reference):
                yield f"; did you mean {known}?"
        # An object of another kind with this name is a hint only if the input has some objects of the wanted kind.
        # Otherwise those are probably kept elsewhere, and one of them may well have this name too.
        choices = [known for kind in reference.kinds if kind in _NETWORK_KINDS for known in self._namespaces[kind]]
        for kind in _NETWORK_KINDS:
            if choices and kind != own_kind and self._has(kind, name, reference.namespace):
                yield f" ({some(sorted(choices))}), but there is the {kind} {name}, which does not count here"

    def _near_misses(self, kind: str, reference: Reference) -> Iterator[str]:
        for known in self._namespaces[kind]:
            self._comparisons += 1
            if self._comparisons > _MAX_COMPARISONS:
                return
            if self._has(kind, known, reference.namespace) and _is_near(reference.name, known):
                yield known


def _is_near(name: str, known: str) -> bool:
    """Return whether ``name`` is probably meant to be ``known``: a typing error, or another suffix such as ``-net``."""
    if is_typo(name, known):
        # Names that differ only in a counter, such as vlan100 and vlan200 or team-a and team-b, are two things. But
        # the same characters in another order, as in vlan010 for vlan100, are a typing error.
        return _COUNTER.sub("0", name) != _COUNTER.sub("0", known) or sorted(name) == sorted(known)
    return _SUFFIX.sub("", name) == _SUFFIX.sub("", known)


def _entries(settings: JsonObject) -> Iterator[JsonObject]:
    for section in object_at(settings, MANAGER_PART).values():
        for key in object_at(section):
            yield from objects_at(section, key)
