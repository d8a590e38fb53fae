"""Translates the ``ipam`` section of a CNI configuration into an ``Ipam`` record.

``READERS`` has a function for each IPAM plugin: static, host-local, whereabouts, dhcp and nv-ipam. A reader records
errors and notes on the section's keys and goes on, so that one run reports all mistakes.
The section is read through ``Fields``. Its ``refuse`` records an error for a key that is set, ``drop`` records a note
that a key has no effect, and ``finish`` notes all unread keys. Its typed getters, such as ``ip``, return nothing for
an invalid value and record the error, while ``raw`` returns the value as written.

The ranges of host-local and whereabouts later become an AddressPool, so they must fit what a pool can do.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import combinations

from dragoman_multus._definition import nv_ipam
from dragoman_multus._definition.network import Address, Ipam, Range, Route
from dragoman_multus._json.go_json import Cidr, Fields, Ip, Subnet, Unsupported, parse_cidr, parse_ip, shown

_U32 = 2**32 - 1
_MAX_RANGES = 64
_SCOPES = {0: "global", 253: "link", 254: "host"}
_ONE_PER_FAMILY = "would give a link several addresses of one IP family; an AddressPool gives one of each"
_ALWAYS_UNIQUE = (
    "overlapping ranges still get different addresses unless their network_name differs; while whereabouts also "
    "assigns with this setting, its first pod of a range or node slice can get an address that is in use"
)
_ONLY_POD_NAME = (
    'the agent\'s DHCP client can send only {"option": "host-name", "fromArg": "K8S_POD_NAME"}; remove this entry if '
    "the server does not need it"
)
_WHEREABOUTS_OWN = """
    datastore kubernetes log_file log_level leader_lease_duration leader_renew_deadline leader_retry_period
    reconciler_cron_expression sleep_for_race etcd_host etcd_username etcd_password etcd_key_file etcd_cert_file
    etcd_ca_cert_file
"""
"""The keys that configure the whereabouts program rather than the addresses."""


def read_ipam(section: Fields, network: str) -> Ipam:
    """Translate the ``ipam`` section, whose type must be empty or in ``READERS``.

    ``network`` is the name of the CNI configuration.
    """
    if not (plugin := section.text("type")):
        section.finish("CNI, because ipam has no type")
        return Ipam()
    ipam = READERS[plugin](section, network)
    section.finish(f"the {plugin} plugin")
    return ipam


def why_not_assigned(address: Ip, ranges: Sequence[Range]) -> str:
    """Return why host-local would not assign this address from these ranges, or "" if it would."""
    if any(address == span.gateway for span in ranges):
        return "is the gateway"
    bounds = (_bounds(span) for span in ranges if address in span.subnet)
    return "" if any(low <= int(address) <= high for low, high in bounds) else "is outside the assignable range"


def _static(section: Fields, _network: str) -> Ipam:
    return Ipam(plugin="static", addresses=_addresses(section, parse_cidr), routes=_routes(section))


def _addresses(section: Fields, read_cidr: Callable[[str], Cidr]) -> tuple[Address, ...]:
    addresses = []
    for entry in section.sections("addresses"):
        if address := entry.parsed("address", entry.text("address"), read_cidr, "an address with a prefix length"):
            addresses.append(Address(address=address, gateway=entry.ip("gateway")))
        elif not entry.raw("address"):
            entry.error("address", "is required")
    return tuple(addresses)


def _routes(section: Fields) -> tuple[Route, ...]:
    return tuple(filter(None, map(_route, section.sections("routes"))))


def _route(entry: Fields) -> Route | None:
    destination, gateway = entry.cidr("dst"), entry.ip("gw")
    options: dict[str, int | str | None] = {
        "metric": entry.number("priority", 0, _U32),
        "table": entry.number("table", 0, _U32),
    }
    entry.drop("ignored, as by the CNI plugins; a native class can set it", "mtu", "advmss")
    if scope := entry.number("scope", 0, 255):
        options["scope"] = _SCOPES.get(scope)
        if scope not in _SCOPES:
            entry.error("scope", f"must be 0 (global), 253 (link) or 254 (host), not {scope}")

    if destination is None:
        if not entry.raw("dst"):
            entry.error("dst", "is required")
        return None
    if gateway and gateway.version != destination.version:
        entry.error("gw", f"{gateway} and the destination {destination} are of different IP families")
    return Route(
        destination=destination.network,
        gateway=gateway,
        options={key: value for key, value in options.items() if value},
    )


def _host_local(section: Fields, network: str) -> Ipam:
    section.note("type", "addresses become unique in the cluster, not on each node, so the ranges must hold all pods")
    section.drop("not needed: the addresses come from an AddressPool", "dataDir")
    section.drop("only fills in dns of the status annotation; set dns instead", "resolvConf")

    # A link gets one address from each set of ranges. A subnet in the section itself is a set of its own.
    written_sets = [[section]] if section.raw("subnet") else []
    listed = section.raw("ranges") or []
    if not isinstance(listed, list) or not all(isinstance(range_set, list) and range_set for range_set in listed):
        section.error("ranges", 'must be a list of lists of ranges, such as [[{"subnet": "192.0.2.0/24"}]]')
        listed = []
    for index, entries in enumerate(listed):
        written_sets.append(section.sections_of(f"{section.path('ranges')}[{index}]", entries))
    if not written_sets and not section.raw("ranges"):
        section.error("", "needs subnet or ranges")

    range_sets = [tuple(filter(None, map(_host_local_range, entries))) for entries in written_sets]
    if any(_mixes_families(range_set) for range_set in range_sets):
        section.error("ranges", "mixes IPv4 and IPv6 in one list; give each family its own")
    elif _repeats_family(range_set[0] for range_set in range_sets if range_set):
        section.error("ranges", _ONE_PER_FAMILY)

    ranges = tuple(span for range_set in range_sets for span in range_set)
    _check_ranges(section, "ranges", ranges)
    return Ipam(plugin="host-local", ranges=ranges, routes=_routes(section), space=network)


def _host_local_range(entry: Fields) -> Range | None:
    cidr, start, end, gateway = entry.cidr("subnet"), entry.ip("rangeStart"), entry.ip("rangeEnd"), entry.ip("gateway")
    if cidr is None:
        if not entry.raw("subnet"):
            entry.error("subnet", "is required")
        return None

    subnet = cidr.network
    if subnet.num_addresses < 4:
        entry.error("subnet", f"{subnet} is too small to assign addresses from")
        return None
    for key, bound in (("rangeStart", start), ("rangeEnd", end)):
        if bound is not None and bound not in subnet:
            entry.error(key, f"{bound} is not in {subnet}")
            return None
    if start and end and int(end) < int(start):
        entry.error("rangeEnd", f"{end} is before rangeStart {start}")
        return None

    # host-local's default gateway is the subnet's first address.
    span = Range(subnet=subnet, start=start, end=end, gateway=gateway or subnet[1])
    _check_not_empty(span, entry, bound="rangeStart" if start else "rangeEnd", section=entry)
    return span


def _whereabouts(section: Fields, _network: str) -> Ipam:
    section.drop("only concerns whereabouts itself", *_WHEREABOUTS_OWN.split())
    section.drop("the file is not read; copy any ranges, routes or gateway from it", "configuration_path")
    section.drop("not needed: nodes take blocks of the AddressPool as they need them", "node_slice_size")
    if section.raw("enable_overlapping_ranges") is False:
        section.note("enable_overlapping_ranges", _ALWAYS_UNIQUE)

    # A range in the section itself counts as the first entry.
    entries = [section] if section.raw("range") else []
    entries += section.sections("ipRanges")
    gateway = section.parsed("gateway", section.text("gateway"), _sloppy_ip, "an IP address")
    ranges: tuple[Range, ...] = ()
    for entry in entries:
        if span := _whereabouts_range(entry):
            if gateway and gateway.version == span.subnet.version:
                span = replace(span, gateway=gateway)
            bound = next((key for key in ("range_start", "range_end") if entry.raw(key)), "range")
            _check_not_empty(span, entry, bound=bound, section=section)
            ranges += (span,)

    if not entries:
        section.error("", "needs range or ipRanges")
    if _repeats_family(ranges):
        section.error("ipRanges", _ONE_PER_FAMILY)
    _check_ranges(section, "range" if section.raw("range") else "ipRanges", ranges)
    return Ipam(
        plugin="whereabouts",
        addresses=_addresses(section, _sloppy_cidr),
        ranges=ranges,
        routes=_routes(section),
        space=section.text("network_name"),
    )


def _whereabouts_range(entry: Fields) -> Range | None:
    exclude = entry.each("exclude", _excluded, "a list of networks or addresses")
    bounds = {key: entry.text(key) for key in ("range_start", "range_end")}
    span = entry.parsed("range", entry.text("range"), _span, "like 192.0.2.0/24 or 192.0.2.10-192.0.2.99/24")
    if span is None:
        if not entry.raw("range"):
            entry.error("range", "is required")
        return None
    if span.start is not None:
        entry.drop("ignored, as by whereabouts, because range has its own bounds", *bounds)
        return replace(span, exclude=exclude)

    start, end = (_bound(entry, key, text, span.subnet) for key, text in bounds.items())
    if start and end and int(end) < int(start):
        entry.warn("range_end", "ignored, as by whereabouts, because it is before range_start")
        end = None
    return replace(span, start=start, end=end, exclude=exclude)


def _bound(entry: Fields, key: str, text: str, subnet: Subnet) -> Ip | None:
    """Return a range's start or end. One that is not an address in the subnet is ignored with a warning."""
    if not text:
        return None
    try:
        bound = _sloppy_ip(text)
        if bound in subnet:
            return bound
    except ValueError:
        pass
    entry.warn(key, f"ignored, as by whereabouts, because {shown(text)} is not an address in {subnet}")
    return None


def _span(text: str) -> Range:
    """Parse a range of whereabouts: a subnet, or ``first-last/prefix``. Raises ``ValueError``."""
    first, dash, rest = text.rpartition("-")
    last = _sloppy_cidr(rest)
    if not dash:
        return Range(subnet=last.network)
    if (start := _sloppy_ip(first)) not in last.network:
        raise ValueError(text)
    return Range(subnet=last.network, start=start, end=last.ip if int(last.ip) >= int(start) else None)


def _excluded(text: str) -> Subnet:
    if "/" in text:
        return _sloppy_cidr(text).network
    address = _sloppy_ip(text)
    return parse_cidr(f"{address}/{address.max_prefixlen}").network


def _without_leading_zeros(text: str) -> str:
    """Remove leading zeros from an IPv4 address. Python refuses 192.168.001.010; whereabouts reads it as decimal."""
    return text if ":" in text else re.sub(r"\b0+(?=[0-9])", "", text)


def _sloppy_ip(text: str) -> Ip:
    return parse_ip(_without_leading_zeros(text))


def _sloppy_cidr(text: str) -> Cidr:
    return parse_cidr(_without_leading_zeros(text))


def _mixes_families(ranges: Iterable[Range]) -> bool:
    return len({span.subnet.version for span in ranges}) > 1


def _repeats_family(ranges: Iterable[Range]) -> bool:
    versions = [span.subnet.version for span in ranges]
    return len(set(versions)) < len(versions)


def _check_ranges(section: Fields, key: str, ranges: tuple[Range, ...]) -> None:
    if len(ranges) > _MAX_RANGES:
        section.error(key, f"has {len(ranges)} ranges; the limit is {_MAX_RANGES}")
        return
    for one, other in combinations(ranges, 2):
        low, high = _bounds(one)
        other_low, other_high = _bounds(other)
        overlaps = low <= other_high and other_low <= high
        if one.subnet.version == other.subnet.version and overlaps:
            section.error(key, f"its ranges in {one.subnet} and {other.subnet} overlap")


def _check_not_empty(span: Range, entry: Fields, *, bound: str, section: Fields) -> None:
    """If the range has no address to assign, record an error for the key that causes this.

    ``entry`` has the range's keys, and ``bound`` is the key to blame if the range is too narrow. ``section`` is where
    the key ``gateway`` belongs.
    """
    if _has_addresses(span):
        return

    nothing = f"leaves no address of {span.subnet} to assign"
    if not _has_addresses(replace(span, gateway=None, exclude=())):
        entry.error(bound, f"{nothing}, because pods get neither its network nor its broadcast address; widen it")
    elif not _has_addresses(replace(span, gateway=None)):
        entry.error("exclude", f"{nothing}; exclude less, or widen the range")
    elif section.raw("gateway"):
        section.error("gateway", f"{nothing}, because {span.gateway} is the only one in the range; widen the range")
    else:
        cause = f"host-local keeps {span.gateway} for the gateway unless gateway is set"
        entry.error(bound, f"{nothing}, because {cause}; set gateway, or widen the range")


def _bounds(span: Range) -> tuple[int, int]:
    """Return the first and last assignable address, which are never the network or IPv4 broadcast address."""
    first, last = int(span.subnet[0]) + 1, int(span.subnet[-1])
    if span.subnet.version == 4:
        last -= 1
    return max(first, int(span.start or first)), min(last, int(span.end or last))


def _has_addresses(span: Range) -> bool:
    """Return whether the range has an address left beside its exclusions and its gateway."""
    free, last = _bounds(span)
    taken = [(int(block[0]), int(block[-1])) for block in span.exclude if block.version == span.subnet.version]
    if span.gateway:
        taken.append((int(span.gateway), int(span.gateway)))
    # Move the first candidate past each taken block that covers it.
    for low, high in sorted(taken):
        if low <= free <= high:
            free = high + 1
    return free <= last


def _dhcp(section: Fields, _network: str) -> Ipam:
    section.drop("not needed: the agent is the DHCP client", "daemonSocketPath")
    section.refuse("the agent's DHCP client chooses the metric of its routes", "priority")

    # The plugin requests the router (DHCP option 3) by default. After skipDefault, it does so only if that is listed.
    skips_defaults = False
    names_router = False
    for entry in section.sections("request"):
        skips_defaults |= bool(entry.raw("skipDefault"))
        if entry.raw("option") in ("routers", "3"):
            names_router = True
        else:
            entry.drop("not requested: only the address and routes are used", "option")
    asks_for_router = names_router or not skips_defaults
    return Ipam(plugin="dhcp", asks_for_router=asks_for_router, sends_pod_name=_provides_pod_name(section))


def _provides_pod_name(section: Fields) -> bool:
    """Return whether ``provide`` sends the pod's name as ``host-name``. Every other entry is refused."""
    provides_name = False
    for entry in section.sections("provide"):
        option, argument = entry.text("option"), entry.text("fromArg")
        if option in ("host-name", "12") and argument == "K8S_POD_NAME":
            entry.drop("ignored, as by the dhcp plugin, because fromArg takes precedence", "value")
            provides_name = True
        else:
            entry.skip("value")
            entry.error("", _ONLY_POD_NAME, Unsupported)
    return provides_name


READERS: Mapping[str, Callable[[Fields, str], Ipam]] = {
    "static": _static,
    "host-local": _host_local,
    "whereabouts": _whereabouts,
    "dhcp": _dhcp,
    nv_ipam.NAME: nv_ipam.read,
}
