"""Parses the pod annotation ``k8s.v1.cni.cncf.io/networks``, in its JSON or short form, into ``Attachment`` records.

Each entry is read through ``Fields``, whose getters record an error in ``Findings`` for an invalid value, so that one
run reports all mistakes. ``refuse`` records an error for a key that is set, and ``finish`` notes the unread keys.
"""

from dataclasses import dataclass, field, replace

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, rules, values
from dragoman_multus._definition import nv_ipam, rdma
from dragoman_multus._definition.chained import rate_limit
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._json import go_json
from dragoman_multus._json.go_json import Cidr, Fields, Findings, Ip, Unsupported, parse_cidr, parse_ip, shown

MAX_ATTACHMENTS = 32
"""The limit of requests in one claim."""

_PATH = "networks"
_TUNING_ARGUMENTS = ("sysctl", "promisc", "mtu", "allmulti", "txQLen")


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    """One entry of the annotation: a network, and what the pod asks for on its link."""

    network: NetworkName
    interface: str
    """The requested name, or ``net`` and the entry's position."""
    ips: tuple[Cidr | Ip, ...] = ()
    """The requested addresses, which may lack the prefix length."""
    mac: str | None = None
    default_route: tuple[Ip, ...] | None = None
    """The gateways in ``default-route``, or None if the entry lacks the key."""
    rate_limit: JsonObject = field(default_factory=dict)
    guid: str | None = None
    ipam_claim: str = ""
    """The IPAMClaim that ``ipam-claim-reference`` names, by which a virtual machine keeps its addresses."""
    maps_ports: bool = False
    replaces_addresses: bool = False
    """Whether ``ips`` came from ``cni-args``, where they replace the definition's static addresses."""
    tuning: tuple[str, ...] = ()
    """The keys of ``cni-args`` that the tuning plugin would apply."""
    nv_ipam: tuple[str, ...] = ()
    """The keys of ``cni-args`` that nv-ipam, NVIDIA's IPAM plugin, would apply."""
    notes: tuple[Fault, ...] = ()


def parse_annotation(text: str, namespace: str) -> tuple[Attachment, ...]:
    """Return the attachments of a pod in ``namespace``, in order. Raises ``InvalidConfig``."""
    if not text.strip():
        return ()
    # Like Multus, take the text for JSON if it has any of these characters.
    if any(sign in text for sign in '[{"'):
        entries = go_json.parse(text, _PATH)
        if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
            raise InvalidConfig.at(_PATH, 'must be a JSON list of objects, such as [{"name": "storage"}]')
    else:
        entries = [_short_entry(item) for item in text.split(",", MAX_ATTACHMENTS)]
    if len(entries) > MAX_ATTACHMENTS:
        message = f"has more than {MAX_ATTACHMENTS} entries, which is the limit of a claim"
        raise InvalidConfig([Unsupported(_PATH, message)])

    errors: list[Fault] = []
    attachments = [
        _attachment(Fields(entry, Findings(errors), f"{_PATH}[{index}]"), namespace, index + 1)
        for index, entry in enumerate(entries)
    ]
    taken = {"eth0"}
    for index, attachment in enumerate(attachments):
        name = attachment.interface
        if name in taken:
            errors.append(Fault(f"{_PATH}[{index}].interface", f"the pod already has an interface {shown(name)}"))
        taken.add(name)
    Findings(errors).check()
    return tuple(attachments)


def located(fault: Fault, pod: str) -> Fault:
    """Return an error or note about a pod with its location in the manifest.

    ``pod`` is the pod's own path there, such as ``spec.template.``.
    """
    place = fault.location or fault.path
    if place.startswith(("spec.", "metadata.")):
        return replace(fault, location=pod + place)
    # Any other fault is about the annotation, whose value the parser calls "networks", as in "networks[0].ips".
    rest = place.removeprefix(_PATH) if place.startswith(_PATH) else ""
    return replace(fault, location=f"{pod}metadata.annotations.{NETWORKS_ANNOTATION}{rest}")


def differ(one: str, other: str, namespace: str) -> bool:
    """Return whether two annotations mean different networks. KubeVirt may write the same ones in another spelling."""
    if one == other:
        return False
    try:
        old, new = (parse_annotation(annotation, namespace) for annotation in (one, other))
    except InvalidConfig:
        return True
    return [replace(entry, notes=()) for entry in old] != [replace(entry, notes=()) for entry in new]


def _short_entry(item: str) -> JsonObject:
    """Read ``[namespace/]name[@interface]``."""
    reference, _, interface = item.partition("@")
    namespace, _, name = reference.rpartition("/")
    return {"namespace": namespace.strip(), "name": name.strip(), "interface": interface.strip()}


def _attachment(entry: Fields, namespace: str, position: int) -> Attachment:
    network = NetworkName(entry.text("namespace") or namespace, entry.text("name"))
    # ``dns_subdomain`` and ``dns_label`` return an error message, so a true result means that the name is invalid.
    if rules.dns_subdomain(network.name):
        entry.invalid("name", network.name, f"{shown(network.name)} is not the name of a network")
    if entry.text("namespace") and (message := rules.dns_label(network.namespace)):
        entry.invalid("namespace", network.namespace, message)
    entry.refuse("a pod cannot choose its device; select it in the definition", "deviceID")

    ipam_claim = entry.text("ipam-claim-reference")
    arguments = entry.section("cni-args")
    # A pod can give addresses and a MAC directly or in ``cni-args``, and the direct ones win.
    ips = entry.each("ips", _address, "a list of IP addresses")
    from_arguments = arguments.each("ips", _address, "a list of IP addresses")
    interface, old_spelling = entry.link_name("interface"), entry.link_name("interfaceRequest")
    mac, mac_argument = entry.mac("mac"), arguments.mac("mac")
    gateways = entry.each("default-route", parse_ip, "a list of IP addresses")
    limit = rate_limit(entry.section("bandwidth"))
    guid = entry.parsed("infiniband-guid", entry.text("infiniband-guid"), values.GUID.parse, values.GUID.expected)
    tuning = tuple(key for key in _TUNING_ARGUMENTS if arguments.raw(key) is not None)
    for_nv_ipam = tuple(key for key in nv_ipam.ARGUMENTS if nv_ipam.is_given(arguments, key))
    maps_ports = bool(entry.raw("portMappings"))

    rdma.check_arguments(arguments)
    entry.finish("Multus")
    return Attachment(
        network=network,
        interface=interface or old_spelling or f"net{position}",
        ips=ips or from_arguments,
        mac=mac or mac_argument,
        default_route=None if entry.raw("default-route") is None else gateways,
        rate_limit=limit,
        guid=guid,
        ipam_claim=ipam_claim,
        maps_ports=maps_ports,
        replaces_addresses=bool(from_arguments and not ips),
        tuning=tuning,
        nv_ipam=for_nv_ipam,
        notes=tuple(entry.findings.notes),
    )


def _address(text: str) -> Cidr | Ip:
    return parse_cidr(text) if "/" in text else parse_ip(text)
