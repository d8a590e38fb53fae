"""Notes for a definition whose VFs need something of the node or of the pods that the conversion does not provide."""

from collections.abc import Iterator

from dragoman_hookspecs import Fault
from dragoman_multus._definition import sriov_networks
from dragoman_multus._definition.extended_resources import HOST_SETS_PF_UP
from dragoman_multus._definition.network import Network


def network_notes(network: Network, driver: str) -> Iterator[Fault]:
    """Yield the notes of an SR-IOV definition."""
    if network.link.plugin not in sriov_networks.PLUGINS.values():
        return

    # Without a resource, the definition names one VF by ``deviceID``, so Dragoman does not create the VFs.
    if not network.link.resource_name:
        yield Fault("deviceID", HOST_SETS_PF_UP)
    if network.parameters.get("linkState") == "enable":
        yield Fault(
            "link_state",
            "is enable, but a pod still waits while the PF has no carrier, because its VFs are tainted. For a port "
            "without a cable, give the pod a ResourceClaimTemplate of its own, and add "
            f"tolerations: [{{key: {driver}/unhealthy, operator: Exists}}] to the VF's request. "
            "That also admits VFs that are broken",
        )
