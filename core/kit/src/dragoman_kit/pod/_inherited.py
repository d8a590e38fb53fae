"""Adapt the addresses, routes and rules that a link had on the host to the pod that inherits them (``inherit``).

They come from the link's snapshot, which was taken before the link left the host.
"""

from collections.abc import Collection

from dragoman_hookspecs import Parameters
from dragoman_kit.netlink import Entry, _configure
from dragoman_kit.netlink._link_snapshot import LinkSnapshot
from dragoman_kit.pod._routing import numbers, owners

_IFA_F_NOPREFIXROUTE = 0x200


def address(entry: Entry, snapshot: LinkSnapshot, parameters: Parameters) -> Entry:
    """Return a host address for the pod."""
    # A label starts with the name that the link had on the host.
    result = {key: value for key, value in entry.items() if key != "label"}
    result.setdefault("local", entry["address"])  # The kernel lists most IPv6 addresses without that key.
    if "routes" in parameters.inherit:
        return result

    if any(_configure.is_subnet_route(host_route, entry) for host_route in snapshot["routes"]):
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
        # Dragoman recognizes its routes in a pod by their protocol, and would take this one for the pod's own.
        result["proto"] = numbers.STATIC
    if "multipath" in entry:
        result["multipath"] = [hop for hop in entry["multipath"] if hop["oif"] == former_index]
    return result


def rules(snapshot: LinkSnapshot, parameters: Parameters) -> list[Entry]:
    """Return the rules that lead to the tables of inherited routes. A VRF takes all routes and needs none."""
    if "routes" not in parameters.inherit or parameters.vrf:
        return []
    tables = {entry["table"] for entry in snapshot["routes"]}
    # What a rule calls a link on the host, and what it must call that link in the pod.
    pod_names = {"lo": "lo"}
    for host_name in (snapshot["name"], *snapshot.get("altnames", ())):
        pod_names[host_name] = parameters.pod_if_name or snapshot["name"]

    inherited = []
    for entry in snapshot["rules"]:
        named_links = {key: entry[key] for key in ("iifname", "oifname") if key in entry}
        # The host's other links do not exist in the pod, or are different links of the same name.
        names_other_link = any(name not in pod_names for name in named_links.values())
        if entry["table"] in tables and not names_other_link:
            inherited.append(entry | {key: pod_names[name] for key, name in named_links.items()})
    return inherited
