"""Checks AddressPools for ``dragoman config check``, by the rules of the nodes and the controller."""

from __future__ import annotations

from collections.abc import Sequence

from dragoman_addresses.spec import API_VERSION, RefusedPool, read_pool, read_pools
from dragoman_hookspecs import Context, Fault, InvalidConfig, JsonObject, NoSettings, RegisterChecks, hookimpl
from dragoman_kit.schema import unknown_key

_OBJECT_KEYS = ("apiVersion", "kind", "metadata", "spec", "status")
_NOT_CREATED = "9999-12-31T23:59:59Z"
"""A pool that is not in the cluster yet will be newer than those of a dump."""


class AddressChecks:
    """Adds the check."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_checks(self, request: RegisterChecks) -> None:
        """Register the check of AddressPools."""
        request.add(API_VERSION, "AddressPool", check_pools)


def check_pools(objects: Sequence[JsonObject]) -> list[list[Fault]]:
    """Return the errors of each pool. Of several versions of one pool, the last is compared with the other pools."""
    pools = [_as_stored(each) for each in objects]
    faults = [_errors(body, pool) for body, pool in zip(objects, pools, strict=True)]
    valid = {pool["metadata"]["name"]: index for index, pool in enumerate(pools) if not faults[index]}
    for name, result in read_pools(pools[index] for index in valid.values()).items():
        if isinstance(result, RefusedPool):
            faults[valid[name]].append(Fault("spec.ranges", result.message))
    return faults


def _as_stored(body: JsonObject) -> JsonObject:
    """Return the pool with the metadata that the API server guarantees. The name is empty if it has none."""
    metadata = body["metadata"] if isinstance(body.get("metadata"), dict) else {}
    name = metadata.get("name") or metadata.get("generateName")
    created = str(metadata.get("creationTimestamp") or _NOT_CREATED)
    return {
        "metadata": {"name": name if isinstance(name, str) else "", "creationTimestamp": created},
        "spec": body.get("spec"),
    }


def _errors(body: JsonObject, pool: JsonObject) -> list[Fault]:
    faults = [Fault(key, unknown_key(key, _OBJECT_KEYS)) for key in body if key not in _OBJECT_KEYS]
    if not pool["metadata"]["name"]:
        faults.append(Fault("metadata.name", "is required, and must be a string"))
    try:
        read_pool(pool)
    except InvalidConfig as error:
        faults += error.faults
    return faults
