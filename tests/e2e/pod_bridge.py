"""A third-party manager that builds a bridge in the pod, over other requests of the claim."""

from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_hookspecs import LINK_PARAMETERS, Allocation, Device, DeviceManager, Inventory, NoSettings
from dragoman_kit.managers import InPodManager, Port
from dragoman_kit.netlink import Netlink


@dataclass(frozen=True, slots=True, kw_only=True)
class BridgeParameters:
    """``ports``: the requests whose links join the bridge."""

    ports: tuple[str, ...] = ()


class PodBridges(InPodManager[NoSettings]):
    """Offers one bridge."""

    type = "pod-bridge"

    def inventory(self) -> Inventory:
        """Return the bridge."""
        return Inventory(devices=(Device(name="pod-bridge0", identity="tag:pod-bridge0"),))

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation, ports: Sequence[Port]) -> None:
        """Create the bridge."""
        del allocation, ports
        netlink.add_link(name, "bridge")

    def port_requests(self, allocation: Allocation) -> tuple[str, ...]:
        """Return the parameter."""
        own: BridgeParameters = allocation.parameters.own
        return own.ports


plugin = DeviceManager(
    type=PodBridges.type,
    settings_key="podBridge",
    settings=NoSettings,
    create=PodBridges,
    parameters=BridgeParameters,
    applies=LINK_PARAMETERS,
)
