"""Converts objects between the versions of resource.k8s.io for the fake API server, which stores them as v1.

Only v1beta1 has another shape: a device's fields are nested in ``basic``, and a request's are not in ``exactly``.
Only ResourceSlices and ResourceClaims are reshaped. Any other kind just gets the other ``apiVersion``.
"""

from __future__ import annotations

from collections.abc import Callable

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver.resources import Resource


def to_stored(resource: Resource, version: str, obj: JsonObject) -> JsonObject:
    """Return an object of some API version in the shape of v1."""
    stored = _labelled(resource, "v1", obj)
    return _reshaped(resource, stored, _flatten_device, _nest_request) if version == "v1beta1" else stored


def to_version(resource: Resource, version: str, obj: JsonObject) -> JsonObject:
    """Return a stored object in the shape of some API version."""
    shown = _labelled(resource, version, obj)
    return _reshaped(resource, shown, _nest_device, _flatten_request) if version == "v1beta1" else shown


def _labelled(resource: Resource, version: str, obj: JsonObject) -> JsonObject:
    return {**obj, "apiVersion": resource.api_version(version), "kind": resource.kind}


def _reshaped(
    resource: Resource,
    obj: JsonObject,
    convert_device: Callable[[JsonObject], JsonObject],
    convert_request: Callable[[JsonObject], JsonObject],
) -> JsonObject:
    """Convert each device of a slice, or each request of a claim."""
    spec = obj.get("spec") or {}
    if resource.plural == "resourceslices" and spec.get("devices"):
        devices = [convert_device(device) for device in spec["devices"]]
        return {**obj, "spec": {**spec, "devices": devices}}
    if resource.plural == "resourceclaims" and (spec.get("devices") or {}).get("requests"):
        requests = [convert_request(request) for request in spec["devices"]["requests"]]
        return {**obj, "spec": {**spec, "devices": {**spec["devices"], "requests": requests}}}
    return obj


def _flatten_device(device: JsonObject) -> JsonObject:
    return {"name": device.get("name"), **(device.get("basic") or {})}


def _nest_device(device: JsonObject) -> JsonObject:
    return {"name": device.get("name"), "basic": {k: v for k, v in device.items() if k != "name"}}


def _nest_request(request: JsonObject) -> JsonObject:
    if "firstAvailable" in request:
        return request
    return {"name": request.get("name"), "exactly": {k: v for k, v in request.items() if k != "name"}}


def _flatten_request(request: JsonObject) -> JsonObject:
    if "exactly" not in request:
        return request
    return {"name": request.get("name"), **request["exactly"]}
