"""Gives a pod one link when several of its containers have the limit of the same Network.

The scheduler makes a request for each container, and each request gets a share of the parent. The first request gets
the link, and the others *join* it. They have no row and no status entry, so everything else sees one device:

    request                 allocated       prepared
    container-0-request-0   eth1, share a   the link lan, with the joined request container-1-request-0
    container-1-request-0   eth1, share b   nothing

Only requests whose links would have the same name are joined. A written claim keeps a link for each request.
"""

from collections import Counter
from collections.abc import Hashable, Mapping, Sequence

from dragoman_hookspecs import Allocation, LinkSource
from dragoman_kit import entries, link_names, titles
from dragoman_kit.networks import NETWORK_ENTRY


def joined_requests(allocations: Sequence[Allocation]) -> Mapping[str, tuple[str, ...]]:
    """Return the requests that join the link of another, by that request. ``allocations`` are those of one claim."""
    counts = Counter(allocation.request for allocation in allocations)
    unfit = {allocation.request for allocation in allocations if not _can_be_joined(allocation)}

    # Several devices of one request are numbered, so their names are equal only if their counts are.
    links = {
        allocation.request: (allocation.device_class, allocation.parameters.pod_if_name, counts[allocation.request])
        for allocation in allocations
        if allocation.request not in unfit
    }
    return group(links)


def group(links: Mapping[str, Hashable]) -> Mapping[str, tuple[str, ...]]:
    """Group the requests of limits that ask for equal ``links``. Return the others of each group by its first one."""
    containers: dict[Hashable, dict[str, int]] = {}
    for request, link in links.items():
        if of_limit := titles.OF_LIMIT.fullmatch(request):
            containers.setdefault(link, {})[request] = int(of_limit[1])

    in_container_order = (sorted(indexes, key=indexes.__getitem__) for indexes in containers.values())
    return {first: tuple(others) for first, *others in in_container_order if others}


def _can_be_joined(allocation: Allocation) -> bool:
    device, name = allocation.device, allocation.parameters.pod_if_name
    is_of_network = NETWORK_ENTRY.fullmatch(str(device.attributes.get(entries.ATTRIBUTE))) is not None
    has_fixed_name = bool(name) and link_names.NUMBER not in str(name)
    is_new_link = device.effective_link_source is not LinkSource.NONE
    return is_of_network and bool(allocation.share_id) and has_fixed_name and is_new_link
