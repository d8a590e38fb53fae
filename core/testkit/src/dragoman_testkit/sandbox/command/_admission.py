"""Admission for ``dragoman sandbox apply``: refuses what an API server would, and converts older versions."""

from collections.abc import Iterator, Sequence

from dragoman_allocator import conversion, names
from dragoman_allocator.decode import decode
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import (
    DeviceClass,
    Pod,
    PoolStatusRequest,
    ResourceClaim,
    ResourceClaimTemplate,
    ResourceSlice,
    Struct,
)
from dragoman_allocator.validation.manifests import header_problem, pod_problems, problems
from dragoman_hookspecs import ConfigWarning, JsonObject
from dragoman_kit.commands.workloads import PodTemplate, pod_templates
from dragoman_kit.json_access import object_at
from dragoman_testkit.sandbox import deployments
from dragoman_testkit.sandbox.command import _kinds

_CONVERTIBLE: Sequence[type[Struct]] = (DeviceClass, ResourceClaim, ResourceClaimTemplate, ResourceSlice)


def errors(obj: JsonObject) -> Sequence[str]:
    """Return what is wrong with an object, field by field."""
    if problem := header_problem(obj):
        return [str(problem)]

    resource = _kinds.of_object(obj)
    if resource is None:
        known = ", ".join(sorted({kind.kind for kind in _kinds.KINDS}))
        return [f"the sandbox knows no such kind; it knows {known}"]
    accepted = [resource.api_version()]
    if not resource.version:  # A kind without a fixed version may come in any version of the DRA API.
        accepted += conversion.VERSIONS
    if obj["apiVersion"] not in accepted:
        return [f"apiVersion: the sandbox takes {resource.api_version()}, not {obj['apiVersion']}"]
    if not isinstance(obj.get("metadata") or {}, dict):
        return ["metadata: must be an object"]

    # The pod that the object is, or that a workload such as a Deployment creates. A partial template, which is
    # recognized only by its shape, is not checked, because its controller may add to it.
    template = next((candidate for candidate in pod_templates(obj) if not candidate.partial), None)
    try:
        return _validation_errors(obj, template) or list(_other_errors(obj, template))
    except InvalidInput as error:
        return [str(error)]


def as_stored(obj: JsonObject) -> JsonObject:
    """Return a valid object in the version that the API server stores."""
    for kind in _CONVERTIBLE:
        if kind.__name__ == obj["kind"]:
            return {**conversion.from_version(obj["apiVersion"], kind, obj), "apiVersion": f"{conversion.GROUP}/v1"}
    return obj


def describe(obj: JsonObject) -> str:
    """Return an object's kind and name for a message. The object need not be valid."""
    metadata = obj.get("metadata")
    name = (metadata.get("name") or metadata.get("generateName")) if isinstance(metadata, dict) else None
    return f"{obj.get('kind') or 'an object without kind'} {name or 'without name'}"


def _validation_errors(obj: JsonObject, template: PodTemplate | None) -> list[str]:
    """Return what the allocator library, which imitates the API server's validation, finds in an object or its pod."""
    if template is None:
        return [str(problem) for problem in problems(obj)]
    workload_errors = [str(error) for error in template.faults if not isinstance(error, ConfigWarning)]
    return workload_errors + [
        f"{template.path(problem.path)}: {problem.text}" for problem in pod_problems(template.body)
    ]


def _other_errors(obj: JsonObject, template: PodTemplate | None) -> Iterator[str]:
    """Check the fields that the sandbox reads, and that validation does not cover. Raises ``InvalidInput``."""
    metadata = obj.get("metadata") or {}
    # The "x" stands for the random characters that the server appends, since a name must not end with a hyphen.
    generated = f"{metadata['generateName']}x" if metadata.get("generateName") else ""
    yield from (f"metadata.name: {why}" for why in names.subdomain(str(metadata.get("name") or generated)))

    if obj["kind"] == deployments.RESOURCE.kind:
        if template is None:
            yield "spec.template: Required value"
        elif not _is_valid_replica_count(deployments.replicas(obj)):
            yield f"spec.replicas: must be between 0 and {deployments.MAX_REPLICAS}"
    if obj["kind"] == "ResourcePoolStatusRequest":
        decode(PoolStatusRequest, obj)  # Called only for its errors, as for the pod below.
    if template is not None:
        yield from _pod_errors(template)


def _is_valid_replica_count(count: object) -> bool:
    return type(count) is int and 0 <= count <= deployments.MAX_REPLICAS


def _pod_errors(template: PodTemplate) -> Iterator[str]:
    """Check a pod's commands, its sysctls and the times for its end."""
    pod = template.body
    prefix = template.prefix  # the pod's path within its workload
    decode(Pod, pod)
    for index, container in enumerate(pod["spec"]["containers"]):
        for key in ("command", "args"):
            if not _is_texts(container.get(key)):
                yield f"{prefix}spec.containers[{index}].{key}: must be a list of strings"
        if not _is_seconds(object_at(container, "lifecycle", "preStop", "sleep").get("seconds")):
            yield f"{prefix}spec.containers[{index}].lifecycle.preStop.sleep.seconds: must be a non-negative integer"
    if not _is_seconds(pod["spec"].get("terminationGracePeriodSeconds")):
        yield f"{prefix}spec.terminationGracePeriodSeconds: must be a non-negative integer"
    if not _has_valid_sysctls(pod["spec"].get("securityContext") or {}):
        yield f"{prefix}spec.securityContext.sysctls: must be a list of objects whose name and value are strings"


def _is_seconds(value: object) -> bool:
    return value is None or (type(value) is int and 0 <= value < 2**63)


def _has_valid_sysctls(context: object) -> bool:
    if not isinstance(context, dict):
        return False
    sysctls = context.get("sysctls") or []
    if not isinstance(sysctls, list):
        return False
    return all(isinstance(entry, dict) and _is_texts([entry.get("name"), entry.get("value", "")]) for entry in sysctls)


def _is_texts(value: object) -> bool:
    return value is None or (isinstance(value, list) and all(isinstance(item, str) for item in value))
