"""Adds a note to ``dragoman config check`` if a pod's default route leads over a link that will stand by.

Such a standby reaches only the cluster. That may be intended, so it is no warning.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from dragoman_addresses._pod_links import PodLink, Sources
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import values
from dragoman_kit.json_access import objects_at, text_at
from dragoman_kit.pools.fixed import FixedItem
from dragoman_kit.wording import some


class StandbyLink(NamedTuple):
    """The link of a workload whose pods will stand by."""

    item: FixedItem
    link: PodLink
    pod_pools: Collection[str] = ()
    """The names of the pools of all the pod's links."""


def notes(standbys: Sequence[StandbyLink], sources: Sources, pools: Mapping[str, Pool]) -> Iterator[str]:
    """Yield at most one note for each pool. An item that fails over counts also if the input lacks its workload."""
    for pool in pools.values():
        own = [standby for standby in standbys if standby.link.pool == pool.name]
        seen = {standby.item.spec.key for standby in own}
        if pool.of_network:
            unseen = (item for item in pool.fixed if item.fails_over and item.spec.key not in seen)
            own += (StandbyLink(item, sources.link(pool.name)) for item in unseen)

        cut_off = {
            str(item.slots[0])
            for item, link, names in own
            if _has_default_route(link, pool) and not _has_second_link(pool, map(pools.get, names))
        }
        if cut_off:
            yield (
                f"the default route of {pool.object_title} leads over the link that is muted while a pod stands by for "
                f"{some(sorted(cut_off))}, so that pod reaches only the cluster; if it needs more, give it a second "
                "link to that subnet with an ordinary address"
            )


def _has_default_route(link: PodLink, pool: Pool) -> bool:
    """Return whether the link takes the pod's default route from ``eth0``."""

    def is_set(parameter: str) -> bool:
        return values.BOOLEAN.normalise(link.parameters.get(parameter)) is True

    if link.parameters.get("vrf") or (is_set("sourceRouting") and not is_set("keepClusterRoutes")):
        return False
    routes = [(route.destination, route.metric, route.table) for route in pool.routes]
    for route in objects_at(link.parameters, "routes"):
        routes.append((text_at(route, "destination"), route.get("metric"), route.get("table")))

    for destination, metric, table in routes:
        is_default = destination == "default" or destination.endswith("/0")
        outranks_eth0 = destination.endswith("/1") or (is_default and (not metric or is_set("removeDefaultRoute")))
        if outranks_eth0 and not table:
            return True
    return False


def _has_second_link(pool: Pool, pod_pools: Iterable[Pool | None]) -> bool:
    subnets = {subnet.network for subnet in pool.subnets}
    others = (other for other in pod_pools if other and other.name != pool.name)
    return any(subnet.network in subnets for other in others for subnet in other.subnets)
