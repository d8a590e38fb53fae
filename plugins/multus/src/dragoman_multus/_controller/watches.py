"""The controller's caches."""

from __future__ import annotations

import threading
from collections import defaultdict
from collections.abc import Callable, Collection, Hashable
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any, Final, Generic, NamedTuple, TypeVar

from dragoman_hookspecs import Cluster, Context, JsonObject, api_path
from dragoman_kit.controllers import Informer
from dragoman_multus._admission import CONVERTED_LABEL, LIMITS_ANNOTATION, REQUEST_ANNOTATION, named_template
from dragoman_multus._controller.definitions import DEFINITION_ANNOTATION, DRIVER_LABEL, Definition, evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._names import DEFINITIONS, network_of
from dragoman_multus._network import NetworkName
from dragoman_multus._objects import API_VERSION, DRA_VERSION

K = TypeVar("K", bound=Hashable)
T = TypeVar("T")

COLLECTIONS: Final = {
    "AddressPool": f"/apis/{API_VERSION}/addresspools",
    "ConfigFragment": f"/apis/{API_VERSION}/configfragments",
    "DeviceClass": f"/apis/{DRA_VERSION}/deviceclasses",
}
"""Of the objects that a definition leads to."""
CLAIM_ANNOTATION: Final = "multus.dragoman.dev/claim-hash"


class TemplateName(NamedTuple):
    """Names a ResourceClaimTemplate."""

    namespace: str
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Allocated:
    """A claim that holds devices of these networks. ``created`` is by the API server's clock, and sorts as text."""

    networks: frozenset[NetworkName]
    created: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A converted pod that has not ended. ``text`` is its annotation, and ``limits`` are those that were removed."""

    name: str
    uid: str
    template: TemplateName
    text: str
    limits: tuple[str, ...]
    has_claim: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Template:
    """A generated template. The API server adds defaults to its spec, so ``claim_hash`` stands for that."""

    name: TemplateName
    uid: str
    text: str
    claim_hash: str


class Index(Generic[K, T]):
    """An informer whose values are found by the keys that ``keys`` returns. Listeners get each key that changed."""

    def __init__(
        self,
        cluster: Cluster,
        context: Context,
        path: str,
        transform: Callable[[JsonObject], T | None],
        keys: Callable[[T], Collection[K]],
    ) -> None:
        self.listeners: list[Callable[[K], object]] = []
        self.informer = Informer(
            cluster,
            path,
            transform=transform,
            on_change=self._update,
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            on_refusal=lambda error: context.logger.info("waiting for a CRD or a right: %s", error),
            retry_seconds=2,
        )
        self._keys = keys
        self._values: defaultdict[K, dict[str, T]] = defaultdict(dict)
        self._lock = threading.Lock()

    def get(self, key: K) -> list[T]:
        """Return the values of a key."""
        with self._lock:
            return list(self._values.get(key, {}).values())

    def first(self, key: K) -> T | None:
        """Return one value of a key."""
        with self._lock:
            return next(iter(self._values.get(key, {}).values()), None)

    def snapshot(self) -> dict[K, T]:
        """Return one value of each key."""
        with self._lock:
            return {key: next(iter(values.values())) for key, values in self._values.items()}

    def _update(self, name: str, old: T | None, new: T | None) -> None:
        before, after = (() if each is None else self._keys(each) for each in (old, new))
        with self._lock:
            for key in before:
                del self._values[key][name]
                if not self._values[key]:
                    del self._values[key]
            if new is not None:
                for key in after:
                    self._values[key][name] = new
        for key in {*before, *after}:
            for listener in self.listeners:
                listener(key)


class Watches:
    """All caches. Of pods and generated kinds, only labelled objects are watched."""

    def __init__(self, cluster: Cluster, context: Context, settings: MultusSettings) -> None:
        def index(path: str, read: Callable[[JsonObject], T | None], keys: Callable[[T], Collection[K]]) -> Index[K, T]:
            return Index(cluster, context, path, read, keys)

        def definition(body: JsonObject) -> Definition:
            try:
                return evaluate(body, settings, context.driver_name)
            except Exception as error:
                # One tenant's definition must not stop the others.
                name = NetworkName(body["metadata"]["namespace"], body["metadata"]["name"])
                context.logger.exception("cannot translate %s", name)
                return Definition(name=name, body=body, refusal=f"dragoman-multus has a bug: {error!r}")

        ours = {DRIVER_LABEL: context.driver_name}
        self.definitions = index(DEFINITIONS, definition, lambda each: [each.name])
        self.generated = {
            kind: index(api_path(path, labels=ours), lambda body: body, _owner) for kind, path in COLLECTIONS.items()
        }
        self.claims = index(f"/apis/{DRA_VERSION}/resourceclaims", _allocated, lambda each: each.networks)
        templates = api_path(f"/apis/{DRA_VERSION}/resourceclaimtemplates", labels=ours)
        self.templates = index(templates, _template, lambda each: [each.name])
        self.pods = index(
            api_path("/api/v1/pods", labels={CONVERTED_LABEL: "true"}), _pod, lambda each: [each.template]
        )

    def informers(self) -> list[Informer[Any]]:
        """Return them in the order in which to start them."""
        others = (self.claims.informer, self.templates.informer, self.pods.informer)
        return [self.definitions.informer, *(each.informer for each in self.generated.values()), *others]


def annotation(body: JsonObject, key: str) -> str:
    """Return an annotation of an object, or ""."""
    return str((body["metadata"].get("annotations") or {}).get(key, ""))


def _owner(body: JsonObject) -> list[NetworkName]:
    namespace, _, name = annotation(body, DEFINITION_ANNOTATION).partition("/")
    return [NetworkName(namespace, name)] if name else []


def _allocated(claim: JsonObject) -> Allocated | None:
    if not (claim.get("status") or {}).get("allocation"):
        return None
    requests = (claim["spec"].get("devices") or {}).get("requests") or ()
    choices = [each for request in requests for each in request.get("firstAvailable") or [request.get("exactly") or {}]]
    networks = frozenset(filter(None, (network_of(each.get("deviceClassName", "")) for each in choices)))
    return Allocated(networks=networks, created=claim["metadata"]["creationTimestamp"]) if networks else None


def _template(body: JsonObject) -> Template:
    return Template(
        name=TemplateName(body["metadata"]["namespace"], body["metadata"]["name"]),
        uid=body["metadata"]["uid"],
        text=annotation(body, REQUEST_ANNOTATION),
        claim_hash=annotation(body, CLAIM_ANNOTATION),
    )


def _pod(body: JsonObject) -> Pod | None:
    metadata, status = body["metadata"], body.get("status") or {}
    claim = next(filter(named_template, body["spec"].get("resourceClaims") or ()), None)
    if claim is None or status.get("phase") in ("Succeeded", "Failed"):
        return None
    return Pod(
        name=metadata["name"],
        uid=metadata["uid"],
        template=TemplateName(metadata["namespace"], named_template(claim)),
        text=annotation(body, REQUEST_ANNOTATION),
        limits=tuple(filter(None, annotation(body, LIMITS_ANNOTATION).split(","))),
        has_claim=any(each["name"] == claim["name"] for each in status.get("resourceClaimStatuses") or ()),
    )
