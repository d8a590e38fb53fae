"""Checks AddressPools for ``dragoman config check``, by the rules of the nodes and the controller.

That command reads manifests from files. This module gives it four things:

- the errors and warnings of each pool;
- a *preview* of the addresses that a pool assigns, against which the command checks the routes of classes and claims;
- a check of the claims' static addresses against the pools;
- the *references* from classes and claims to pools, and from pools to namespaces, in which it looks for misspelt names.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from ipaddress import ip_interface

from dragoman_addresses._fixed_commands import checks as fixed_checks
from dragoman_addresses.model import _static
from dragoman_addresses.model.spec import Pool, RefusedPool, StoredPool, compare_pools, read_pool
from dragoman_addresses.settings import pool_name_error
from dragoman_hookspecs import (
    AssignedAddresses,
    CheckAddresses,
    ConfigWarning,
    Fault,
    InvalidConfig,
    JsonObject,
    Reference,
    RegisterChecks,
)
from dragoman_kit.commands import kinds
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.pools import fixed, ipset
from dragoman_kit.pools.spec import is_on_link_default
from dragoman_kit.schema import unknown_key

LIMITS = {"ranges": 64, "exclude": 256, "routes": 32, "group": 1024, "namespaces": 1024, "fixed": fixed.MAX_ITEMS}
"""The longest lists that the CRD accepts."""
_OBJECT_KEYS = ("apiVersion", "kind", "metadata", "spec", "status")
_NOT_CREATED = "9999-12-31T23:59:59Z"
"""The creation time for a pool that is not in the cluster yet. It makes that pool newer than all pools of a dump."""


def register(request: RegisterChecks) -> None:
    """Register the check of pools, the preview of their addresses, and the references to and from them."""
    input_pools = _GivenPools()
    request.add(kinds.ADDRESS_POOLS.api_version, kinds.ADDRESS_POOLS.kind, input_pools.check)
    request.add_addresses("pool", input_pools.preview)
    request.add_static_addresses(input_pools.check_static)
    fixed_checks.register(request, input_pools.only_versions)
    request.add_references(_pool_references)
    request.add_references(_served_namespaces)


class _GivenPools:
    """The valid pools among the files that are being checked. Kustomize overlays may have several versions of one."""

    def __init__(self) -> None:
        self._versions: dict[str, list[Pool]] = defaultdict(list)
        self._partly_known: set[str] = set()
        """The names of the pools that also have a patch, or an invalid version."""
        self._stored: set[str] = set()
        """The names of the pools that come from a cluster."""

    def check(self, objects: Sequence[JsonObject]) -> list[list[Fault]]:
        """Remember the valid pools for ``preview``, and return each pool's errors and warnings."""
        for body in objects:
            stored = _as_stored(body)
            if _errors(body, stored):
                self._partly_known.add(stored["metadata"]["name"])
            elif body["metadata"].get("uid"):  # The API server has validated its status.
                self._stored.add(stored["metadata"]["name"])
                self._versions[stored["metadata"]["name"]].append(read_pool(body))
            else:
                self._versions[stored["metadata"]["name"]].append(read_pool(stored))
        return check_pools(objects)

    def only_versions(self) -> dict[str, Pool]:
        """Return the pools of which the files show just one version, by name."""
        known = {name: versions for name, versions in self._versions.items() if name not in self._partly_known}
        return {name: versions[-1] for name, versions in known.items() if len(versions) == 1}

    def check_static(self, request: CheckAddresses) -> Iterator[Fault]:
        """Yield an error for each address that a node refuses, or a warning if its link may lead to another wire."""
        known = (versions for name, versions in self._versions.items() if name not in self._partly_known)
        pools = [pool for versions in known for pool in versions]
        for clash in _static.clashes(request, pools, node_has_link=lambda _: True):
            if self._is_certain(request, clash.pool):
                yield Fault("", str(clash))
            else:
                yield ConfigWarning("", f"unless the pool's pods are on another link, {clash}")

    def _is_certain(self, request: CheckAddresses, pool: Pool) -> bool:
        """Return whether the input shows that a node would find the request's link on the pool's wire."""
        if len(self._versions[pool.name]) > 1:
            return False

        own, wires = request.link, _static.known_wires(pool, request.others)
        users = [link for link in request.others if link.address_from.get("pool") == pool.name]
        if own.parent and (wires or _static.is_declared_on(pool, own)):
            return True
        if any((user.device_class, user.vlan) == (own.device_class, own.vlan) for user in users):
            return True
        # A hand-written pool that never had a pod counts on every wire.
        return pool.name in self._stored and not (wires or users or pool.origin)

    def preview(self, name: str, namespace: str) -> list[AssignedAddresses]:
        """Return what a claim could get from each version of a pool: the first address of each of its ranges."""
        # Which addresses a partly known pool assigns is open, so it has no preview.
        versions = [] if name in self._partly_known else self._versions[name]
        if namespace and len(versions) == 1:  # With several versions, it is open which of them the claim meets.
            versions[0].check_namespace(namespace)
        return [pool.configuration(subnet.bounds.start for subnet in pool.subnets) for pool in versions]


def _served_namespaces(body: JsonObject) -> Iterator[Reference]:
    if body.get("kind") == kinds.ADDRESS_POOLS.kind:
        for index, name in enumerate(list_at(body, "spec", "namespaces")):
            yield Reference(path=f"spec.namespaces[{index}]", name=str(name), kinds=("Namespace",))
    if body.get("kind") in (kinds.ADDRESS_POOLS.kind, kinds.NETWORKS.kind):
        for index, item in enumerate(objects_at(body, "spec", "fixed")):
            yield Reference(
                path=f"spec.fixed[{index}].namespace", name=text_at(item, "namespace"), kinds=("Namespace",)
            )


def _pool_references(body: JsonObject) -> Iterator[Reference]:
    """Yield each ``addressFrom.pool`` in a class, claim or template."""
    match body.get("spec"):
        case {"config": list(entries)}:
            path = "spec.config"
        case {"devices": {"config": list(entries)}}:
            path = "spec.devices.config"
        case {"spec": {"devices": {"config": list(entries)}}}:
            path = "spec.spec.devices.config"
        case _:
            return
    for index, entry in enumerate(entries):
        match entry:
            case {"opaque": {"parameters": {"addressFrom": {"pool": str(name)}}}}:
                place = f"{path}[{index}].opaque.parameters.addressFrom.pool"
                yield Reference(path=place, name=name, kinds=(kinds.ADDRESS_POOLS.kind,))


def check_pools(objects: Sequence[JsonObject]) -> list[list[Fault]]:
    """Return each pool's errors and warnings. Of several versions of a pool, the last is compared with the others."""
    faults: list[list[Fault]] = []
    # The last valid version of each pool, and its position in ``objects``, by name.
    valid: dict[str, StoredPool] = {}
    positions: dict[str, int] = {}
    for position, body in enumerate(objects):
        pool = _as_stored(body)
        errors = _errors(body, pool)
        faults.append(errors or list(_host_bit_warnings(pool)))
        if not errors:
            valid[pool["metadata"]["name"]] = StoredPool.of(pool)
            positions[pool["metadata"]["name"]] = position

    for name, result in compare_pools(valid.values()).items():
        index = positions[name]
        if isinstance(result, RefusedPool):
            advice = "If these pools are for different clusters, run the check once for each cluster"
            faults[index].append(Fault("spec.ranges", f"{result.message}. {advice}"))
        else:
            faults[index] += (*_warnings(result), *fixed_checks.unreachable_items(result))
    return faults


def _as_stored(body: JsonObject) -> JsonObject:
    """Return the pool with the metadata that the API server guarantees. The name is empty if it has none."""
    metadata = body["metadata"] if isinstance(body.get("metadata"), dict) else {}
    name = metadata.get("name") or metadata.get("generateName")
    created = str(metadata.get("creationTimestamp") or _NOT_CREATED)
    known = {"creationTimestamp": created, "annotations": object_at(metadata, "annotations")}
    return {
        "metadata": {"name": name if isinstance(name, str) else "", **known},
        "spec": body.get("spec"),
    }


def _errors(body: JsonObject, pool: JsonObject) -> list[Fault]:
    """Return the errors of one manifest. ``pool`` is its form from ``_as_stored``."""
    faults = [Fault(key, unknown_key(key, _OBJECT_KEYS)) for key in body if key not in _OBJECT_KEYS]
    name = pool["metadata"]["name"]
    if not name:
        faults.append(Fault("metadata.name", "is required, and must be a string"))
    else:
        # After a generateName, the x stands for the suffix that the API server adds.
        full_name = name if body["metadata"].get("name") else f"{name}x"
        if message := pool_name_error(full_name):
            faults.append(Fault("metadata.name", message))

    if too_long := list(_too_long(pool["spec"], "spec")):
        return faults + too_long
    try:
        faults += read_pool(pool).empty_values
    except InvalidConfig as error:
        faults += error.faults
    return faults


def _too_long(part: object, path: str) -> Iterator[Fault]:
    """Yield the lists in a spec, or in one of its ranges, that are longer than the CRD allows."""
    if not isinstance(part, dict):
        return
    for key, items in part.items():
        if key in LIMITS and isinstance(items, list):
            if len(items) > LIMITS[key]:
                yield Fault(f"{path}.{key}", f"has {len(items)} entries; the API server accepts at most {LIMITS[key]}")
            elif f"{path}.{key}" == "spec.ranges":
                for index, entry in enumerate(items):
                    yield from _too_long(entry, f"spec.ranges[{index}]")


def _host_bit_warnings(pool: JsonObject) -> Iterator[ConfigWarning]:
    """Yield a warning for each prefix of a valid pool that has host bits. Stored pools rely on their being dropped."""
    for index, entry in enumerate(objects_at(pool, "spec", "ranges")):
        path = f"spec.ranges[{index}]"
        # With a start, the address in cidr cannot have been meant as the first one.
        if "start" not in entry and (meaning := _widened(entry["cidr"])):
            start = ip_interface(entry["cidr"]).ip
            advice = f"write that, add start: {start} to begin there, or correct the prefix length"
            yield ConfigWarning(f"{path}.cidr", f"{meaning}; {advice}")
        for position, exclusion in enumerate(list_at(entry, "exclude")):
            if "/" in exclusion and (meaning := _widened(exclusion)):
                yield ConfigWarning(f"{path}.exclude[{position}]", f"{meaning}; write that, one address, or FIRST-LAST")


def _widened(prefix: str) -> str:
    """Return what a prefix with host bits means, or "" if it has none."""
    written = ip_interface(prefix)
    if written.ip == written.network.network_address:
        return ""
    return f"{prefix} has host bits, so it means all of {written.network}"


def _warnings(pool: Pool) -> Iterator[ConfigWarning]:
    for index, route in enumerate(pool.routes):
        if is_on_link_default(route, pool.subnets):
            message = "has no gateway, so every destination is sought on the link itself; set one here or in a range"
            yield ConfigWarning(f"spec.routes[{index}]", message)

    for index, subnet in enumerate(pool.subnets):
        path, network = f"spec.ranges[{index}]", subnet.network
        if not (subnet.usable.intervals or pool.fixed_addresses.within(network)):
            yield ConfigWarning(path, "has no address left for pods; exclude less, or widen it")
        is_routed = any(
            other.gateway for other in pool.subnets if other.family == subnet.family and other.network != network
        )
        if pool.group_by and is_routed and not subnet.gateway:
            effect = "reach only the groups on their own wire" if pool.of_network else "do not reach the other groups"
            yield ConfigWarning(path, f"has no gateway, so its pods {effect} over the link")
        # Warn of a gateway that is the network or the broadcast address. A /31 has neither (RFC 3021). IPv6 is left
        # out, because there the first address is the routers' anycast address.
        has_broadcast_address = ipset.family(network.start) == 4 and len(network) > 2
        if subnet.gateway and has_broadcast_address:
            reserved = {network[0]: "network", network[-1]: "broadcast"}
            if what := reserved.get(ipset.number(subnet.gateway, pool.network)):
                yield ConfigWarning(f"{path}.gateway", f"{subnet.gateway} is the {what} address; use the router's")
