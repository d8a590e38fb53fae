"""What ``config check`` and ``config diff`` say about a Network's ``failoverSeconds``."""

from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_kit.annotations import PoolRecord
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.pools.fixed import FixedItem
from dragoman_kit.pools.spec import read_spec
from dragoman_network._translation import _addresses, _default_routes
from dragoman_network.spec import NetworkSpec
from dragoman_network.translate import Translation

KEY: Final = "failoverSeconds"
NO_ITEM: Final = "no item of fixed lets a pod stand by; that takes one pod's addresses, without mac and statefulSet"
_NO_STANDBY: Final = "a pod stands by only for an item with one pod's addresses, without mac and statefulSet"


def warnings(network: JsonObject) -> Iterator[Fault]:
    """Yield a warning for each value that lets no pod stand by. Such a Network is valid, and its further pods wait."""
    if without_field(written := object_at(network, "spec")) == written:
        return
    try:
        spec = NetworkSpec.of(network)
    except InvalidConfig:
        return  # The generator reports that.

    own = {item.key: f"spec.fixed[{index}].{KEY}" for index, item in enumerate(spec.fixed) if item.failover_seconds}
    of_network = [f"spec.{KEY}"] if spec.failover_seconds else []
    fixed = items(_addresses.pool_spec(spec))
    if spec.dhcp or _default_routes.is_vfio(spec):
        link = "with DHCP" if spec.dhcp else "under vfio"
        causes = dict.fromkeys((*of_network, *own.values()), f"a link {link} cannot be muted for a standby")
    else:
        causes = {own[item.spec.key]: _NO_STANDBY for item in fixed if item.spec.key in own and not item.allows_standby}
        if fixed and not any(item.allows_standby for item in fixed):
            causes |= dict.fromkeys(of_network, NO_ITEM)
    for path, cause in causes.items():
        yield ConfigWarning(path, f"has no effect, because {cause}")


def without_field(spec: JsonObject) -> JsonObject:
    """Return a Network's spec without its ``failoverSeconds`` and those of its items."""

    def without(fields: JsonObject) -> JsonObject:
        return {key: value for key, value in fields.items() if key != KEY}

    fixed = [without(item) for item in objects_at(spec, "fixed")]
    return without(spec) | ({"fixed": fixed} if fixed else {})


def consequences(network: Translation, old_spec: JsonObject) -> Iterator[str]:
    """Yield what an edit of the field does: for the whole Network if no item has it, and else for each item."""
    try:
        old = _addresses.pool_record(NetworkSpec.of({"spec": old_spec}))
    except InvalidConfig:
        old = PoolRecord()
    new = _addresses.pool_record(network.spec)

    if old.item_failover_seconds or new.item_failover_seconds:
        fixed = [item for item in items(object_at(network.pool, "spec")) if item.allows_standby]
        for before, item in zip(old.with_failover(fixed), new.with_failover(fixed), strict=True):
            if before != item:
                yield _effect_on_item(network.name, item)
    elif old != new:
        yield _effect_on_network(network.name, new.failover_seconds)


def _effect_on_item(network: str, item: FixedItem) -> str:
    address = f"the fixed address {item.slots[0]} of network {network}"
    if item.failover_seconds:
        return f"{address} fails over after {item.failover_seconds} s, also with running pods"
    return f"{address} no longer fails over, also with running pods"


def _effect_on_network(network: str, seconds: int) -> str:
    if seconds:
        return f"fixed addresses of network {network} fail over after {seconds} s, also those of running pods"
    return f"fixed addresses of network {network} no longer fail over, also those of running pods"


def items(pool_spec: JsonObject) -> Sequence[FixedItem]:
    """Return a pool's items of ``fixed``, or none if it is invalid."""
    try:
        return read_spec(pool_spec).fixed
    except InvalidConfig:
        return ()
