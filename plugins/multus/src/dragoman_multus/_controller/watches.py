"""The controller's caches."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from http import HTTPStatus
from typing import Any, Final, NamedTuple, TypeVar

from dragoman_hookspecs import Cluster, Context, JsonObject, api_path
from dragoman_kit.controllers import Index, Informer
from dragoman_kit.json_access import list_at
from dragoman_multus._controller.agents import Agents, Report, Slice
from dragoman_multus._controller.conflicts import Wire
from dragoman_multus._controller.definitions import DEFINITION_ANNOTATION, DRIVER_LABEL, Definition, evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._definition.generated import API_VERSION, DRA_VERSION
from dragoman_multus._definition.names import DEFINITIONS, NETWORKS_ANNOTATION, network_of
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._pod import link_sysctls, vf_count
from dragoman_multus._pod.admission import (
    CONVERTED_LABEL,
    LIMITS_ANNOTATION,
    POD_CLAIM,
    POD_CLAIM_NAME,
    REQUEST_ANNOTATION,
    is_longhorn,
    named_template,
    requested,
)
from dragoman_multus._pod.ipam_claims import is_virtual_machine
from dragoman_multus._pod.quotas import Quota

T = TypeVar("T")

COLLECTIONS: Final = {
    "AddressPool": f"/apis/{API_VERSION}/addresspools",
    "ConfigFragment": f"/apis/{API_VERSION}/configfragments",
    "DeviceClass": f"/apis/{DRA_VERSION}/deviceclasses",
}
"""Of the objects that a definition leads to."""
CLAIM_ANNOTATION: Final = "multus.dragoman.dev/claim-hash"

_LOCAL_QUEUES: Final = ("/apis/kueue.x-k8s.io/v1beta2/localqueues", "/apis/kueue.x-k8s.io/v1beta1/localqueues")
_SCHEDULERS_FINALIZER: Final = "resource.kubernetes.io/delete-protection"


class TemplateName(NamedTuple):
    """Names a ResourceClaimTemplate."""

    namespace: str
    name: str


class RequestText(NamedTuple):
    """The annotations from which a template is generated. Its pods have them, and so does the template."""

    networks: str
    sysctls: str

    @classmethod
    def of(cls, body: JsonObject) -> RequestText:
        """Read a pod or a template."""
        return cls(annotation(body, REQUEST_ANNOTATION), annotation(body, link_sysctls.ANNOTATION))

    @property
    def annotations(self) -> dict[str, str]:
        """What ``of`` reads."""
        return {REQUEST_ANNOTATION: self.networks} | ({link_sysctls.ANNOTATION: self.sysctls} if self.sysctls else {})


@dataclass(frozen=True, slots=True, kw_only=True)
class Claim:
    """A claim for devices of these networks. ``created`` is by the API server's clock, and sorts as text.

    ``pod_uid`` and ``version`` are set only for the claim of a converted pod that the scheduler has not taken up yet.
    ``claim_hash`` is that of its template; release 0.1.1 did not pass it on.
    """

    name: str
    uid: str
    networks: frozenset[NetworkName]
    created: str
    is_allocated: bool
    node: str = ""
    pod_uid: str = ""
    version: str = ""
    claim_hash: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A converted pod that has not ended.

    ``requested`` is what somebody has changed the networks in ``text`` to. ``limits`` were removed.
    ``for_multus`` is what Multus still finds in its annotation, if any networks are left to Multus.
    ``awaited_claim`` is the claim that its status names, as long as it waits for a node.
    """

    name: str
    uid: str
    template: TemplateName
    text: RequestText
    requested: str
    for_multus: str
    limits: tuple[str, ...]
    has_node: bool
    awaited_claim: str
    is_longhorn: bool
    is_virtual_machine: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Template:
    """A generated template. The API server adds defaults to its spec, so ``claim_hash`` stands for that."""

    name: TemplateName
    uid: str
    created: str
    text: RequestText
    claim_hash: str


class Watches:
    """All caches. Of pods and generated kinds, only labelled objects are watched.

    ``informers`` are in the order in which to start them. ``offers`` has the slices by the entries of their devices,
    and ``entries`` the definitions by the entry that offers them. ``nodes`` has all reports under the key None.
    """

    def __init__(self, cluster: Cluster, context: Context, settings: MultusSettings) -> None:
        self.informers: list[Informer[Any]] = []
        self._cluster = cluster
        self._context = context
        self._settings = settings
        self.definitions = Index[NetworkName, Definition](lambda _, each: [each.name])
        self.wires = Index[Wire, Definition](lambda _, each: each.footprint.wires if each.footprint else ())
        self.generated = {kind: Index(_owner) for kind in COLLECTIONS}
        self.claims = Index[NetworkName, Claim](lambda _, each: each.networks if each.is_allocated else ())
        self.pending_claims = Index[str, Claim](lambda _, each: [each.pod_uid] if each.pod_uid else ())
        self.templates = Index[TemplateName, Template](lambda _, each: [each.name])
        self.pods = Index[TemplateName, Pod](lambda _, each: [each.template])
        self.pods_by_uid = Index[str, Pod](lambda _, each: [each.uid])
        self.offers = Index[str, Slice](lambda _, published: published.entries)
        self.entries = Index[str, Definition](lambda _, definition: {form.entry for form in definition.forms} - {""})
        self.nodes = Index[None, Report](lambda *_: [None])
        self.agents = Agents()
        self.vf_count = {kind: Index[str, JsonObject](lambda name, _: {name} & {vf_count.NAME}) for kind in COLLECTIONS}
        self.queues = Index[str, str](lambda _, namespace: [namespace])
        self.quotas = Index[str, Quota](lambda _, each: [each.namespace])

        ours, dra = {DRIVER_LABEL: context.driver_name}, f"/apis/{DRA_VERSION}"
        self._watch(DEFINITIONS, self._definition, self.wires, self.entries, self.definitions)
        for kind, path in COLLECTIONS.items():
            self._watch(api_path(path, labels=ours), lambda body: body, self.generated[kind], self.vf_count[kind])
        read_claim = partial(_claim, driver=context.driver_name)
        self.claim_informer = self._watch(f"{dra}/resourceclaims", read_claim, self.claims, self.pending_claims)
        self._watch(api_path(f"{dra}/resourceclaimtemplates", labels=ours), _template, self.templates)
        converted = api_path("/api/v1/pods", labels={CONVERTED_LABEL: "true"})
        self._watch(
            converted, partial(_pod, multus_has_networks=bool(settings.left_to_multus)), self.pods, self.pods_by_uid
        )
        slices = api_path(f"{dra}/resourceslices", fields={"spec.driver": context.driver_name})
        self._watch(slices, Slice.of, self.offers, self.agents.slices)
        reports = f"/apis/{API_VERSION}/nodereports"
        node_informer = self._watch(
            reports, lambda body: Report.of(body, context.driver_name), self.nodes, self.agents.reports, optional=True
        )
        # The sandbox has no quotas.
        self.quota_informer = self._watch("/api/v1/resourcequotas", Quota.of, self.quotas, optional=True)
        self.queue_informer = Informer(
            cluster,
            *_LOCAL_QUEUES,
            transform=lambda body: str(body["metadata"]["namespace"]),
            indexes=[self.queues],
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            retry_seconds=30,
            optional=True,
        )
        self.informers.append(self.queue_informer)
        optional = (node_informer, self.quota_informer, self.queue_informer)
        self.required = [informer for informer in self.informers if informer not in optional]

    def _watch(
        self, path: str, read: Callable[[JsonObject], T | None], *indexes: Index[Any, T], optional: bool = False
    ) -> Informer[T]:
        informer = Informer(
            self._cluster,
            path,
            transform=read,
            indexes=indexes,
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            on_refusal=lambda error: self._context.logger.info("waiting for a CRD or a right: %s", error),
            retry_seconds=10 if optional else 2,
            optional=optional,
        )
        self.informers.append(informer)
        return informer

    def _definition(self, body: JsonObject) -> Definition:
        try:
            return evaluate(body, self._settings, self._context.driver_name)
        except Exception as error:
            # One tenant's definition must not stop the others.
            name = NetworkName(body["metadata"]["namespace"], body["metadata"]["name"])
            self._context.logger.exception("cannot translate %s", name)
            return Definition(name=name, body=body, refusal=f"dragoman-multus has a bug: {error!r}")


def annotation(body: JsonObject, key: str) -> str:
    """Return an annotation of an object, or ""."""
    return str((body["metadata"].get("annotations") or {}).get(key, ""))


def annotated(body: JsonObject, key: str, value: str) -> JsonObject:
    """Return a copy with this annotation, or without it if the value is empty."""
    others = {name: each for name, each in (body["metadata"].get("annotations") or {}).items() if name != key}
    return body | {"metadata": body["metadata"] | {"annotations": others | ({key: value} if value else {})}}


def _owner(_key: str, body: JsonObject) -> list[NetworkName]:
    namespace, _, name = annotation(body, DEFINITION_ANNOTATION).partition("/")
    return [NetworkName(namespace, name)] if name else []


def _claim(body: JsonObject, driver: str) -> Claim | None:
    metadata, requests = body["metadata"], (body["spec"].get("devices") or {}).get("requests") or ()
    choices = [each for request in requests for each in request.get("firstAvailable") or [request.get("exactly") or {}]]
    networks = frozenset(filter(None, (network_of(each.get("deviceClassName", "")) for each in choices)))
    if not networks:
        return None
    results = list_at(body, "status", "allocation", "devices", "results")
    claim = Claim(
        name=metadata["name"],
        uid=metadata["uid"],
        networks=networks,
        created=metadata["creationTimestamp"],
        is_allocated=bool((body.get("status") or {}).get("allocation")),
        node=next((result["pool"] for result in results if result["driver"] == driver), ""),
    )
    pods = [each["uid"] for each in metadata.get("ownerReferences") or () if each["kind"] == "Pod"]
    # The scheduler adds its finalizer just before the allocation.
    is_taken = claim.is_allocated or _SCHEDULERS_FINALIZER in (metadata.get("finalizers") or ())
    if is_taken or metadata.get("deletionTimestamp") or not pods or annotation(body, POD_CLAIM_NAME) != POD_CLAIM:
        return claim
    version, claim_hash = metadata["resourceVersion"], annotation(body, CLAIM_ANNOTATION)
    return replace(claim, pod_uid=pods[0], version=version, claim_hash=claim_hash)


def _template(body: JsonObject) -> Template:
    return Template(
        name=TemplateName(body["metadata"]["namespace"], body["metadata"]["name"]),
        uid=body["metadata"]["uid"],
        created=body["metadata"]["creationTimestamp"],
        text=RequestText.of(body),
        claim_hash=annotation({"metadata": body["spec"].get("metadata") or {}}, CLAIM_ANNOTATION),
    )


def _pod(body: JsonObject, *, multus_has_networks: bool) -> Pod | None:
    metadata, status = body["metadata"], body.get("status") or {}
    claim = next(filter(named_template, body["spec"].get("resourceClaims") or ()), None)
    if claim is None or status.get("phase") in ("Succeeded", "Failed"):
        return None
    annotations, text = metadata.get("annotations") or {}, RequestText.of(body)
    has_node = bool(body["spec"].get("nodeName"))
    generated = {each["name"]: each.get("resourceClaimName", "") for each in status.get("resourceClaimStatuses") or ()}
    return Pod(
        name=metadata["name"],
        uid=metadata["uid"],
        template=TemplateName(metadata["namespace"], named_template(claim)),
        text=text,
        requested=requested(annotations),
        for_multus=annotation(body, NETWORKS_ANNOTATION) if multus_has_networks else "",
        limits=tuple(filter(None, annotation(body, LIMITS_ANNOTATION).split(","))),
        has_node=has_node,
        awaited_claim="" if has_node or metadata.get("deletionTimestamp") else generated.get(POD_CLAIM, ""),
        is_longhorn=is_longhorn(body),
        is_virtual_machine=is_virtual_machine(body),
    )
