"""What ``config check`` and ``config diff`` say about a Network's ``failoverSeconds``."""

from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_kit.json_access import object_at
from dragoman_kit.pools.fixed import FixedItem
from dragoman_kit.pools.spec import read_spec
from dragoman_network._translation import _addresses, _default_routes
from dragoman_network.spec import NetworkSpec
from dragoman_network.translate import Translation

KEY: Final = "failoverSeconds"
NO_ITEM: Final = "no item of fixed lets a pod stand by; that takes one pod's addresses, without mac and statefulSet"


def warnings(network: JsonObject) -> Iterator[Fault]:
    """Yield a warning if no pod of the Network could stand by. Such a Network is valid, and its further pods wait."""
    if KEY not in object_at(network, "spec"):
        return
    try:
        spec = NetworkSpec.of(network)
    except InvalidConfig:
        return  # The generator reports that.

    if not spec.failover_seconds:
        return
    if spec.dhcp or _default_routes.is_vfio(spec):
        link = "with DHCP" if spec.dhcp else "under vfio"
        yield ConfigWarning(f"spec.{KEY}", f"has no effect, because a link {link} cannot be muted for a standby")
    elif (fixed := items(_addresses.pool_spec(spec))) and not any(item.allows_standby for item in fixed):
        yield ConfigWarning(f"spec.{KEY}", f"has no effect, because {NO_ITEM}")


def consequence(network: Translation) -> str:
    """Return what an edit of the field does."""
    if seconds := network.spec.failover_seconds:
        return f"fixed addresses of network {network.name} fail over after {seconds} s, also those of running pods"
    return f"fixed addresses of network {network.name} no longer fail over, also those of running pods"


def items(pool_spec: JsonObject) -> Sequence[FixedItem]:
    """Return a pool's items of ``fixed``, or none if it is invalid."""
    try:
        return read_spec(pool_spec).fixed
    except InvalidConfig:
        return ()
