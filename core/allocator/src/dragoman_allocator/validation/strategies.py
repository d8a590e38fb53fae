"""Prepare and validate an object of each kind as the API server does before it stores it (``pkg/registry/resource``).

A ``Strategy`` first *prepares* the object in place: it resets the fields that the request may not set, and drops those
of disabled feature gates. It then runs the kind's *handwritten* rules, those that Kubernetes has as Go code and does
not generate. ``STRATEGIES`` has one strategy per kind and subresource.

Throughout, ``new`` is the object in the request, and ``old`` is the stored one, or None on create. Both are plain JSON
values. The *subresource* ``status`` is the separate endpoint through which only an object's status is updated.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

import msgspec

from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import claim_status, claims, classes, gates, metadata, pods, slices
from dragoman_allocator.validation.errors import Errors
from dragoman_allocator.validation.expressions import Compiler
from dragoman_allocator.validation.reading import same


@dataclass(frozen=True, slots=True)
class Setting:
    """What rules depend on besides the object: gates, a CEL compiler, and whether the namespace allows admin access."""

    features: Features
    compiler: Compiler
    admin: bool = False


type Create = Callable[[JsonObject, Setting], Errors]
type Update = Callable[[JsonObject, JsonObject, Setting], Errors]
type Prepare = Callable[[JsonObject, JsonObject | None, Setting], None]


@dataclass(frozen=True, slots=True)
class Strategy:
    """How a kind, or a subresource of it, is prepared and checked; a status has no ``create``."""

    prepare: Prepare
    update: Update
    create: Create | None = None
    namespaced: bool = False

    def check(self, new: JsonObject, old: JsonObject | None, setting: Setting) -> Errors:
        """Prepare ``new`` and check it by the handwritten rules."""
        if old is None:
            if self.create is None:
                raise InvalidInput("a status is only ever updated: give the stored object as old")
            self.prepare(new, None, setting)
            # On create, the checks for all kinds run only if the kind's own rules find nothing.
            return self.create(new, setting) or self._common(new, old=None)

        # A client cannot set the generation. It starts from the stored one, and ``prepare`` may then raise it.
        _keep(new["metadata"], old["metadata"], "generation")
        self.prepare(new, old, setting)
        _carry(new["metadata"], old["metadata"])
        return self._common(new, old) + self.update(new, old, setting)

    def _common(self, new: JsonObject, old: JsonObject | None) -> Errors:
        errors = metadata.check_any(new["metadata"], namespaced=self.namespaced)
        return errors if old is None else errors + metadata.check_any_update(new["metadata"], old["metadata"])


def strategy(kind: str, subresource: str | None) -> Strategy:
    """Return the strategy. Raises ``InvalidInput`` for a subresource that the kind does not have."""
    kind_strategy = STRATEGIES.get((kind, subresource or ""))
    if kind_strategy is None:
        raise InvalidInput(f"{kind} has no subresource {subresource!r}")
    return kind_strategy


def _carry(new: JsonObject, old: JsonObject) -> None:
    """Copy from the stored metadata what the server maintains: timestamps, and the UID and grace period if unset."""
    new.setdefault("uid", old.get("uid", ""))
    for name in ("creationTimestamp", "deletionTimestamp"):
        if name in old:
            new[name] = old[name]
    if "deletionGracePeriodSeconds" in old:
        new.setdefault("deletionGracePeriodSeconds", old["deletionGracePeriodSeconds"])


def _gated(kind: str) -> Prepare:
    """Return the usual preparation for a kind: set the generation, and drop the fields of disabled gates."""

    def prepare(new: JsonObject, old: JsonObject | None, setting: Setting) -> None:
        _set_generation(new, old)
        gates.drop(gates.ROWS[kind], new, old, setting.features)

    return prepare


def _set_generation(new: JsonObject, old: JsonObject | None) -> None:
    """Set ``metadata.generation``, which counts the changes of the spec."""
    if old is None:
        new["metadata"]["generation"] = 1
    elif not same(new["spec"], old["spec"]):
        new["metadata"]["generation"] = old["metadata"].get("generation", 0) + 1


def _keep(new: JsonObject, old: JsonObject | None, *names: str) -> None:
    """Reset the named fields to their stored values, or remove them if there are none."""
    for name in names:
        new.pop(name, None)
        if old is not None and name in old:
            new[name] = old[name]


def _prepare_claim(new: JsonObject, old: JsonObject | None, setting: Setting) -> None:
    new["status"] = {} if old is None else old["status"]
    gates.drop(gates.CLAIM_SPEC, new["spec"], None if old is None else old["spec"], setting.features)
    _keep_parameters(new["spec"], None if old is None else old["spec"], setting.features)


def _prepare_template(new: JsonObject, old: JsonObject | None, setting: Setting) -> None:
    stored = None if old is None else old["spec"]["spec"]
    gates.drop(gates.CLAIM_SPEC, new["spec"]["spec"], stored, setting.features)
    _keep_parameters(new["spec"]["spec"], stored, setting.features)


def _keep_parameters(spec: JsonObject, old: JsonObject | None, features: Features) -> None:
    """From 1.38 on, replace opaque parameters by the stored ones if only their JSON formatting differs.

    Parameters are compared as raw text, so reformatting them would otherwise count as a change of the immutable spec.
    """
    if old is None or not features.since("1.38"):
        return
    for new, stored in zip(spec["devices"].get("config", []), old["devices"].get("config", []), strict=False):
        with suppress(KeyError, msgspec.DecodeError):
            new_parameters, stored_parameters = (config["opaque"]["parameters"] for config in (new, stored))
            if _normalized(new_parameters) == _normalized(stored_parameters):
                new["opaque"]["parameters"] = stored_parameters


def _normalized(parameters: bytes) -> bytes:
    return msgspec.json.encode(msgspec.json.decode(parameters), order="sorted")


def _prepare_status(new: JsonObject, old: JsonObject | None, _setting: Setting) -> None:
    """Prepare an update of the status: discard any change to the spec, and to metadata such as labels."""
    if old is not None:
        new["spec"] = old["spec"]
        _reset_metadata(new["metadata"], old["metadata"])


def _prepare_claim_status(new: JsonObject, old: JsonObject | None, setting: Setting) -> None:
    if old is not None:
        _prepare_status(new, old, setting)
        gates.drop(gates.CLAIM_STATUS, new, old, setting.features)
        claim_status.drop_deallocated(new, old, setting.features)


def _prepare_taint_rule(new: JsonObject, old: JsonObject | None, _setting: Setting) -> None:
    _set_generation(new, old)
    new["status"] = {} if old is None else old["status"]


def _prepare_pool_request(new: JsonObject, old: JsonObject | None, setting: Setting) -> None:
    _keep(new, old, "status")
    gates.drop(gates.POOL_REQUEST, new, old, setting.features)


def _prepare_pod_status(new: JsonObject, old: JsonObject | None, setting: Setting) -> None:
    _prepare_status(new, old, setting)
    pods.prepare_status(new, old, setting.features)


def _reset_metadata(new: JsonObject, old: JsonObject) -> None:
    """Restore the stored metadata, because a status update can change only the managed fields."""
    _keep(
        new,
        old,
        "deletionTimestamp",
        "generation",
        "selfLink",
        "labels",
        "annotations",
        "finalizers",
        "ownerReferences",
    )


STRATEGIES: Final[Mapping[tuple[str, str], Strategy]] = {
    ("ResourceSlice", ""): Strategy(
        prepare=_gated("ResourceSlice"),
        update=lambda new, old, setting: slices.update(new, old, setting.features),
        create=lambda new, setting: slices.create(new, setting.features),
    ),
    ("ResourceClaim", ""): Strategy(
        prepare=_prepare_claim,
        update=lambda new, old, _: claims.update(new, old),
        create=lambda new, setting: claims.create(new, setting.features, setting.compiler, admin=setting.admin),
        namespaced=True,
    ),
    ("ResourceClaim", "status"): Strategy(
        prepare=_prepare_claim_status,
        update=lambda new, old, setting: claim_status.update(new, old, setting.features, admin=setting.admin),
        namespaced=True,
    ),
    ("ResourceClaimTemplate", ""): Strategy(
        prepare=_prepare_template,
        update=lambda new, old, setting: claims.update_template(new, old, setting.features, setting.compiler),
        create=lambda new, setting: claims.create_template(
            new, setting.features, setting.compiler, admin=setting.admin
        ),
        namespaced=True,
    ),
    ("DeviceClass", ""): Strategy(
        prepare=_gated("DeviceClass"),
        update=lambda new, old, setting: classes.update_class(new, old, setting.compiler),
        create=lambda new, setting: classes.create_class(new, setting.compiler),
    ),
    ("DeviceTaintRule", ""): Strategy(
        prepare=_prepare_taint_rule,
        update=lambda new, old, _: classes.update_taint_rule(new, old),
        create=lambda new, _: classes.create_taint_rule(new),
    ),
    ("DeviceTaintRule", "status"): Strategy(
        prepare=_prepare_status,
        update=lambda new, old, _: classes.update_taint_rule_status(new, old),
    ),
    ("ResourcePoolStatusRequest", ""): Strategy(
        prepare=_prepare_pool_request,
        update=lambda new, old, _: metadata.check_update(new["metadata"], old["metadata"]),
        create=lambda new, _: metadata.check(new["metadata"], namespaced=False),
    ),
    ("Pod", "status"): Strategy(
        prepare=_prepare_pod_status,
        update=lambda new, old, _: metadata.check_update(new["metadata"], old["metadata"]) + pods.update_status(new),
        namespaced=True,
    ),
    ("ResourcePoolStatusRequest", "status"): Strategy(
        prepare=_prepare_status,
        update=lambda new, old, setting: classes.update_pool_request_status(new, old, setting.features),
    ),
}
