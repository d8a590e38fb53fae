"""Find the problems for which ``kubectl apply`` would reject a manifest, and word them for its author.

``problems`` is the entry point. It covers the kinds of resource.k8s.io, and the claims and resources of pods and of
workloads' pod templates. To the API server's errors it adds hints for misspelt and misplaced fields. For the pod
template of a custom resource, callers use ``completed`` and then ``pod_problems``.
"""

from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Final

from dragoman_allocator import conversion
from dragoman_allocator.decode import decode
from dragoman_allocator.errors import InvalidInput, InvalidMember
from dragoman_allocator.features import Features
from dragoman_allocator.objects import Pod
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import FieldError, check, pod_spec, unknown_fields
from dragoman_allocator.validation.reading import UnknownKind
from dragoman_allocator.validation.types import GROUP, KINDS

POD_TEMPLATES: Final = {
    **dict.fromkeys(("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job"), "spec.template"),
    "CronJob": "spec.jobTemplate.spec.template",
}
"""Where each kind of workload keeps its pod template."""
DRA_KINDS: Final = KINDS["v1"] | KINDS["v1alpha3"]


@dataclass(frozen=True, slots=True)
class Problem:
    """One reason for which a manifest would be rejected."""

    path: str
    text: str
    unknown: bool = False
    """Whether the problem is a field that this release does not have, which a later one might."""

    def __str__(self) -> str:
        return f"{self.path}: {self.text}" if self.path else self.text


def problems(body: JsonObject, features: Features | None = None, *, admin: bool = True) -> list[Problem]:
    """Check a manifest as on create, unknown fields first. ``status`` and objects of other kinds are not checked.

    ``admin`` says whether the namespace allows admin access.
    """
    if problem := header_problem(body):
        return [problem]
    if prefix_and_pod := pod_of(body):
        prefix, pod = prefix_and_pod
        return [*_beside_template(body, prefix), *pod_problems(pod, prefix)]
    if str(body.get("apiVersion")).startswith(f"{GROUP}/"):
        return _dra_problems(body, features, admin=admin)
    return []


def header_problem(body: JsonObject) -> Problem | None:
    """Return what is wrong with ``apiVersion`` or ``kind`` of an object that is meant to be a pod or a DRA object."""
    for field in ("kind", "apiVersion"):
        if not isinstance(body.get(field), str):
            written = unknown_fields.closest(field, body.keys() - {field})
            return Problem(written, f"did you mean {field}?") if written else Problem(field, "is required")
    return _type_problem(body["apiVersion"], body["kind"])


@lru_cache(maxsize=256)
def _type_problem(version: str, kind: str) -> Problem | None:
    """Return what is wrong with a version and kind, if they are or resemble those of a pod or a DRA object."""
    # ``cutoff`` is how similar a name must be, from 0 to 1, to count as a misspelling.
    group = version.rpartition("/")[0]
    if group and not unknown_fields.closest(group, [GROUP], cutoff=0.9):
        return None  # other groups have their own kinds with these names

    intended_kind = unknown_fields.closest(kind, [*DRA_KINDS, "Pod"], cutoff=0.85)
    if not group and not intended_kind:
        return None  # another kind of the core group

    versions = ["v1"] if intended_kind == "Pod" else sorted(conversion.VERSIONS)
    if version not in versions:
        return Problem("apiVersion", f"{version} is not known, only {', '.join(versions)}")
    if kind != intended_kind:
        hint = f"; did you mean {intended_kind}?" if intended_kind else ""
        return Problem("kind", f"{version} has no kind {kind}{hint}")
    return None


def pod_of(body: JsonObject) -> tuple[str, JsonObject] | None:
    """Return a pod itself or a workload's pod template, with the prefix of its paths; None for other objects."""
    version, kind = body.get("apiVersion"), str(body.get("kind"))
    if (version, kind) == ("v1", "Pod"):
        return "", body
    if version not in ("apps/v1", "batch/v1") or kind not in POD_TEMPLATES:
        return None

    template: Any = body
    for step in POD_TEMPLATES[kind].split("."):
        template = template.get(step) if isinstance(template, dict) else None
    return (f"{POD_TEMPLATES[kind]}.", template) if isinstance(template, dict) else None


def _beside_template(body: JsonObject, prefix: str) -> list[Problem]:
    """Report ``resourceClaims`` in a workload's own spec, instead of in its pod template."""
    if prefix and "resourceClaims" in body["spec"]:
        text = f"unknown field (it belongs at {prefix}spec.resourceClaims)"
        return [Problem("spec.resourceClaims", text, unknown=True)]
    return []


def completed(template: JsonObject) -> JsonObject:
    """Return the pod template of a custom resource as a pod that can be checked.

    Such a template may be partial, because the resource's controller completes it. So this adds a container if there
    is none, and a name to each container that lacks one. The template may also have fields that only the controller
    knows. These are left out, unless they look like misspelt fields of a pod.
    """
    fields = pod_spec.FIELDS["PodSpec"]
    spec = {key: value for key, value in template["spec"].items() if unknown_fields.closest(key, fields, cutoff=0.9)}
    spec["containers"] = spec.get("containers") or [{}]
    for key in ("containers", "initContainers"):
        containers = spec.get(key)
        if isinstance(containers, list) and all(isinstance(container, dict) for container in containers):
            spec[key] = [{"name": f"{key.lower()}-{index}", **container} for index, container in enumerate(containers)]
    return {"metadata": template.get("metadata"), "spec": spec}


def pod_problems(pod: JsonObject, prefix: str = "") -> list[Problem]:
    """Check a pod or a pod template. ``prefix`` goes before each path."""
    errors = [_unknown("Pod", "v1", path) for path in unknown_fields.of_pod(pod)]
    try:
        errors += map(_problem, pod_spec.check(decode(Pod, {"spec": pod.get("spec")}).spec))
    except InvalidMember as error:
        errors.append(Problem(error.at, error.what))
    except InvalidInput as error:
        errors.append(Problem("spec", str(error)))
    return [Problem(prefix + problem.path, problem.text, problem.unknown) for problem in errors]


def _dra_problems(body: JsonObject, features: Features | None, *, admin: bool) -> list[Problem]:
    kind, version = body["kind"], body["apiVersion"].rpartition("/")[2]
    body = {name: value for name, value in body.items() if name != "status"}
    try:
        # Only old clusters have claims, slices and classes in v1alpha3. They are checked as the next version.
        if version == "v1alpha3" and kind not in KINDS[version]:
            body, version = conversion.to_v1beta1(kind, body), "v1beta1"
        report = check(_as_submitted(body), features=features, admin=admin)
    except UnknownKind as error:
        return [Problem("", error.summary)]
    except InvalidInput as error:
        return [Problem("", str(error))]
    return [*(_unknown(kind, version, path) for path in report.unknown), *map(_problem, report.errors)]


def _as_submitted(body: JsonObject) -> JsonObject:
    """Fill in the namespace and the generated name, as kubectl and the API server do before validation."""
    metadata = body.get("metadata") or {}
    if not isinstance(metadata, dict):
        return body

    namespace = ""
    if body["kind"].startswith("ResourceClaim"):  # only claims and their templates are namespaced
        namespace = metadata.get("namespace") or "default"
    metadata = {**metadata, "namespace": namespace}
    prefix = metadata.get("generateName")
    # A caller may have put the prefix in place of the missing name, to be able to refer to the object.
    if prefix and metadata.get("name") in (None, "", prefix):
        metadata["name"] = f"{prefix}x"  # "x" stands for the random suffix that the API server appends
    return {**body, "metadata": metadata}


def _unknown(kind: str, version: str, path: str) -> Problem:
    hint = unknown_fields.hint(kind, version, path)
    return Problem(path, f"unknown field ({hint})" if hint else "unknown field", unknown=True)


def _problem(error: FieldError) -> Problem:
    return Problem(error.field, error.message)
