"""The reasons why a pod cannot stand by for a fixed address, for the agent and for the commands that predict it."""

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.pools.fixed import Slot

SEVERAL_LINKS = "it has fixed addresses on several links"
IPVLAN_ON_SAME_NODE = "it has an ipvlan link, and another pod on its node has the address"
_UNMUTING_CAPABILITIES = frozenset({"ALL", "NET_ADMIN"})


def pod_obstacle(pod: JsonObject, slot: Slot) -> str:
    """Return why a pod cannot stand by for a slot, as far as its spec shows, or ""."""
    if slot.mac:
        return "its item of fixed has mac"

    for container in (*objects_at(pod, "spec", "initContainers"), *objects_at(pod, "spec", "containers")):
        security = object_at(container, "securityContext")
        added = object_at(security, "capabilities").get("add") or ()
        capabilities = {str(name).upper().removeprefix("CAP_") for name in added}
        if security.get("privileged"):
            return f"its container {container.get('name')} is privileged, and so could unmute its link"
        if capabilities & _UNMUTING_CAPABILITIES:
            return f"its container {container.get('name')} has NET_ADMIN, and so could unmute its link"
    return ""


def parameter_obstacle(*, has_mac: bool, requests_addresses: bool) -> str:
    """Return why a link with these parameters cannot be a standby, or ""."""
    if has_mac:
        return "its link has the parameter mac"
    return "its link has the parameter requestedAddresses" if requests_addresses else ""
