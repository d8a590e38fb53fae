"""Turns the command line's arguments into subjects: the pods, claims and templates to explain.

An argument names an object or a file. A workload in a file stands for the pods that it would create.

An object of an unknown kind may have a field that only looks like a pod spec. Such a pod template is called *partial*,
because the object's controller may add to it.
"""

import itertools
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from dragoman_allocator.accounting import complete
from dragoman_allocator.decode import decode
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import Pod
from dragoman_allocator.validation.manifests import completed
from dragoman_explain._input import manifest_files, object_names
from dragoman_explain._input.kueue import QUEUE_LABEL
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._model.store import Key, Unusable, key_of
from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.manifests import Manifest, note, title
from dragoman_kit.commands.workloads import PodTemplate, pod_templates
from dragoman_kit.json_access import object_at
from dragoman_kit.wording import some

_MAX_REPLICAS: Final = 1000
_TEMPLATE: Final = "ResourceClaimTemplate"


@dataclass(slots=True)
class Asked:
    """The subjects that the user asks about."""

    namespace: str
    """The namespace of subjects that name none."""
    keys: list[Key] = field(default_factory=list)
    """All subjects, in the order of the arguments."""
    new: dict[Key, Manifest] = field(default_factory=dict)
    """The manifests of the subjects that come from files."""
    beside: list[Manifest] = field(default_factory=list)
    """The other objects in those files."""
    apart: list[list[Key]] = field(default_factory=list)
    """Groups of pods that do not compete for devices with the other subjects."""
    partial: dict[Key, str] = field(default_factory=dict)
    """For each pod whose template only looks like a pod spec and may be incomplete, where that template was found."""
    _in_files: set[Key | None] = field(default_factory=set)
    """The keys of all objects in the files. The pods that stand for a workload must get other names."""

    @classmethod
    def of(cls, subjects: Sequence[str], namespace: str) -> Asked:
        """Read the subjects. ``namespace`` is the default for those that name none. Raises ``DragomanError``."""
        files = {
            text: list(manifest_files.read([Path(text)], namespace)) for text in subjects if object_names.is_file(text)
        }
        asked = cls(
            namespace,
            _in_files={key_of(manifest, namespace) for manifests in files.values() for manifest in manifests},
        )
        for text in dict.fromkeys(subjects):
            if text in files:
                asked.keys += asked._add_file(text, files[text])
            else:
                asked.keys.append(object_names.parse(text, namespace))
        return asked

    def _add_file(self, name: str, manifests: Sequence[Manifest]) -> list[Key]:
        """Add the objects of one file, and return those that are subjects."""
        subjects = [key for manifest in manifests for key in self._add(manifest)]
        if not subjects:
            raise Unusable(f"{name} has no claim, template or pod to explain: give a cluster's manifests with -f")

        # A claim template is a subject only if the file has no pod or claim. Pods that are partial do not count.
        pods_and_claims = [key for key in subjects if key.kind != _TEMPLATE]
        if all(key in self.partial for key in pods_and_claims):
            return subjects

        used = {template for key in pods_and_claims for template in _claim_templates(key, self.new[key].body)}
        if unused := [object_names.short_name(key) for key in subjects if key.kind == _TEMPLATE and key not in used]:
            note(f"{name}: not tried, because no pod in it uses them: {some(unused)}")
        return pods_and_claims

    def _add(self, manifest: Manifest) -> list[Key]:
        """Add one object of a file, and return the subjects that it is or stands for."""
        key = key_of(manifest, self.namespace)
        if key is not None and key.kind in object_names.SUBJECTS:
            self.new[key] = manifest
            return [key]

        # An object of an unknown kind may be a workload. If it has no certain pod template, it is also kept as it is.
        templates = pod_templates(manifest.body, include_missing=True) if key is None else []
        if all(template.partial for template in templates):
            self.beside.append(manifest)  # a plugin may read its kind
        return [pod for template in templates for pod in self._add_pods(manifest, template)]

    def _add_pods(self, workload: Manifest, template: PodTemplate) -> list[Key]:
        """Add the pods that one template of a workload would create, and return their keys."""
        if template.faults:
            raise Unusable(f"{workload.source}: {template.faults[0]}")
        if (count := template.count) > _MAX_REPLICAS:
            raise Unusable(f"{workload.source}: the number of pods must be between 0 and {_MAX_REPLICAS}, not {count}")

        place = f"{template.spec_path} of {title(workload.body)}"
        pod = _pod(workload.body, template)
        if reason := _why_not_tried(template, pod):
            note(f"{workload.source}: {place} is not tried: {reason}")
            return []

        keys = list(itertools.islice(self._free_keys(workload.body, template.role), count))
        for key in keys:
            metadata = pod["metadata"] | {"name": key.name, "namespace": key.namespace}
            self.new[key] = Manifest(workload.source, pod | {"metadata": metadata})
        if template.partial:
            self.partial |= dict.fromkeys(keys, place)
        # Pods that are only a guess, or that end before the others start, must not take the others' devices.
        if template.partial or template.ends_first:
            self.apart.append(keys)
        return keys

    def _free_keys(self, workload: JsonObject, role: str) -> Iterator[Key]:
        """Yield unused keys for a workload's pods. Workloads of different kinds may share a name."""
        metadata = object_at(workload, "metadata")
        name = str(metadata.get("name") or workload["kind"].lower()) + (f"-{role}" if role else "")
        for number in itertools.count():
            key = Key("Pod", str(metadata.get("namespace") or self.namespace), f"{name}-{number}")
            if key not in self.new and key not in self._in_files:
                yield key


def _pod(workload: JsonObject, template: PodTemplate) -> JsonObject:
    """Return a pod without a name. It gets the workload's label that names its Kueue queue."""
    body = completed(template.body) if template.partial else template.body
    metadata = {}
    for key in ("labels", "annotations"):
        entries = object_at(body, "metadata", key)
        metadata[key] = {name: value for name, value in entries.items() if isinstance(value, str)}
    if isinstance(queue := object_at(workload, "metadata", "labels").get(QUEUE_LABEL), str):
        metadata["labels"][QUEUE_LABEL] = queue
    return {**body, "apiVersion": "v1", "kind": "Pod", "metadata": metadata}


def _why_not_tried(template: PodTemplate, pod: JsonObject) -> str:
    """Return why no pod of this template can be tried, or "" if one can."""
    if not template.body:
        return "it is missing"
    if template.partial:
        try:
            complete(decode(Pod, pod))
            decode(PodDetails, pod | {"kind": None})
        except InvalidInput as error:
            return f"it is no valid pod spec ({error})"
    return "" if template.count else "it is scaled to 0"


def _claim_templates(key: Key, body: JsonObject) -> Iterator[Key]:
    claims = object_at(body, "spec").get("resourceClaims")
    for claim in claims if isinstance(claims, list) else ():
        match claim:
            case {"resourceClaimTemplateName": str(name)}:
                yield Key(_TEMPLATE, key.namespace, name)
