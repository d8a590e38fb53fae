"""Decides what in a Git repository can *move* from Multus to Dragoman, with its definitions and annotations unchanged.

Files say less than a cluster. Kustomize or Helm may set a namespace, fill in a variable, or choose one of several
versions of a definition. So a verdict can be yes, no or unknown. A folder has the namespace that Flux gives it.
Elsewhere, a definition without a namespace gets the one in which its users look for it, or else ``UNSET``. Each version
of a definition is judged by itself, and a workload against all of them.

The verdicts build on a trial conversion of the files, which gives each object a ``Result`` with errors and notes.
A ``Mention`` is a place in a document that asks for networks, and an ``Attachment`` is one network that it names.
``unrendered`` finds a template's variable in a text.
"""

import contextlib
import itertools
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import object_at, text_at
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._definition.sriov_networks import PLUGINS
from dragoman_multus._json.syntax_faults import unrendered
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._migration import convert, pod_notes
from dragoman_multus._migration.convert import DEFINITION, Options, Result
from dragoman_multus._migration.layout import Layout
from dragoman_multus._migration.repository import Repository, text_of
from dragoman_multus._pod import doubled, mentions
from dragoman_multus._pod.annotation import Attachment, parse_annotation
from dragoman_multus._pod.claims import claim_spec
from dragoman_multus._pod.mentions import Mention

UNSET: Final = "namespace-is-unset"
"""Stands for a namespace that the files do not show. It must be a valid name."""

_KIND_IN_TEXT: Final = re.compile(rf"""^[^#\n]*\bkind"?: *["']?{DEFINITION}\b""", re.MULTILINE)
"""A line of unparsed text, outside a comment, that has ``kind: NetworkAttachmentDefinition``."""
_MAX_COMBINATIONS: Final = 64
"""The most combinations of its definitions' versions that are checked for one workload."""
_NEEDS_RENDERING: Final = "is a template, or invalid YAML"
_KUBEVIRT: Final = "a virtual machine gets a hot-plugged interface through a live migration after the move"


class Use(NamedTuple):
    """A workload's use of one version of a definition."""

    definition: Verdict
    namespace: str | None
    """The namespace of the pods, or None if it is that of the definition."""


@dataclass(slots=True)
class Verdict:
    """Whether one document can move to Dragoman, and why not."""

    manifest: Manifest
    namespace: str
    errors: list[str] = field(default_factory=list)
    """What keeps the document from moving."""
    doubts: list[str] = field(default_factory=list)
    """What the files leave open."""
    notes: list[Fault] = field(default_factory=list)
    defines: NetworkName | None = None
    """For a definition: its name."""
    network: Network | None = None
    """For a definition that can move: its translation."""
    uses: list[Use] = field(default_factory=list)
    """For a workload: the definitions that it may mean."""

    @property
    def can_move(self) -> bool | None:
        """Whether the document can move, or None if the files do not show it."""
        if self.errors:
            return False
        return None if self.doubts else True


class Assessment:
    """Judges a whole repository when it is created. ``verdicts`` has the results, definitions first."""

    def __init__(self, repository: Repository, options: Options) -> None:
        self._options = options
        self._other_drivers = doubled.OtherDrivers([manifest.body for manifest in repository.objects])
        self.definitions: dict[NetworkName, list[Verdict]] = defaultdict(list)
        """The verdict on each version of each definition."""
        self.inferred: list[NetworkName] = []
        """The definitions whose namespace was taken from the workloads that name them."""
        self.layout = Layout(repository)

        # Settle the namespaces. ``layout`` knows those that Flux sets, and the workloads show where they look.
        applied = [*map(self._as_applied, repository.objects), *repository.others]
        requests = [list(mentions.find(manifest.body)) for manifest in applied]
        unparsed = repository.unread
        unparsed_requests = [list(mentions.find(manifest.body)) for manifest in unparsed]
        self._sought = self._sought_namespaces([*applied, *unparsed], [*requests, *unparsed_requests])
        placed = [self._placed(manifest) for manifest in applied]

        # Judge the definitions first, because a workload inherits from their verdicts.
        self.results = convert.convert(placed, options)
        self.verdicts = [self._definition(result) for result in self.results if _is_definition(result)]
        for result, its_requests in zip(self.results, requests, strict=True):
            if _is_definition(result):
                continue
            if verdict := self._other(result, its_requests):
                self.verdicts.append(verdict)

        # An unparsed document that seems to concern Multus gets the verdict "unknown".
        for manifest, its_requests in zip(unparsed, unparsed_requests, strict=True):
            if its_requests or _is_definition_text(text_of(manifest)):
                self.verdicts.append(Verdict(manifest, self._default_namespace(manifest), doubts=[_NEEDS_RENDERING]))

    def _as_applied(self, manifest: Manifest) -> Manifest:
        """Return a manifest as Flux applies it: ``targetNamespace`` overrides an object's own namespace."""
        namespace = self.layout.namespace(manifest)
        return _in_namespace(manifest, namespace) if namespace else manifest

    def _sought_namespaces(
        self, documents: Sequence[Manifest], requests: Sequence[Sequence[Mention]]
    ) -> dict[str, set[str]]:
        """Return, for each name of a definition, the namespaces in which workloads look for it."""
        sought: dict[str, set[str]] = defaultdict(set)
        for manifest, its_requests in zip(documents, requests, strict=True):
            for mention in its_requests:
                namespace = mention.namespace or self._default_namespace(manifest)
                with contextlib.suppress(InvalidConfig):
                    for attachment in parse_annotation(str(mention.value), namespace):
                        sought[attachment.network.name].add(attachment.network.namespace)
        return sought

    def _placed(self, manifest: Manifest) -> Manifest:
        """Give a definition without a namespace the one in which all its users look for it, if there is one."""
        body, name = manifest.body, text_at(manifest.body, "metadata", "name")
        if body.get("kind") != DEFINITION or self._namespace(body) != UNSET:
            return manifest
        namespaces = self._sought[name] - {UNSET}
        if len(namespaces) != 1:
            return manifest

        (namespace,) = namespaces
        self.inferred.append(NetworkName(namespace, name))
        return _in_namespace(manifest, namespace)

    def _default_namespace(self, manifest: Manifest) -> str:
        return self.layout.namespace(manifest) or self._options.namespace

    def _namespace(self, body: JsonObject) -> str:
        return text_at(body, "metadata", "namespace") or self._options.namespace

    def _definition(self, result: Result) -> Verdict:
        """Return the verdict on one version of a definition, and add it to ``definitions``."""
        body = result.manifest.body
        # The error may only be that the input has another version of this definition, so convert it again alone.
        if result.errors:
            (result,) = convert.convert([result.manifest], self._options)

        # A SriovNetwork can name the namespace of the definition that it generates.
        namespace = text_at(body, "spec", "networkNamespace") or self._namespace(body)
        name = NetworkName(UNSET if unrendered(namespace) else namespace, text_at(body, "metadata", "name"))
        verdict = Verdict(result.manifest, name.namespace, notes=[*result.notes], defines=name, network=result.network)
        has_variable = bool(unrendered(f"{namespace} {name.name} {body.get('spec')}"))
        _add_errors(verdict, result.errors, has_variable=has_variable)
        self.definitions[name].append(verdict)
        return verdict

    def _other(self, result: Result, requests: Sequence[Mention]) -> Verdict | None:
        """Return the verdict on a document that is no definition, or None if it does not concern Multus."""
        body = result.manifest.body
        verdict = Verdict(result.manifest, self._namespace(body), notes=list(result.notes))
        if convert.generates_networks(body) or _holds_definition(body):
            verdict.doubts.append("generates definitions, which were not checked")
        elif reason := convert.why_unconvertible(body):
            verdict.errors.append(reason)
        elif body.get("kind") in (convert.POLICY, convert.NETWORK_POLICY, "ConfigMap") and result.concerns_multus:
            verdict.errors += map(str, result.errors)
        elif body.get("kind") == convert.QUOTA and len(result.objects) > 1:
            # The conversion has added a quota, because this one limits a resource that claims replace.
            verdict.notes = []
            verdict.errors.append("does not count claims; without --report, the output has its replacement")
        elif not requests and not verdict.notes:
            return None

        for mention in requests:
            if not _is_ignored(mention, body):
                verdict.namespace = mention.namespace or self._default_namespace(result.manifest)
                self._request(mention, verdict)
        return verdict

    def _request(self, mention: Mention, verdict: Verdict) -> None:
        """Judge one place where a document asks for networks, and add the result to the document's verdict."""
        if mention.is_template:
            verdict.doubts.append(f"{mention.path} {_NEEDS_RENDERING}")
        elif mention.replaces_eth0:
            verdict.errors.append("Dragoman adds links, and cannot replace the pod's eth0")
        elif not isinstance(mention.value, str):
            verdict.doubts.append("the annotation is not a string")
        else:
            try:
                self._attachments(parse_annotation(mention.value, verdict.namespace), mention, verdict)
            except InvalidConfig as error:
                _add_errors(verdict, error.faults, has_variable=bool(unrendered(mention.value)))
        if mention.program == "KubeVirt":
            verdict.notes.append(Fault("", _KUBEVIRT))

    def _attachments(self, attachments: Sequence[Attachment], mention: Mention, verdict: Verdict) -> None:
        """Add the notes for each combination of the definitions' versions to a verdict. Raises ``InvalidConfig``."""
        names = list(dict.fromkeys(attachment.network for attachment in attachments))
        versions = [self._versions(name, verdict) for name in names]
        body = verdict.manifest.body

        for chosen in itertools.islice(itertools.product(*versions), _MAX_COMBINATIONS):
            networks = dict(zip(names, chosen, strict=True))
            verdict.notes += claim_spec(attachments, networks, self._options.driver).notes
            # Notes on replaced limits come from the trial conversion, so no resource counts as replaced here.
            verdict.notes += pod_notes.find(
                body, verdict.namespace, networks, is_replaced=lambda _: False, other_drivers=self._other_drivers
            )
            # A chart that starts a new pod before it stops the old one would have a fixed MAC in use twice.
            if doubled.chart_surges(mention):
                for index, attachment in enumerate(attachments):
                    if message := doubled.fixed_mac(attachment, networks[attachment.network]):
                        verdict.notes.append(ConfigWarning(f"networks[{index}]", message))

    def _versions(self, name: NetworkName, user: Verdict) -> list[Network]:
        """Return the translations that a name may mean, and add to the user's verdict what it inherits from them."""
        meant = [name] if name in self.definitions else list(self._namesakes(name))
        versions = [verdict for own in meant for verdict in self.definitions[own]]
        # Without a namespace in the annotation, the pods are wherever the definition is.
        user.uses += (Use(version, None if name.namespace == UNSET else user.namespace) for version in versions)
        if not versions:
            user.doubts.append(f"{name} is not among the definitions")
        elif all(verdict.errors for verdict in versions):
            user.errors.append(f"{name} cannot move")
        elif not all(verdict.can_move for verdict in versions):
            user.doubts.append(f"depends on {name}")
        return [verdict.network for verdict in versions if verdict.network]

    def _namesakes(self, name: NetworkName) -> Iterator[NetworkName]:
        """Yield the definitions of the same name that may be meant, because one of the two namespaces is unknown."""
        return (own for own in self.definitions if own.name == name.name and UNSET in (own.namespace, name.namespace))


def _add_errors(verdict: Verdict, errors: Iterable[Fault], *, has_variable: bool) -> None:
    """Add errors to a verdict. They are only doubts if they may go away once a template's variable is filled in."""
    if has_variable:
        verdict.doubts += map(str, errors)
    else:
        verdict.errors += map(str, errors)


def _in_namespace(manifest: Manifest, namespace: str) -> Manifest:
    metadata = object_at(manifest.body, "metadata") | {"namespace": namespace}
    return replace(manifest, body=manifest.body | {"metadata": metadata})


def _is_definition(result: Result) -> bool:
    return result.manifest.body.get("kind") in (DEFINITION, *PLUGINS)


def _holds_definition(body: JsonObject) -> bool:
    """Recognize a definition among a chart's extra objects, or in a patch."""
    for _, part in nested_objects(body):
        if (part.get("kind") == DEFINITION and "spec" in part) or text_at(part, "target", "kind") == DEFINITION:
            return True
        if any(isinstance(value, str) and _is_definition_text(value) for value in part.values()):
            return True
    return False


def _is_definition_text(text: str) -> bool:
    """Return whether unparsed text has a definition. A text with ``openAPIV3Schema`` is the kind's CRD instead."""
    return DEFINITION in text and "openAPIV3Schema" not in text and _KIND_IN_TEXT.search(text) is not None


def _is_ignored(mention: Mention, body: JsonObject) -> bool:
    """Return whether Multus ignores an annotation: on a workload itself, or on a pod with ``hostNetwork``."""
    templates = [template for template in pod_templates(body) if not template.partial]
    for template in templates:
        if mention.path.startswith(template.path("metadata.annotations.")):
            return object_at(template.body, "spec").get("hostNetwork") is True
    # In a workload of a known kind, an annotation outside the pod template has no effect.
    return bool(templates)
