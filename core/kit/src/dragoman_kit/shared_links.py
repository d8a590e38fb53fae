"""Gives a pod one link when several of its containers have the limit of the same Network.

The scheduler makes a request for each container, and each request gets a share of the parent. The first request gets
the link, and the others *join* it. They are not prepared and have no status entry,
so everything else sees one device:

    request                 allocated       prepared
    container-0-request-0   eth1, share a   the link lan, with the joined request container-1-request-0
    container-1-request-0   eth1, share b   nothing

Only requests whose links would have the same name are joined. A written claim keeps a link for each request.
"""

from collections import Counter
from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass

from dragoman_kit import link_names, titles

__all__ = ["RequestedLink", "group", "joined_requests"]


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestedLink:
    """One allocated device of a claim."""

    request: str
    device_class: str
    is_of_network: bool
    is_share: bool
    pod_if_name: str
    """The parameter ``podIfName``, or "" if it does not name a new link."""


def joined_requests(links: Sequence[RequestedLink]) -> Mapping[str, tuple[str, ...]]:
    """Return the requests that join the link of another, by that request. ``links`` are those of one claim."""
    counts = Counter(link.request for link in links)
    unfit = {link.request for link in links if not _can_be_joined(link)}

    # Several devices of one request are numbered, so their names are equal only if their counts are.
    fit = (link for link in links if link.request not in unfit)
    return group({link.request: (link.device_class, link.pod_if_name, counts[link.request]) for link in fit})


def group(links: Mapping[str, Hashable]) -> Mapping[str, tuple[str, ...]]:
    """Group the requests of limits that ask for equal ``links``. Return the others of each group by its first one."""
    containers: dict[Hashable, dict[str, int]] = {}
    for request, link in links.items():
        if of_limit := titles.OF_LIMIT.fullmatch(request):
            containers.setdefault(link, {})[request] = int(of_limit[1])

    in_container_order = (sorted(indexes, key=indexes.__getitem__) for indexes in containers.values())
    return {first: tuple(others) for first, *others in in_container_order if others}


def _can_be_joined(link: RequestedLink) -> bool:
    has_fixed_name = bool(link.pod_if_name) and link_names.NUMBER not in link.pod_if_name
    return link.is_of_network and link.is_share and has_fixed_name
