"""Checks AddressPools for ``dragoman config check``, by the rules of the nodes and the controller."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from dragoman_addresses import ipset
from dragoman_addresses.settings import pool_name_error
from dragoman_addresses.spec import API_VERSION, Pool, RefusedPool, read_pool, read_pools
from dragoman_hookspecs import (
    ConfigWarning,
    Context,
    Fault,
    InvalidConfig,
    JsonObject,
    NoSettings,
    RegisterChecks,
    hookimpl,
)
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
    """Return each pool's errors and warnings. Of several versions of a pool, the last is compared with the others."""
    pools = [_as_stored(each) for each in objects]
    faults = [_errors(body, pool) for body, pool in zip(objects, pools, strict=True)]
    valid = {pool["metadata"]["name"]: index for index, pool in enumerate(pools) if not faults[index]}
    for name, result in read_pools(pools[index] for index in valid.values()).items():
        if isinstance(result, RefusedPool):
            faults[valid[name]].append(Fault("spec.ranges", result.message))
        else:
            faults[valid[name]] += _warnings(result)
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
    if not (name := pool["metadata"]["name"]):
        faults.append(Fault("metadata.name", "is required, and must be a string"))
    elif message := pool_name_error(name if body["metadata"].get("name") else f"{name}x"):
        faults.append(Fault("metadata.name", message))
    try:
        read_pool(pool)
    except InvalidConfig as error:
        faults += error.faults
    return faults


def _warnings(pool: Pool) -> Iterator[ConfigWarning]:
    for index, subnet in enumerate(pool.subnets):
        path, network = f"spec.ranges[{index}]", subnet.network
        if not subnet.usable.intervals:
            yield ConfigWarning(path, "has no address left for pods; widen the cidr or exclude less")
        # A /31 has neither of the two (RFC 3021). In IPv6 the first address is the routers' anycast address.
        if subnet.gateway and ipset.family(network.start) == 4 and len(network) > 2:
            reserved = {network[0]: "network", network[-1]: "broadcast"}
            if what := reserved.get(ipset.number(subnet.gateway, pool.network)):
                yield ConfigWarning(f"{path}.gateway", f"{subnet.gateway} is the {what} address; use the router's")
