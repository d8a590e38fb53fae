"""Why rules in a pod's network namespace do not bind some pods and devices. Each function returns a clause, or ""."""

from __future__ import annotations

from collections.abc import Iterable

from dragoman_hookspecs import JsonObject

_CAPABILITIES = frozenset({"ALL", "NET_ADMIN"})


def of_pod(body: JsonObject) -> str:
    """Return how the pod itself can get past its rules."""
    spec = body.get("spec") or {}
    if (body["metadata"].get("labels") or {}).get("kubevirt.io") == "virt-launcher":
        return "it runs a virtual machine, whose bridged traffic is not filtered"
    if "kata" in (runtime := spec.get("runtimeClassName") or ""):
        return f"its runtime {runtime} is a virtual machine, whose traffic is not filtered"
    for key in ("initContainers", "containers", "ephemeralContainers"):
        for container in spec.get(key) or ():
            security = container.get("securityContext") or {}
            added = {
                each.upper().removeprefix("CAP_") for each in (security.get("capabilities") or {}).get("add") or ()
            }
            if security.get("privileged") or added & _CAPABILITIES:
                power = "is privileged" if security.get("privileged") else f"has {min(added & _CAPABILITIES)}"
                return f"its container {container.get('name')} {power}, and can remove the rules"
    return ""


def of_device(name: str, *, has_link: bool, companions: Iterable[str], parent_rdma: bool) -> str:
    """Return how traffic of a device passes by the rules. ``companions`` are the kinds of what moves with its link."""
    if not has_link:
        return f"its device {name} is no link of the pod, as under vfio, so nothing filters its traffic"
    if parent_rdma or "rdma" in companions:
        return f"its device {name} has RDMA, whose traffic is not filtered"
    return ""
