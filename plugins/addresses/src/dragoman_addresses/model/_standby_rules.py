"""The reasons why a pod cannot stand by for a fixed address, for the agent and for the commands that predict it."""

from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._workloads import is_of_job
from dragoman_kit.pools.fixed import Slot

SEVERAL_LINKS = "it has fixed addresses on several links"
IPVLAN_ON_SAME_NODE = "it has an ipvlan link, and another pod on its node has the address"
_UNMUTING_CAPABILITIES = frozenset({"ALL", "NET_ADMIN"})


def pod_obstacle(pod: Pod, slot: Slot) -> str:
    """Return why a pod cannot stand by for a slot, as far as its spec shows, or ""."""
    if slot.mac:
        return "its item of fixed has mac"
    if is_of_job(pod):  # It would do its work on a muted link, and end.
        return "it belongs to a Job"

    # A service mesh injects an init container with NET_ADMIN, which only sets up its own rules.
    for container in (each for each in pod.containers if not each.ends_first):
        if container.is_privileged:
            return f"its container {container.name} is privileged, and so could unmute its link"
        if not _UNMUTING_CAPABILITIES.isdisjoint(container.added_capabilities):
            return f"its container {container.name} has NET_ADMIN, and so could unmute its link"
    return ""


def parameter_obstacle(*, has_mac: bool, requests_addresses: bool) -> str:
    """Return why a link with these parameters cannot be a standby, or ""."""
    if has_mac:
        return "its link has the parameter mac"
    return "its link has the parameter requestedAddresses" if requests_addresses else ""
