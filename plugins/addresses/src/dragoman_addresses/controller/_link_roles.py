"""Reads from a ResourceClaim's status which links have a fixed address, and in which role."""

from collections.abc import Iterable
from dataclasses import dataclass

from dragoman_addresses.model import claims
from dragoman_addresses.model._reservations import FIXED, SPEC_KEY, STATE_KEY, Holder
from dragoman_hookspecs import JsonObject
from dragoman_kit.claims import HolderReport, StatusData
from dragoman_kit.json_access import objects_at, text_at


@dataclass(frozen=True, slots=True, kw_only=True)
class FixedLink:
    """The link of a holder or a standby, as its agent reports it."""

    reservation: str
    claim: str
    node: str
    pod: str
    pod_uid: str
    has_role: bool
    """Whether its agent mutes it when it loses the address."""
    is_standby: bool
    is_muted: bool
    works: bool
    """Whether it is in its pod, and has carrier."""
    is_rate_limited: bool = False
    holder_report: HolderReport | None = None


def fixed_links(claim: JsonObject) -> tuple[FixedLink, ...]:
    """Return a claim's links with fixed addresses."""
    links = []
    for entry in objects_at(claim, "status", "devices"):
        # Most claims have none, so look before decoding.
        if text_at(entry, "data", "addresses", "state", SPEC_KEY, "owner", "kind") != FIXED:
            continue
        if (data := StatusData.decode(entry["data"])) is None:
            continue
        pod, pod_uid = claims.pod_of(claim, data)
        link = FixedLink(
            reservation=text_at(entry, "data", "addresses", "state", STATE_KEY),
            claim=claim["metadata"]["name"],
            node=text_at(entry, "pool"),  # An agent names the pool of its ResourceSlices after the node.
            pod=pod,
            pod_uid=pod_uid,
            has_role=data.role is not None,
            is_standby=data.is_standby,
            is_muted=data.is_muted,
            works=data.attachment is not None and not data.lacks_carrier,
            is_rate_limited=data.is_rate_limited,
            holder_report=data.holder_report,
        )
        links.append(link)
    return tuple(links)


def link_of(holder: Holder, links: Iterable[FixedLink]) -> FixedLink | None:
    """Return the holder's link, unless its agent has not reported that yet, or its claim is gone."""
    on_node = [link for link in links if link.node == holder.node]
    if holder.pod_uid:
        return next((link for link in on_node if link.pod_uid == holder.pod_uid), None)
    # An agent that has taken a reservation back does not name the pod.
    return next((link for link in on_node if not link.is_standby), None)
