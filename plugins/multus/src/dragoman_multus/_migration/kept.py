"""Keeps a Multus definition in the output of ``dragoman multus convert -f`` while anything in the input still names it.

A ``Result`` is the conversion of one input document: its ``manifest`` is the original, ``objects`` are printed in its
place, and ``network`` is set if it is a definition.

Flux and Argo CD delete what leaves a repository, so a dropped definition is a deleted network. A definition that stays
is printed in place of the objects generated from it, because the controller would refuse it beside those objects. Its
workloads then keep their annotation, so their other definitions stay too, and so on. In doubt a definition stays: a
namespace that is not written matches any, and so does a name that is a variable.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.json_access import text_at
from dragoman_kit.wording import some
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._json.syntax_faults import unrendered
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._migration.convert import DEFINITION, Result
from dragoman_multus._pod import mentions
from dragoman_multus._pod.annotation import parse_annotation

_ANY: Final = ""
"""As a name or a namespace, it matches every one."""
_WORD: Final = re.compile(r"(?:([a-z0-9-]{1,63})/)?([a-z0-9][a-z0-9.-]*)")
"""A word that could be a definition's name, with an optional ``namespace/`` before it."""
_NAME_IN_JSON: Final = re.compile(r'"name"\s*:\s*"?([^",]*)')
_NAMING_FIELD: Final = re.compile(
    r"netAttachDefName$|liveMigrationConfig\.network$|storageNetwork$|endpointNetworkForRWXVolume$|default-setting\.yaml$"
    r"|(?:multus\w*|networkAttachment\w*)(?:\[\d+\])?(?:\.(?:name|networks?)(?:\[\d+\])?)*$"
)
"""Where dra-driver-sriov, KubeVirt's operator, Longhorn and charts name a definition."""


@dataclass(frozen=True, slots=True)
class _Use:
    """A place in a document that names a network."""

    network: NetworkName
    manifest: Manifest
    path: str

    def means(self, definition: Result) -> bool:
        """Return whether this place may name the definition."""
        if not definition.network or self.network.name not in (_ANY, definition.network.name.name):
            return False
        has_namespace = bool(text_at(definition.manifest.body, "metadata", "namespace"))
        return not has_namespace or self.network.namespace in (_ANY, definition.network.name.namespace)

    def __str__(self) -> str:
        place = self.manifest.place(Fault(self.path, ""))
        return place if self.network.name else f"{place} (perhaps, through a variable)"


def keep_named(results: Sequence[Result], others: Sequence[Manifest]) -> list[Result]:
    """Return the results, with the conversions undone that would break a remaining user of a definition.

    ``others`` are further input documents, which may name definitions but are not part of the output.
    """
    final = list(results)
    definitions = {index: result for index, result in enumerate(results) if result.network}

    # ``uses`` are the places that still name a network after the conversion. ``converted`` has, for each converted
    # workload by its index, the places that would name one again if its conversion were undone.
    uses = [use for manifest in others for use in _uses(manifest, manifest.body)]
    converted: dict[int, list[_Use]] = {}
    for index, result in enumerate(results):
        if index not in definitions:
            uses += (use for body in result.objects for use in _uses(result.manifest, body))
            was_replaced = result.manifest.body not in result.objects
            if result.concerns_multus and not result.errors and was_replaced:
                converted[index] = list(_uses(result.manifest, result.manifest.body))

    # Each round keeps the definitions that are named, and then restores the workloads that use them. Those name
    # further definitions for the next round.
    while uses:
        kept = []
        for index, definition in list(definitions.items()):
            if places := list(dict.fromkeys(str(use) for use in uses if use.means(definition))):
                reason = f"stays, because it is still named in {some(places)}; serve it with multus.namespaces"
                final[index] = _unchanged(definition, reason, definition.notes)
                kept.append(definitions.pop(index))

        uses = []
        for index, its_uses in list(converted.items()):
            names = {use.network.name for use in its_uses if any(map(use.means, kept))}
            if names:
                final[index] = _unchanged(results[index], f"keeps its annotation, because {min(names)} stays")
                uses += converted.pop(index)
    return final


def _unchanged(result: Result, reason: str, notes: Sequence[Fault] = ()) -> Result:
    return replace(result, objects=[result.manifest.body], notes=[Fault("", reason), *notes])


def _uses(manifest: Manifest, body: JsonObject) -> Iterator[_Use]:
    """Yield the places in ``body`` that name a network: annotations, and the fields of programs that are known."""
    for mention in mentions.find(body):
        yield from (_Use(name, manifest, mention.path) for name in _networks(mention))
    for path, part in nested_objects(body):
        for key, value in part.items():
            is_longhorn_setting = key == "value" and part.get("kind") == "Setting"
            if isinstance(value, str | list) and (is_longhorn_setting or _NAMING_FIELD.search(f"{path}{key}")):
                yield from (_Use(name, manifest, f"{path}{key}") for name in _words(str(value)))
    # A second version of a definition, as in an overlay, is printed as it is.
    name = text_at(body, "metadata", "name")
    if body.get("kind") == DEFINITION and name:
        yield _Use(NetworkName(text_at(body, "metadata", "namespace"), name), manifest, "metadata.name")


def _networks(mention: mentions.Mention) -> list[NetworkName]:
    """Return the networks that an annotation names, or that it may name if it is invalid or a template."""
    text = str(mention.value)
    try:
        return [attachment.network for attachment in parse_annotation(text, mention.namespace)]
    except InvalidConfig:
        names = _NAME_IN_JSON.findall(text) or [text]
        if any(unrendered(name) or "{{" in name for name in names):
            return [NetworkName(_ANY, _ANY)]
        return _words(text)


def _words(text: str) -> list[NetworkName]:
    return [NetworkName(namespace, name) for namespace, name in _WORD.findall(text)]
