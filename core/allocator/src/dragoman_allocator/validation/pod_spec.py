"""Validate the parts of a pod spec that decide which devices it gets: claims and resources (core/v1 of 1.38).

``manifests`` uses this for pods and pod templates. ``FIELDS`` lists a pod's field names, to find misspelt ones.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Final

from dragoman_allocator import names, quantity
from dragoman_allocator.objects.pods import PodClaim, PodSpec, ResourceRequirements
from dragoman_allocator.validation.errors import FieldError, complaints, duplicate, forbidden, invalid, required

_FIELDS: Final = {
    "Pod": "apiVersion kind metadata:ObjectMeta spec:PodSpec status",
    "PodSpec": """
        activeDeadlineSeconds affinity automountServiceAccountToken containers:Container dnsConfig dnsPolicy
        enableServiceLinks ephemeralContainers evictionResponders hostAliases hostIPC hostNetwork hostPID hostUsers
        hostname hostnameOverride imagePullSecrets initContainers:Container nodeName nodeSelector os overhead podNetwork
        preemptionPolicy priority priorityClassName readinessGates resourceClaims:PodClaim resources:Resources
        restartPolicy runtimeClassName schedulerName schedulingGates schedulingGroup securityContext serviceAccount
        serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain terminationGracePeriodSeconds tolerations
        topologySpreadConstraints volumes workloadRef""",
    "Container": """
        args command env envFrom hostCgroupNamespace image imagePullPolicy lifecycle livenessProbe name ports
        readinessProbe resizePolicy resources:Resources restartPolicy restartPolicyRules securityContext startupProbe
        stdin stdinOnce terminationMessagePath terminationMessagePolicy tty volumeDevices volumeMounts workingDir""",
    "Resources": "claims:ContainerClaim limits requests",
    "ContainerClaim": "name request",
    "PodClaim": "name resourceClaimName resourceClaimTemplateName",
}
"""The field names of each struct, separated by blanks. ``field:Struct`` means that the field holds that struct."""
FIELDS: Final[Mapping[str, Mapping[str, str]]] = {
    struct: {field.partition(":")[0]: field.partition(":")[2] for field in fields.split()}
    for struct, fields in _FIELDS.items()
}
"""``_FIELDS`` parsed: by struct, each field and the struct that it holds, or "" if its content is not checked."""


def check(spec: PodSpec) -> Iterator[FieldError]:
    """Yield errors in claims and resources, with paths that start at ``spec``."""
    declared: set[str] = set()
    for index, claim in enumerate(spec.resource_claims or ()):
        path = f"spec.resourceClaims[{index}]"
        if claim.name in declared:
            yield duplicate(f"{path}.name", claim.name)
        declared.add(claim.name)
        yield from _pod_claim(claim, path)

    if not spec.containers:
        yield required("spec.containers")
    if spec.resources is not None and spec.resources.claims:
        yield forbidden("spec.resources.claims", "only a container's resources can name claims")

    seen: set[str] = set()
    for field, containers in (("containers", spec.containers), ("initContainers", spec.init_containers)):
        for index, container in enumerate(containers or ()):
            path = f"spec.{field}[{index}]"
            if container.name in seen:
                yield duplicate(f"{path}.name", container.name)
            seen.add(container.name)
            yield from _name(container.name, f"{path}.name")
            yield from _container_claims(container.resources, declared, f"{path}.resources.claims")
            yield from _amounts(container.resources, f"{path}.resources")


def _name(name: str, path: str) -> list[FieldError]:
    return complaints(path, name, names.label(name)) if name else [required(path)]


def _pod_claim(claim: PodClaim, path: str) -> Iterator[FieldError]:
    yield from _name(claim.name, f"{path}.name")
    sources = {
        "resourceClaimName": claim.resource_claim_name,
        "resourceClaimTemplateName": claim.resource_claim_template_name,
    }
    set_sources = {field: name for field, name in sources.items() if name is not None}
    if len(set_sources) != 1:
        yield invalid(path, claim.name, f"must set exactly one of {' and '.join(sources)}")
    for field, name in set_sources.items():
        yield from complaints(f"{path}.{field}", name, names.subdomain(name))


def _container_claims(resources: ResourceRequirements, declared: Collection[str], path: str) -> Iterator[FieldError]:
    requests_by_claim: dict[str, set[str]] = {}
    for index, claim in enumerate(resources.claims or ()):
        # An entry whose request is "" stands for all requests of the claim, so it overlaps with any other entry for
        # that claim. Two entries that name requests overlap only if they name the same one.
        earlier_requests = requests_by_claim.setdefault(claim.name, set())
        if claim.request:
            overlaps = "" in earlier_requests or claim.request in earlier_requests
        else:
            overlaps = bool(earlier_requests)
        if overlaps:
            yield duplicate(f"{path}[{index}]", claim.name)
        earlier_requests.add(claim.request)

        if claim.name not in declared:
            choices = ", ".join(sorted(declared)) or "it is empty"
            yield invalid(f"{path}[{index}]", claim.name, f"must be a name in spec.resourceClaims ({choices})")
        if claim.request:
            yield from _name(claim.request, f"{path}[{index}].request")


def _amounts(resources: ResourceRequirements, path: str) -> Iterator[FieldError]:
    limits: dict[str, quantity.Quantity] = {}
    for field, amounts in (("limits", resources.limits), ("requests", resources.requests)):
        for name, raw in (amounts or {}).items():
            at = f"{path}.{field}[{name}]"
            try:
                amount = quantity.parse(raw)
            except quantity.InvalidQuantity as error:
                yield invalid(at, raw, str(error))
                continue

            if field == "limits":
                limits[name] = amount
            if problem := _amount_problem(name, amount, limits.get(name)):
                yield invalid(at, amount.text, problem)


def _amount_problem(name: str, amount: quantity.Quantity, limit: quantity.Quantity | None) -> str:
    """Return what is wrong with an amount of a resource, or ""."""
    is_standard = name in ("cpu", "memory", "ephemeral-storage") or name.startswith("hugepages-")
    if not is_standard and "/" not in name:
        return "the name must be a standard resource or have a domain, such as example.com/nic"
    if amount.sign < 0:
        return "must not be negative"
    if not names.extended_resource(name):
        return f"must not exceed the limit of {limit.text}" if limit is not None and amount > limit else ""
    if amount != quantity.parse(amount.units):  # ``units`` is the amount rounded up to a whole number
        return "must be an integer"
    return "an extended resource needs a limit that is equal to its request" if limit is None or amount != limit else ""
