"""Runs ``dragoman policy check``: turns its arguments into the connections that they mean, and has each decided.

A pod can have several links and addresses, and a port's name several numbers. So one question can stand for several
*flows*, each of which gets a verdict and a row in the output.

An *endpoint* is one link of a pod. An *end* is one address of such a link, or of a host that is no pod. ``home`` is the
namespace of the pods and networks for which the user names none.
"""

import itertools
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from ipaddress import ip_address, ip_interface
from pathlib import Path
from typing import NamedTuple, get_args

import click

from dragoman_hookspecs import Connect, DragomanError, InvalidConfig, rules
from dragoman_kit.commands import manifests
from dragoman_kit.wording import similar_names
from dragoman_policy import _spec
from dragoman_policy._commands.objects import Objects, from_cluster, from_files
from dragoman_policy._commands.verdicts import ICMP, End, Flow, Verdict, decide
from dragoman_policy._names import class_network, display_name
from dragoman_policy._peers import canonical
from dragoman_policy._topology import Endpoint


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """The arguments and options of the command."""

    source: str
    destination: str
    port: str
    driver: str
    namespace: str | None = None
    network: str | None = None
    files: Sequence[Path] = ()
    kubeconfig: Path | None = None
    context: str | None = None
    request_timeout: float | None = None


class _Target(NamedTuple):
    """The argument FROM or TO: an address, or a pod whose ``namespace`` may be left out."""

    address: str = ""
    namespace: str = ""
    name: str = ""


class _Port(NamedTuple):
    """The argument PORT."""

    protocol: str
    """Empty for a port's name that was given without a protocol."""
    port: int | str


def answer(question: Question, connect: Connect) -> list[Verdict]:
    """Return a verdict for each pair of links, IP family and port number. Raises ``DragomanError``."""
    targets = (_target(question.source, "FROM"), _target(question.destination, "TO"))
    port = _port(question.port)

    if question.files:
        home = question.namespace or "default"
        objects = from_files(question.files, question.driver, home)
    else:
        with manifests.or_files(
            lambda: connect(question.kubeconfig, question.context, question.request_timeout)
        ) as cluster:
            home = question.namespace or cluster.namespace
            objects = from_cluster(cluster, question.driver, sorted({end.namespace or home for end in targets}))

    networks = _networks(question.network, home)
    sources, destinations = (_ends(objects, target, home, networks) for target in targets)
    flows: list[Flow] = []
    for source, destination in _pairs(objects, sources, destinations, question):
        flows.extend(_flows(source, destination, port))
    return [decide(objects, flow) for flow in flows]


def _target(text: str, hint: str) -> _Target:
    """Parse FROM or TO. ``hint`` is the argument's name, for errors."""
    try:
        # An IPv4 or IPv6 subnet, which would otherwise be read as NAMESPACE/NAME or lose its prefix length.
        if not text.endswith(("/32", "/128")) and re.fullmatch(r"([\d.]+|.*:.*)/\d+", text):
            raise click.BadParameter("give one address, without a prefix length", param_hint=hint)
        return _Target(address=canonical(text))
    except ValueError:
        pass

    *prefixes, name = text.split("/")
    if prefixes and prefixes[0] in ("pod", "pods", "po"):
        del prefixes[0]
    # What remains before the name can only be a namespace. Each function of ``rules`` returns an error text, if any.
    has_valid_namespace = len(prefixes) <= 1 and not any(map(rules.dns_label, prefixes))
    has_valid_name = not rules.dns_subdomain(name)
    # Three or more numbers with dots are a valid pod name, but far more likely a mistyped address.
    looks_like_address = re.fullmatch(r"\d+(\.\d+){2,}", name)
    if not has_valid_namespace or not has_valid_name or looks_like_address:
        raise click.BadParameter(f"{text!r} is not an IP address, NAME, pod/NAME or NAMESPACE/NAME", param_hint=hint)
    return _Target(namespace=prefixes[0] if prefixes else "", name=name)


def _port(text: str) -> _Port:
    """Parse PORT, such as ``5432``, ``53/udp``, ``udp/53``, ``metrics`` or ``icmp``."""
    if text.upper() == ICMP:
        return _Port(ICMP, 0)

    protocols = get_args(_spec.Protocol)
    port, slash, protocol = text.partition("/")
    # The protocol may also come first, as in ``udp/53``.
    if port.upper() in protocols and protocol.upper() not in (*protocols, ""):
        port, protocol = protocol, port
    if slash and protocol.upper() not in protocols:
        raise click.BadParameter(f"the protocol must be tcp, udp or sctp, not {protocol!r}", param_hint="PORT")

    try:
        parsed = _spec.Port(port=port).port
    except InvalidConfig:
        message = f"{port!r} is not a number from 1 to {_spec.MAX_PORT}, a container port's name or icmp"
        raise click.BadParameter(message, param_hint="PORT") from None
    assert parsed is not None
    if not protocol and isinstance(parsed, int):
        protocol = "TCP"
    return _Port(protocol.upper(), parsed)


def _networks(name: str | None, home: str) -> frozenset[str] | None:
    """Return the networks that ``--network`` can mean, or None without that option."""
    if not name:
        return None
    # A name without a namespace can be a Multus definition in ``home``, or a DeviceClass.
    return frozenset([name] if "/" in name else [f"{home}/{name}", class_network(name)])


def _ends(objects: Objects, target: _Target, home: str, networks: frozenset[str] | None) -> list[End]:
    """Return each combination of a link and an address that FROM or TO stands for."""
    if target.address:
        holders = objects.topology.holders(target.address, networks)
        return [End(target.address, holder) for holder in sorted(holders, key=_order)] or [End(target.address, None)]

    key = f"{target.namespace or home}/{target.name}"
    if key not in objects.pods:
        raise DragomanError(f"{objects.source} has no pod {key}{_guess(key, objects)}")
    # The members of a bond have no traffic of their own.
    endpoints = [link for link in objects.topology.of_pod(key) if not (link.device and link.device.bond)]
    if not endpoints:
        # ``objects.pods`` has the reason why a pod has no link.
        raise DragomanError(f"pod {key} {objects.pods[key]}")

    chosen = [link for link in endpoints if networks is None or link.networks & networks]
    if not chosen:
        names = sorted({display_name(link.networks) for link in endpoints})
        raise DragomanError(f"pod {key} is not on that network, but on {', '.join(names)}")
    return [End(address, link) for link in sorted(chosen, key=_order) for address in link.addresses or [""]]


def _order(endpoint: Endpoint) -> tuple[str, str]:
    return endpoint.pod.key, endpoint.interface


def _guess(key: str, objects: Objects) -> str:
    """Return a clause that suggests a pod with the same or a similar name, or ""."""
    namesakes = [pod for pod in sorted(objects.pods) if pod.partition("/")[2] == key.partition("/")[2]]
    close = namesakes or similar_names(key, objects.pods, cutoff=0.8)
    return f"; did you mean {close[0]}?" if close else ""


def _pairs(
    objects: Objects, sources: Sequence[End], destinations: Sequence[End], question: Question
) -> list[tuple[End, End]]:
    """Return the pairs of ends to check: those that share a network.

    If none do, it returns all pairs of one IP family, because any two links may share a wire or a router.
    """
    names = f"{question.source} and {question.destination}"
    if not any(end.endpoint for end in (*sources, *destinations)):
        raise DragomanError(f"no pod has either of {names} on {question.network or 'an extra network'}")

    pairs = [
        (source, destination)
        for source, destination in itertools.product(sources, destinations)
        if not (source.endpoint and destination.endpoint and source.endpoint.pod == destination.endpoint.pod)
    ]
    if not pairs:
        raise DragomanError(f"{names} are the same pod, whose own traffic uses no extra link")

    pairs = [(source, destination) for source, destination in pairs if _have_same_family(source, destination)]
    if not pairs:
        raise DragomanError(f"{names} have no IP family in common")

    # If two of the sender's links have the destination's subnet, the kernel chooses, whatever their networks are. So a
    # link on another network is checked too if it has that subnet.
    reached = {destination.address for source, destination in pairs if source.shared_networks(destination)}
    connected = [
        (source, destination)
        for source, destination in pairs
        if source.shared_networks(destination)
        or (destination.address in reached and _is_on_link(objects, source, destination.address))
    ]
    return connected or pairs


def _have_same_family(source: End, destination: End) -> bool:
    """Return whether two ends have the same IP version. An end without an address fits either."""
    return not source.address or not destination.address or source.version == destination.version


def _is_on_link(objects: Objects, end: End, address: str) -> bool:
    """Return whether an address is in one of the subnets of an end's link."""
    link = objects.links.get((end.endpoint.pod.uid, end.endpoint.interface)) if end.endpoint else None
    return bool(link and address and any(ip_address(address) in ip_interface(own).network for own in link.ips))


def _flows(source: End, destination: End, port: _Port) -> Iterator[Flow]:
    """Yield a flow for the port's number, or for each number that its name has in the destination pod."""
    if isinstance(port.port, int):
        yield Flow(source, destination, port.protocol, port.port)
        return
    if destination.endpoint is None:
        raise DragomanError(f"no pod has {destination.address}, so the port {port.port} is unknown; give its number")

    pod = destination.endpoint.pod
    matching = [named for named in pod.ports if named.name == port.port and port.protocol in ("", named.protocol)]
    if not matching:
        others = ", ".join(f"{named.name}/{named.protocol.lower()}" for named in pod.ports)
        wanted = f"{port.protocol} port {port.port}".strip()
        alternatives = f" or one of {others}" if others else ""
        raise DragomanError(f"pod {pod.key} has no {wanted}; give a number{alternatives}")
    yield from (Flow(source, destination, named.protocol, named.number) for named in dict.fromkeys(matching))
