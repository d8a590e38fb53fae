"""Detects pods and devices that can bypass the nftables rules in a pod's network namespace.

A reason is a clause for a message, such as "its container app is privileged, ...", or "" if there is none.
"""

from collections.abc import Iterable, Iterator, Mapping, Set

from dragoman_hookspecs import JsonObject, Link, Record
from dragoman_kit import titles

_CAPABILITIES = frozenset({"ALL", "NET_ADMIN"})


def of_pod(body: JsonObject, capabilities: Set[str] = _CAPABILITIES) -> str:
    """Return how a pod can bypass its rules: as a virtual machine, by privilege, or by one of the ``capabilities``."""
    if _is_launcher(body["metadata"].get("labels") or {}):
        return "it runs a virtual machine, whose bridged traffic is not filtered"
    return _of_spec(body, capabilities)


def of_new_pod(body: JsonObject) -> str:
    """Return why policy refuses a pod. It is ``of_pod``, except that a guest which already runs may migrate."""
    is_target = is_migration_target(body["metadata"].get("labels") or {})
    return _of_spec(body, _CAPABILITIES) if is_target else of_pod(body)


def is_migration_target(labels: Mapping[str, str]) -> bool:
    """Return whether a pod is the one into which KubeVirt migrates a running guest."""
    return _is_launcher(labels) and "kubevirt.io/migrationJobUID" in labels


def _is_launcher(labels: Mapping[str, str]) -> bool:
    return labels.get("kubevirt.io") == "virt-launcher"


def _of_spec(body: JsonObject, capabilities: Set[str]) -> str:
    spec = body.get("spec") or {}
    runtime = spec.get("runtimeClassName") or ""
    if "kata" in runtime:
        return f"its runtime {runtime} is a virtual machine, whose traffic is not filtered"

    for name, security in _containers(body):
        if security.get("privileged"):
            return f"its container {name} is privileged, and can remove the rules"
        if added := _capabilities(security, "add") & capabilities:
            return f"its container {name} has {min(added)}, and can remove the rules"
    return ""


def raw_sockets(body: JsonObject) -> str:
    """Return which container may have ``NET_RAW``. Runtimes may grant it unless it is dropped.

    Its packet sockets get past a policy's rules. But most pods have it, so ``of_pod`` does not count it.
    """
    for name, security in _containers(body):
        is_added = "NET_RAW" in _capabilities(security, "add")
        is_dropped = not _capabilities(security, "drop").isdisjoint({"ALL", "NET_RAW"})
        if is_added or not is_dropped:
            return f"its container {name} may have NET_RAW"
    return ""


def of_record(record: Record) -> str:
    """Return how the traffic of a prepared device bypasses the rules."""
    target = record.prepared.target if record.prepared else None
    return of_device(
        record.allocation.device.name,
        has_link=isinstance(target, Link),
        companions=[companion.kind for companion in target.companions] if isinstance(target, Link) else (),
        parent_rdma=record.allocation.parameters.enables("parent_rdma"),
    )


def of_device(name: str, *, has_link: bool, companions: Iterable[str], parent_rdma: bool) -> str:
    """Return how a device's traffic bypasses the rules.

    ``companions`` are the kinds of the further devices that the pod gets with the link, such as ``rdma``.
    ``parent_rdma`` says whether the pod gets the RDMA device of the link's parent.
    """
    device = "its device" if titles.is_generated(name) else f"its device {name}"
    if not has_link:
        return f"{device} is no link of the pod, as under vfio, so nothing filters its traffic"
    if parent_rdma or "rdma" in companions:
        return f"{device} has RDMA, whose traffic is not filtered"
    return ""


def of_member(interface: str, bond: str) -> str:
    """Return how traffic bypasses the rules of a bond's member, if the bond has none."""
    return f"its link {interface} is a member of {bond}, which has the traffic; name the bond's network"


def _containers(body: JsonObject) -> Iterator[tuple[str, JsonObject]]:
    """Yield the name and security context of each container of a pod."""
    for key in ("initContainers", "containers", "ephemeralContainers"):
        for container in (body.get("spec") or {}).get(key) or ():
            yield container.get("name"), container.get("securityContext") or {}


def _capabilities(security: JsonObject, key: str) -> set[str]:
    """Return the capabilities that a security context lists under ``add`` or ``drop``."""
    names = [name.upper() for name in (security.get("capabilities") or {}).get(key) or ()]
    # Runtimes differ on the prefix CAP_, so assume the worst. "add: CAP_NET_RAW" counts, because some runtimes accept
    # it. "drop: CAP_NET_RAW" does not, because containerd puts another CAP_ before it, and then drops nothing.
    return {name.removeprefix("CAP_") if key == "add" else name for name in names}
