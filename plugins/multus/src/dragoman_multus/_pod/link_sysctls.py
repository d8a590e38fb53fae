"""Moves a pod's ``securityContext.sysctls`` for its extra links into the parameters of its claim.

The runtime writes a pod's sysctls before Dragoman attaches the links, and fails the pod sandbox if a sysctl does not
exist. So when a pod with Multus's annotation is converted, these sysctls are taken from its spec and kept in an
annotation. ``parameters`` then turns them into the claim's parameters. A pod may set only harmless sysctls
(``FOR_PODS``), and none that the network's definition sets itself (``is_fixed``).
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import InvalidConfig, JsonObject
from dragoman_kit.sysctl_rules import check_pod_sysctl
from dragoman_multus._definition.network import Network
from dragoman_multus._definition.sysctls import (
    FOR_PODS,
    NO_EXTRA_LINKS,
    PARAMETERS,
    Sysctl,
    definition_sysctls,
    is_fixed,
)
from dragoman_multus._json.go_json import Findings, Unsupported, shown

ANNOTATION: Final = "multus.dragoman.dev/sysctls"
"""The sysctls that the admission policy has taken from a pod, each as a line ``name=value``."""
PATH: Final = "spec.securityContext.sysctls"
IN_CLAIM: Final = "interfaceSysctlIPv4 or interfaceSysctlIPv6 of the claim, or in podSysctls of its class"
"""Where the sysctl of a link belongs, for a pod with a claim of its own."""


@dataclass(frozen=True, slots=True)
class SysctlRefused(Unsupported):
    """An error in the pod's sysctls, and not in its annotation."""


def of_pod(spec: JsonObject) -> list[Sysctl]:
    """Return the sysctls in a pod's spec, or none if the list is malformed."""
    match spec:
        case {"securityContext": {"sysctls": list(entries)}} if all(isinstance(entry, dict) for entry in entries):
            return [Sysctl(str(entry.get("name")), str(entry.get("value", ""))) for entry in entries]
    return []


def of_attachments(spec: JsonObject, annotation: str) -> list[Sysctl]:
    """Return a pod's sysctls for the links that its annotation adds.

    The admission policy must select the same sysctls, and cannot parse JSON. So in both, any word of the annotation
    counts as a link's name, and so do the default names net1, net2 and so on.
    """
    words = re.findall(r"[A-Za-z0-9_.-]+", annotation)
    extra = (sysctl for sysctl in of_pod(spec) if sysctl.link not in NO_EXTRA_LINKS)
    return [sysctl for sysctl in extra if sysctl.link in words or re.fullmatch("net[0-9]+", sysctl.link)]


def take(spec: JsonObject, annotation: str) -> list[Sysctl]:
    """Remove the sysctls that ``of_attachments`` selects from a pod's spec, and return them."""
    taken = of_attachments(spec, annotation)
    if taken:
        names = {sysctl.name for sysctl in taken}
        context = spec["securityContext"]
        kept = [entry for entry in context.pop("sysctls") if str(entry.get("name")) not in names]
        if kept:
            context["sysctls"] = kept
    return taken


def encode(sysctls: Iterable[Sysctl]) -> str:
    """Return the value of ``ANNOTATION``."""
    return "".join(f"{sysctl.name}={sysctl.value}\n" for sysctl in sysctls)


def decode(text: str) -> list[Sysctl]:
    """Read ``ANNOTATION``, in which a pod's owner can write anything."""
    lines = (line.partition("=") for line in text.split("\n") if line)
    return [Sysctl(name, value) for name, _, value in lines]


def check_links(sysctls: Iterable[Sysctl], links: Sequence[str]) -> None:
    """Raise ``InvalidConfig`` unless each sysctl is for one of the pod's extra links."""
    message = f"is for none of the pod's extra links, which are {', '.join(links)}; correct or remove it"
    if faults := [_refusal(sysctl, message) for sysctl in sysctls if sysctl.link not in links]:
        raise InvalidConfig(faults)


def parameters(sysctls: Iterable[Sysctl], network: Network, findings: Findings) -> JsonObject:
    """Return the parameters of a claim for the sysctls of one link, and record those that the pod may not set."""
    by_parameter: JsonObject = {}
    for sysctl in sysctls:
        # For example, net.ipv4.conf.net1.rp_filter. The CNI plugin tuning writes IFNAME for the link's name.
        _net, family, folder, _link, leaf = sysctl.parts
        in_tuning = f"net.{family}.{folder}.IFNAME.{leaf}"
        value = sysctl.value.strip()
        if definition_sysctls(network).get(in_tuning) == value:
            continue  # The definition already sets this value.

        is_harmless = folder == "conf" and leaf in FOR_PODS.get(family, ())
        if mistake := check_pod_sysctl(in_tuning, value) or _range_conflict(network, leaf, value):
            findings.errors.append(_refusal(sysctl, mistake))
        elif is_harmless and not is_fixed(network, family, leaf):
            by_parameter.setdefault(PARAMETERS[family], {})[leaf] = value
        else:
            message = (
                f"can be set only by the definition; remove it from the pod, or set it for all pods of {network.name} "
                f'with the chained plugin {{"type": "tuning", "sysctl": {{"{in_tuning}": {shown(value)}}}}}'
            )
            findings.errors.append(_refusal(sysctl, message))
    return by_parameter


def _range_conflict(network: Network, leaf: str, value: str) -> str:
    """Return why a sysctl conflicts with the network's address ranges, or "".

    The general check of parameters finds this conflict only for static addresses.
    """
    if leaf == "disable_ipv6" and value != "0" and any(span.subnet.version == 6 for span in network.ipam.ranges):
        return f"turns IPv6 off, but {network.name} assigns an IPv6 address; remove it, or use a network without one"
    return ""


def _refusal(sysctl: Sysctl, message: str) -> SysctlRefused:
    return SysctlRefused(PATH, f"{sysctl.name} {message}")
