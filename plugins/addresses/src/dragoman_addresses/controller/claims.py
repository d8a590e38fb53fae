"""The addresses that ResourceClaims report in their device status. Counting them costs the nodes no extra write."""

from __future__ import annotations

import contextlib
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from dragoman_addresses import ipset
from dragoman_hookspecs import JsonObject

_STATUS_VERSION = "status.dragoman.dev/v1"


@dataclass(frozen=True, slots=True, kw_only=True)
class Usage:
    """One address of one device. ``network`` describes parent and VLAN; it is empty for a link that leads nowhere."""

    address: int
    pooled: bool
    network: str
    namespace: str
    claim: str
    pod: str
    pod_uid: str


def usages(claim: JsonObject) -> list[Usage]:
    """Return a claim's pooled and static addresses."""
    found: list[Usage] = []
    for entry in (claim.get("status") or {}).get("devices") or ():
        # The API server does not validate this data, and one malformed entry must not stop the controller.
        with contextlib.suppress(KeyError, TypeError, ValueError, AttributeError):
            if entry["data"]["apiVersion"] == _STATUS_VERSION:
                found += _of_device(claim["metadata"], entry["data"])
    return found


def duplicates(all_usages: Iterable[Usage]) -> Iterator[tuple[Usage, str]]:
    """Yield each use of an address that another pod has on the same parent and VLAN, with a message for its pod."""
    groups: defaultdict[tuple[str, int], list[Usage]] = defaultdict(list)
    for usage in all_usages:
        if usage.network and usage.pod_uid:
            groups[usage.network, usage.address].append(usage)
    for group in groups.values():
        for usage in group:
            if other := next((each for each in group if each.pod_uid != usage.pod_uid), None):
                # Events are readable in the pod's namespace, so another tenant's pod stays unnamed.
                who = f"pod {other.pod}" if other.namespace == usage.namespace else "a pod in another namespace"
                what = f"address {ipset.ip(usage.address)} of claim {usage.claim} on {usage.network}"
                yield usage, f"{what} is also used by {who}; use addressFrom to give each pod its own address"


def _of_device(metadata: JsonObject, data: JsonObject) -> Iterator[Usage]:
    config, attachment = data.get("config", {}), data.get("attachment", {})
    assigned = (data.get("addresses") or {}).get("addresses", ())
    for address in (*assigned, *config.get("addresses", ())):
        yield Usage(
            address=ipset.number(address),
            pooled=address in assigned and "pool" in config.get("addressFrom", {}),
            network=_network(data),
            namespace=metadata["namespace"],
            claim=metadata["name"],
            pod=str(attachment.get("podName", "")),
            pod_uid=str(attachment.get("podUID", "")),
        )


def _network(data: JsonObject) -> str:
    attributes = data.get("advertised", {}).get("attributes", {})
    parents = (attributes[key]["string"] for key in ("parentIfName", "pfName") if key in attributes)
    parent = str(next(parents, data.get("hostLink") or ""))
    vlan = data.get("config", {}).get("vlan") or attributes.get("vlan", {}).get("int")
    return f"{parent}, VLAN {vlan}" if parent and vlan else parent
