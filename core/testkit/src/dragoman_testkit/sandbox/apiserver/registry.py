"""Implements the fake API server's verbs on top of its store.

This is where Kubernetes' rules apply: server-set metadata, generations, preconditions, subresources and validation.
Where ``resource.status`` is true, the status is a subresource: a write changes either the status or the rest, never
both. Where ``resource.graceful`` is true, as for pods, a deletion can have a grace period. ``drop_gated`` returns an
object without the fields whose feature gate is off.
"""

import copy
import secrets
import uuid
from collections.abc import Callable, Iterable

from dragoman_hookspecs import JsonObject
from dragoman_kit.timestamps import format_time
from dragoman_testkit.sandbox.apiserver import _validation, apply
from dragoman_testkit.sandbox.apiserver.errors import Cause, already_exists, conflict, invalid, not_found
from dragoman_testkit.sandbox.apiserver.gates import drop_gated
from dragoman_testkit.sandbox.apiserver.resources import CLAIMS, SLICES, Resource
from dragoman_testkit.sandbox.apiserver.store import Store, key_of

_SERVER_METADATA = ("uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "generation")
"""The keys of ``metadata`` that only the server sets."""
_ALLOCATION_CHANGED = Cause("status.allocation", "FieldValueInvalid", "field cannot be modified once set")
_GENERATED = 58
"""``generateName`` is cut to this length before five random characters are added."""


class Registry:
    """Reads and writes objects in the shape of v1. Every method may raise ``StatusError``.

    ``off`` returns the feature gates that are off.
    """

    def __init__(self, store: Store, now: Callable[[], float], off: Callable[[], Iterable[str]]) -> None:
        self._store = store
        self._now = now
        self._off = off
        self._applied: dict[str, dict[tuple[str, bool], JsonObject]] = {}
        """By an object's UID, what was last applied: by field manager, and by whether that was for the status."""

    def get(self, resource: Resource, namespace: str, name: str) -> JsonObject:
        """Return the stored object itself, which the caller must not change."""
        obj = self._store.get(resource, (namespace if resource.namespaced else "", name))
        if obj is None:
            raise not_found(resource, name)
        return obj

    def create(self, resource: Resource, obj: JsonObject, namespace: str, *, dry_run: bool = False) -> JsonObject:
        """Create an object. Its status is dropped if that is a subresource."""
        new = drop_gated(obj, None, self._off())
        if resource.status:
            new.pop("status", None)
        new |= {"apiVersion": resource.api_version(), "kind": resource.kind}
        new["metadata"] = self._new_metadata(resource, new.get("metadata") or {}, namespace)

        if self._store.get(resource, key_of(new)) is not None:
            raise already_exists(resource, new["metadata"]["name"])
        self._stamp_taints(resource, new)
        self._check(resource, new, None)
        return new if dry_run else self._store.put(resource, new)

    def update(
        self, resource: Resource, obj: JsonObject, namespace: str, *, status: bool = False, dry_run: bool = False
    ) -> JsonObject:
        """Replace an object, or only its status. An update that changes nothing keeps the resource version."""
        metadata = obj.get("metadata") or {}
        name = str(metadata.get("name") or "")
        old = self.get(resource, namespace, name)
        self._check_preconditions(resource, old, metadata)
        return self._replace(resource, old, self._merged(old, obj, resource, status=status), dry_run=dry_run)

    def apply_status(
        self, resource: Resource, namespace: str, name: str, patch: JsonObject, manager: str, **strict: bool
    ) -> JsonObject:
        """Apply ``status.devices`` of a claim for a field manager. ``strict`` has options of ``apply_devices``."""
        old = self.get(resource, namespace, name)
        self._check_patched(resource, old, patch.get("metadata") or {})
        return self._replace(resource, old, apply.apply_devices(old, patch, manager, **strict))

    def refuse_allocation(self, resource: Resource, namespace: str, name: str) -> None:
        """If the claim is allocated, raise the error for a status write that changes the allocation."""
        if (self.get(resource, namespace, name).get("status") or {}).get("allocation"):
            raise invalid(resource, name, [_ALLOCATION_CHANGED])

    def merge(self, resource: Resource, namespace: str, name: str, patch: JsonObject, *, status: bool) -> JsonObject:
        """Apply a merge patch."""
        old = self.get(resource, namespace, name)
        return self._patch(resource, old, old, patch, status=status)

    def apply(
        self, resource: Resource, namespace: str, name: str, body: JsonObject, manager: str, *, status: bool
    ) -> JsonObject:
        """Apply server-side, and create the object if it is missing."""
        old = self._store.get(resource, (namespace, name))
        if old is None and not status:
            if uid := body.get("metadata", {}).get("uid"):
                raise conflict(resource, name, f"uid mismatch: no object has the uid {uid}")
            new = self.create(resource, apply.merge_patch(body, {"metadata": {"name": name}}), namespace)
        else:
            old = self.get(resource, namespace, name)
            applied = dict(self._applied.get(old["metadata"]["uid"], {}))
            before = applied.pop((manager, status), {})
            owners = [body, *applied.values(), {"metadata": {"name": name}}]
            new = self._patch(resource, old, apply.without_left_out(old, before, owners), body, status=status)
        self._applied.setdefault(new["metadata"]["uid"], {})[manager, status] = body
        return new

    def _patch(
        self, resource: Resource, old: JsonObject, base: JsonObject, patch: JsonObject, *, status: bool
    ) -> JsonObject:
        """Replace ``old`` with the result of merging ``patch`` into ``base``."""
        self._check_patched(resource, old, patch.get("metadata") or {})
        patched = apply.merge_patch(base, patch)
        new = self._merged(old, patched, resource, status=status)
        # A patch of a pod's status may also change the pod's annotations. That is how Multus writes them.
        if status and resource.plural == "pods" and "annotations" in patched["metadata"]:
            new["metadata"] = {**new["metadata"], "annotations": patched["metadata"]["annotations"]}
        return self._replace(resource, old, new)

    def delete(
        self,
        resource: Resource,
        namespace: str,
        name: str,
        preconditions: JsonObject | None = None,
        grace_seconds: int | None = None,
    ) -> JsonObject:
        """Delete an object; finalizers, and the grace period of a scheduled pod, only mark it as deleted."""
        old = self.get(resource, namespace, name)
        self._check_preconditions(resource, old, preconditions or {})
        metadata, spec = old["metadata"], old.get("spec") or {}
        waits_for_node = resource.graceful and grace_seconds != 0 and bool(spec.get("nodeName"))
        if not waits_for_node and not metadata.get("finalizers"):
            return self._remove(resource, old)

        grace = (grace_seconds or _grace_period(spec)) if waits_for_node else 0
        if "deletionTimestamp" in metadata and grace >= metadata["deletionGracePeriodSeconds"]:
            return old  # A second deletion can only shorten the grace period.
        marks = {"deletionTimestamp": metadata.get("deletionTimestamp") or self.timestamp()}
        return self._store.put(resource, {**old, "metadata": metadata | marks | {"deletionGracePeriodSeconds": grace}})

    def timestamp(self) -> str:
        """Return the present time as the API writes it."""
        return format_time(self._now())

    def _new_metadata(self, resource: Resource, requested: JsonObject, namespace: str) -> JsonObject:
        metadata = {key: value for key, value in requested.items() if key not in (*_SERVER_METADATA, "resourceVersion")}
        if not metadata.get("name"):
            if not metadata.get("generateName"):
                cause = Cause("metadata.name", "FieldValueRequired", "name or generateName is required")
                raise invalid(resource, "", [cause])
            metadata["name"] = metadata["generateName"][:_GENERATED] + secrets.token_hex(3)[:5]
        if resource.namespaced:
            metadata["namespace"] = namespace or metadata.get("namespace") or "default"
        else:
            metadata.pop("namespace", None)
        return metadata | {"uid": str(uuid.uuid4()), "creationTimestamp": self.timestamp(), "generation": 1}

    def _merged(self, old: JsonObject, obj: JsonObject, resource: Resource, *, status: bool) -> JsonObject:
        """Combine the parts of ``obj`` that this write may change with the other parts of ``old``."""
        if status:
            return {**old, "status": obj.get("status") or {}}

        server_metadata = {key: old["metadata"][key] for key in _SERVER_METADATA if key in old["metadata"]}
        client_metadata = {
            key: value for key, value in (obj.get("metadata") or {}).items() if key not in _SERVER_METADATA
        }
        new = {**obj, "metadata": {**client_metadata, **server_metadata}}
        new |= {"apiVersion": resource.api_version(), "kind": resource.kind}
        if resource.status:  # The status is a subresource, so this write keeps the old one.
            new.pop("status", None)
            if "status" in old:
                new["status"] = old["status"]
        if "namespace" in old["metadata"]:
            new["metadata"]["namespace"] = old["metadata"]["namespace"]
        else:
            new["metadata"].pop("namespace", None)
        return new

    def _replace(self, resource: Resource, old: JsonObject, new: JsonObject, *, dry_run: bool = False) -> JsonObject:
        """Validate and store a changed object, or remove a deleted one that has lost its last finalizer."""
        new = drop_gated(new, old, self._off())
        _forget_deallocated(resource, new, old)
        self._stamp_taints(resource, new)
        # With the old resource version, an unchanged object compares equal. The store assigns the new version.
        new["metadata"]["resourceVersion"] = old["metadata"]["resourceVersion"]
        if new.get("spec") != old.get("spec"):
            new["metadata"]["generation"] = old["metadata"].get("generation", 0) + 1
        if new == old:
            return old

        self._check(resource, new, old)
        if dry_run:
            return new
        is_finalized = "deletionTimestamp" in new["metadata"] and not new["metadata"].get("finalizers")
        if is_finalized and not resource.graceful:  # A pod stays until its node deletes it.
            return self._remove(resource, new)
        return self._store.put(resource, new)

    def _remove(self, resource: Resource, obj: JsonObject) -> JsonObject:
        self._applied.pop(obj["metadata"]["uid"], None)
        return self._store.remove(resource, obj)

    def _stamp_taints(self, resource: Resource, new: JsonObject) -> None:
        """Add ``timeAdded``, in place, to each device taint of a ResourceSlice that lacks it."""
        if resource is not SLICES:
            return
        for device in (new.get("spec") or {}).get("devices") or ():
            for taint in device.get("taints") or ():
                taint.setdefault("timeAdded", self.timestamp())

    def _check(self, resource: Resource, new: JsonObject, old: JsonObject | None) -> None:
        if causes := _validation.causes(resource, new, old, set(self._off())):
            raise invalid(resource, new["metadata"]["name"], causes)

    def _check_patched(self, resource: Resource, old: JsonObject, wanted: JsonObject) -> None:
        """Check a patch's metadata. In a patch the UID is a new value; elsewhere it is a precondition."""
        if wanted.get("uid") not in (None, "", old["metadata"]["uid"]):
            cause = Cause("metadata.uid", "FieldValueInvalid", f'Invalid value: "{wanted["uid"]}": field is immutable')
            raise invalid(resource, old["metadata"]["name"], [cause])
        self._check_preconditions(resource, old, wanted)

    def _check_preconditions(self, resource: Resource, old: JsonObject, wanted: JsonObject) -> None:
        stored = old["metadata"]
        if wanted.get("uid") not in (None, "", stored["uid"]):
            why = f"Precondition failed: UID in precondition: {wanted['uid']}, UID in object meta: {stored['uid']}"
            raise conflict(resource, stored["name"], why)
        if wanted.get("resourceVersion") not in (None, "", stored["resourceVersion"]):
            raise conflict(resource, stored["name"], "the object has been modified; please apply your changes")


def _allocated(claim: JsonObject) -> set[apply.DeviceKey]:
    allocation = (claim.get("status") or {}).get("allocation") or {}
    return {apply.device_key(result) for result in (allocation.get("devices") or {}).get("results") or ()}


def _forget_deallocated(resource: Resource, new: JsonObject, old: JsonObject) -> None:
    """Drop status entries of devices that the claim had and no longer has."""
    if resource is not CLAIMS or not (new.get("status") or {}).get("devices"):
        return
    gone = _allocated(old) - _allocated(new)
    kept = [entry for entry in new["status"]["devices"] if apply.device_key(entry) not in gone]
    new["status"] = {**new["status"], "devices": copy.deepcopy(kept)}
    if not kept:
        del new["status"]["devices"]


def _grace_period(pod_spec: JsonObject) -> int:
    """Return a pod's ``terminationGracePeriodSeconds``, or Kubernetes' default."""
    seconds: int | None = pod_spec.get("terminationGracePeriodSeconds")
    return 30 if seconds is None else seconds
