"""Finds, for ``config check --cluster``, the Networks whose running pods rely on having no ``Safeguards``.

Those pods have been prepared by an agent up to 0.1.8, and keep their behaviour. The pods that replace them do not.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, Parameters, RegisterChecks, values
from dragoman_kit import parameter_rules, schema
from dragoman_kit.claims import reported_devices
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.json_access import objects_at, text_at
from dragoman_kit.networks import network_of
from dragoman_kit.wording import some
from dragoman_network.translate import Translation, translate

_WITH_STATUS: Final = r"status\.dragoman\.dev/"


class _Link(NamedTuple):
    pod: str
    """As ``namespace/name``."""
    ips: Sequence[str]
    has_heard_router: bool


def register(request: RegisterChecks) -> None:
    """Register the check. The claims come first, because the check of Networks needs their pods."""
    links: defaultdict[str, list[_Link]] = defaultdict(list)

    def read_claims(claims: Sequence[JsonObject]) -> list[list[Fault]]:
        for claim in claims:
            for network, link in _unguarded_links(claim):
                links[network].append(link)
        return [[] for _ in claims]

    def check(body: JsonObject) -> list[Fault]:
        if not (of_network := links.get(text_at(body, "metadata", "name"))):
            return []
        try:
            network = translate(body, driver="")
        except InvalidConfig:  # The check of its generated objects reports that.
            return []
        return [*_lost_default_route(network, of_network), *_shared_addresses(network, of_network)]

    request.add_matching(_WITH_STATUS, read_claims)
    request.add(NETWORKS.api_version, NETWORKS.kind, lambda networks: map(check, networks))


def _unguarded_links(claim: JsonObject) -> Iterator[tuple[str, _Link]]:
    """Yield each attached link of a Network that has no safeguards, with that Network's name."""
    for driver in {text_at(entry, "driver") for entry in objects_at(claim, "status", "devices")}:
        for device in reported_devices(claim, driver):
            network, attachment = network_of(device.device_class, device.data), device.status.attachment
            if network and attachment and attachment.attached and "safeguards" not in device.data:
                pod = f"{text_at(claim, 'metadata', 'namespace')}/{attachment.pod_name}"
                yield network, _Link(pod, attachment.attached.ips, bool(attachment.attached.autoconfigured))


def _lost_default_route(network: Translation, links: Sequence[_Link]) -> Iterator[Fault]:
    pods = sorted({link.pod for link in links if link.has_heard_router})
    if not pods or any(route.destination in ("default", "0.0.0.0/0", "::/0") for route in network.spec.routes):
        return
    common = {key: value for key, value in network.parameters.items() if key in schema.keys(Parameters)}
    parameters = schema.decode(Parameters, common)
    # The ranges stand for the addresses that a pod gets from them.
    if parameter_rules.ignores_advertised_default(
        replace(parameters, addresses=(*parameters.addresses, *network.spec.subnets))
    ):
        yield ConfigWarning(
            "spec.dhcp" if network.spec.dhcp else "spec.ranges" if network.pool else "spec.parameters",
            f"an IPv6 router advertises itself to pod {some(pods)}; after the upgrade, new pods take no default route "
            "from it; if they need that, set parameters.interfaceSysctlIPv6.accept_ra_defrtr to 1, and otherwise to 0",
        )


def _shared_addresses(network: Translation, links: Sequence[_Link]) -> Iterator[Fault]:
    written = (network.parameters.get("detectConflicts"), network.spec.address_pool.get("detectConflicts"))
    if any(values.BOOLEAN.normalise(value) is not None for value in written if value is not None):
        return

    advice = "if that is intended, set parameters.detectConflicts to false"
    if network.parameters.get("addresses"):
        yield ConfigWarning(
            "spec.parameters.addresses",
            f"all pods get the same; after the upgrade, a new pod waits while another has them, also in a rolling "
            f"update; use ranges, or, {advice}",
        )
        return

    pods_by_ip = defaultdict(set)
    for link in links:
        for ip in link.ips:
            pods_by_ip[ip.partition("/")[0]].add(link.pod)
    if shared := sorted(ip for ip, pods in pods_by_ip.items() if len(pods) > 1):
        yield ConfigWarning(
            "spec",
            f"several pods have {some(shared)}, such as {some(sorted(pods_by_ip[shared[0]]))}; after the upgrade, a "
            f"new pod waits while another has its address; give each its own, or, {advice}",
        )
