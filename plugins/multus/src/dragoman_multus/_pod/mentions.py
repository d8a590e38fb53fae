"""Finds the places where a document asks for Multus networks, whatever its kind.

A pod asks for them with the annotation ``k8s.v1.cni.cncf.io/networks``. In a Git repository, that annotation is seldom
on a pod template. It stands in a chart's values or in a patch, or a program such as KubeVirt writes it from a field of
its own. Each such place is a ``Mention``.

Often the YAML is itself a string, as in Argo CD's ``helm.values``. Such a string is parsed and searched too. A string
that is a template cannot be parsed, and nothing here renders it. Then a regular expression finds the annotation's key,
and the text after the key is taken as the value.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

import msgspec

from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit import documents
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.wording import as_utf8
from dragoman_multus._definition.names import NETWORKS_ANNOTATION

DEFAULT_NETWORK: Final = "v1.multus-cni.io/default-network"
"""The annotation by which a pod has Multus replace its eth0."""
RENDER_FIRST: Final = "pipe in the output of `kustomize build`, `flux build kustomization` or `helm template` with -f -"
"""The advice that other modules give when a value cannot be checked until its template or patch is rendered."""
KEY_PATTERN: Final = r"cncf\\*\.io(?:/|~1)[Nn]etworks?(?![\w/-])"
"""The annotation's key and its near misses, also as a JSON patch or Helm's ``--set`` escapes it."""

_ANY_REQUEST: Final = re.compile(rf"{KEY_PATTERN}|{DEFAULT_NETWORK}|networkName|provider\W+multus|kubevirt\.io/")
"""A quick test of whether a string may contain a request at all, so that other strings need not be parsed."""

# Finds a request in text that is not YAML. The first line of the pattern matches, in this order: the indentation; any
# text except a comment; the annotation's key, DEFAULT_NETWORK, or KubeVirt's "multus: networkName"; an optional closing
# quote; and ":" or "=", but not "==". The value is the rest of that line, and the following empty or deeper lines.
_KEY_IN_TEXT: Final = re.compile(
    rf"""^(?P<indent>[ ]*+)[^#\n]*?(?:{KEY_PATTERN}|{DEFAULT_NETWORK}|multus:[\s{{]+networkName)["']?[ ]*[:=](?!=)
    (?P<value>.*(?:\n(?:(?P=indent)[ ].*)?$)*)  # with the lines that are indented further""",
    re.MULTILINE | re.VERBOSE,
)
_MIGRATION_NETWORKS: Final = {
    "KubeVirt": ("spec", "configuration", "migrations", "network"),
    "HyperConverged": ("spec", "liveMigrationConfig", "network"),
}
"""By kind, the field that names a network for virt-handler's pods, which run in the object's namespace."""
_REQUEST_KEYS: Final = frozenset({NETWORKS_ANNOTATION, DEFAULT_NETWORK, "value", "multus", "kind", "provider"})
"""``_of_object`` finds nothing in an object without one of these keys."""
_WORDS: Final = (b"cncf", b"multus", b"networkName", b"kubevirt", *map(str.encode, _MIGRATION_NETWORKS))
"""A document with a request has one of these."""
_COPIES: Final = ("managedFields", "kubectl.kubernetes.io/last-applied-configuration")
"""These keys hold copies of the object's own fields, which would be found a second time."""
_DESCRIPTIONS: Final = ("openAPIV3Schema", "validate", "match", "exclude")
"""Under these keys, schemas and admission policies describe the annotation without setting it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Mention:
    """One request for networks in a document."""

    path: str
    value: Any
    """Has the syntax of the annotation, if it is valid."""
    parents: tuple[JsonObject, ...] = ()
    """The objects around it, from the document inwards."""
    program: str = ""
    """The program, such as KubeVirt, that writes the annotation from this field."""
    replaces_eth0: bool = False
    is_template: bool = False
    """Whether the value was cut out of text that is not YAML until it is rendered."""

    @property
    def namespace(self) -> str:
        """The namespace of its pods, or "" if the document leaves it to Kustomize or Helm."""
        return namespace_of(self.parents)

    def located(self, fault: Fault) -> Fault:
        """Return an error or note about this request's value, with its location in the document.

        The annotation's parser calls the value "networks", as in ``networks[0].ips``. That word is replaced by this
        mention's path. A fault with any other path is located at the mention as a whole.
        """
        place = fault.location or fault.path
        rest = place.removeprefix("networks") if place.startswith("networks") else ""
        return replace(fault, location=self.path + rest)


def namespace_of(parents: Sequence[JsonObject]) -> str:
    """Return the namespace of the pods that the innermost of these objects describes, or ""."""
    for parent in reversed(parents):
        of_flux = text_at(parent, "spec", "targetNamespace")
        of_argo = text_at(parent, "spec", "destination", "namespace")
        # These live in their controller's namespace, and deploy to others.
        deploys_elsewhere = parent.get("kind") in ("Application", "ApplicationSet", "Kustomization", "HelmChart")
        own = "" if deploys_elsewhere else text_at(parent, "metadata", "namespace")
        if namespace := of_flux or of_argo or own:
            return namespace if re.fullmatch(r"[a-z0-9-]+", namespace) else ""
    return ""


def may_have(document: JsonObject) -> bool:
    """Return False if ``find`` would yield nothing, in a small part of its time."""
    try:
        text = msgspec.json.encode(document)
    except TypeError, ValueError, RecursionError:
        return True
    return any(word in text for word in _WORDS)


def find(value: Any, path: str = "", parents: tuple[JsonObject, ...] = ()) -> Iterator[Mention]:
    """Yield the requests in a document, or in the text of a file."""
    if isinstance(value, dict):
        parents = (*parents, value)
        prefix = f"{path}." if path else ""
        for mention in () if _REQUEST_KEYS.isdisjoint(value) else _of_object(value):
            # A value such as {"type": "string"} is a JSON schema that describes the key, and requests nothing.
            is_schema = bool(text_at(mention.value, "type"))
            if mention.value and not is_schema:
                yield replace(mention, path=prefix + mention.path, parents=parents)
        for key, child in value.items():
            if key not in _COPIES and key not in _DESCRIPTIONS:
                yield from find(child, f"{prefix}{key}", parents)
    elif isinstance(value, list):
        for index, child in enumerate(value):
            yield from find(child, f"{path}[{index}]", parents)
    elif isinstance(value, str) and _ANY_REQUEST.search(value):
        yield from _of_text(value, path, parents)


def _of_object(value: JsonObject) -> Iterator[Mention]:
    """Yield the requests in the keys of this one object, with paths that are relative to it."""
    for key in (NETWORKS_ANNOTATION, DEFAULT_NETWORK):
        if key in value:
            yield Mention(path=key, value=value[key], replaces_eth0=key == DEFAULT_NETWORK)

    if "value" in value and value.get("op") not in ("test", "remove"):
        # An operation of a JSON patch, or one of Argo CD's Helm parameters.
        # A patch writes "/" within a key as "~1", and Helm puts a backslash before each dot.
        target = (text_at(value, "path") or text_at(value, "name")).replace("~1", "/").replace("\\", "")
        if target.rstrip('"').endswith(NETWORKS_ANNOTATION):
            yield Mention(path="value", value=value["value"])

    if name := text_at(value, "multus", "networkName"):
        is_default = value["multus"].get("default") is True
        yield Mention(path="multus.networkName", value=name, program="KubeVirt", replaces_eth0=is_default)
    migration_field = _MIGRATION_NETWORKS.get(text_at(value, "kind"))
    if migration_field and text_at(value, *migration_field):
        yield Mention(path=".".join(migration_field), value=text_at(value, *migration_field), program="virt-operator")
    if value.get("provider") == "multus":
        for role, selector in object_at(value, "selectors").items():
            # Rook also takes a single JSON object. The annotation's syntax needs a list around it.
            listed = f"[{selector}]" if isinstance(selector, str) and selector.startswith("{") else selector
            yield Mention(path=f"selectors.{role}", value=listed, program="Rook")


def _of_text(text: str, path: str, parents: tuple[JsonObject, ...]) -> Iterator[Mention]:
    """Yield the requests in a string: parse it as YAML if possible, and otherwise search it for the key."""
    try:
        parsed = [part for part in documents.parse(as_utf8(text).encode()) if isinstance(part, dict | list)]
    except documents.DocumentError:
        parsed = []
    for document in parsed:
        yield from find(document, path, parents)
    if not parsed:
        for match in _KEY_IN_TEXT.finditer(text):
            yield Mention(path=path, value=match["value"], parents=parents, is_template=True)
