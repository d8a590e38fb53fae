"""Adapt the addresses, routes and rules that a link had on the host to the pod that inherits them (``inherit``).

They come from the link's snapshot, which was taken before the link left the host.
"""

from __future__ import annotations

from collections.abc import Collection

from dragoman_hookspecs import Parameters
from dragoman_kit.netlink import Entry, _configure
from dragoman_kit.netlink._link_snapshot import LinkSnapshot
from dragoman_kit.pod._routing import numbers, owners

_IFA_F_NOPREFIXROUTE = 0x200


def address(entry: Entry, snapshot: LinkSnapshot, parameters: Parameters) -> Entry:
    """Return a host address for the pod."""
    # A label starts with the name that the link had on the host.
    result = {"local": entry["address"]} | {key: value for key, value in entry.items() if key != "label"}
    if "routes" not in parameters.inherit and any(
        _configure.is_subnet_route(host_route, entry) for host_route in snapshot["routes"]
    ):
        # NetworkManager had told the kernel to add no subnet route, and added one itself. The pod does not inherit
        # that route, so the kernel must add its own.
        result["flags"] &= ~_IFA_F_NOPREFIXROUTE
    return result


def route(entry: Entry, former_index: int, local: Collection[str]) -> Entry:
    """Return a host route without hops over other links, and without a source address that is not in ``local``.

    ``former_index`` is the index that the link had on the host.
    """
    result = {key: value for key, value in entry.items() if key != "prefsrc" or value in local}
    if entry["table"] == numbers.MAIN_TABLE and entry["proto"] not in owners.PROTOCOLS:
        result["proto"] = numbers.STATIC  # With its own protocol, it would be mistaken for a route of the workload.
    if "multipath" in entry:
        result["multipath"] = [hop for hop in entry["multipath"] if hop["oif"] == former_index]
    return result


def rules(snapshot: LinkSnapshot, parameters: Parameters) -> list[Entry]:
    """Return the rules that lead to the tables of inherited routes. A VRF takes all routes and needs none."""
    if "routes" not in parameters.inherit or parameters.vrf:
        return []
    tables = {entry["table"] for entry in snapshot["routes"]}
    names = {"lo": "lo"} | dict.fromkeys(
        (snapshot["name"], *snapshot.get("altnames", ())), parameters.pod_if_name or snapshot["name"]
    )
    return [
        entry | {key: names[entry[key]] for key in ("iifname", "oifname") if key in entry}
        for entry in snapshot["rules"]
        # The host's other links do not exist in the pod, or are different links of the same name.
        if entry["table"] in tables and all(entry.get(key, "lo") in names for key in ("iifname", "oifname"))
    ]
