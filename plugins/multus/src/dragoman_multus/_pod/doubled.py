"""Warnings about the manifest of a workload on a Multus network whose link would exist twice.

In the first case, two of its pods have the same fixed MAC. They are either replicas, or the workload *surges*: its
rolling update starts a new pod before it stops the old one. In the second case (``OtherDrivers``), a pod gets a device
from both Dragoman and another DRA network driver.

An *attachment* is one entry of the pod's networks annotation. Its ``network`` is the translated definition, or None if
that is not among the checked files.
"""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_kit.commands.workloads import PodTemplate
from dragoman_kit.json_access import object_at, text_at
from dragoman_multus._definition.network import Network
from dragoman_multus._pod.annotation import Attachment
from dragoman_multus._pod.mentions import Mention

_DRIVER: Final = r"\b(?:\w+\.k8snetworkplumbingwg\.io|dra\.net|dranet|[\w.-]{0,40}cilium\.k8s\.io)\b(?![/-])"
"""The names of other network drivers, and of their classes.

A name that is followed by a slash does not match, because it is then only the domain of an attribute.
"""

_CLAIM_FIELDS: Final = {"resourceClaimName": "ResourceClaim", "resourceClaimTemplateName": "ResourceClaimTemplate"}
_CLASS: Final = re.compile(r'"deviceClassName": "([^"]+)"')
"""Finds the classes that a claim names, in the claim's JSON text."""
_ATTRIBUTE_DOMAIN: Final = re.compile(r"attributes\[[^]]*\]")
"""``attributes["domain"]`` in a CEL selector. Any driver's devices may have attributes of another driver's domain."""
_ADVICE_FOR_ANY_KIND: Final = "set maxSurge to 0 and maxUnavailable to 1, or give a Deployment the strategy Recreate"


def shared_mac(template: PodTemplate, attachment: Attachment, network: Network | None) -> str:
    """Return the warning for a MAC that two pods of a workload would have at the same time, or ""."""
    # A DaemonSet on a bridge is exempt: it has one pod per node, and the bridge's network may end at that node.
    is_alone = template.per_node and network is not None and network.link.plugin == "bridge"
    mac = _mac(attachment, network)
    if mac and template.has_replicas and not is_alone:
        return f"all replicas have the MAC {mac} on {attachment.network.name}; to give each its own, remove it"
    return fixed_mac(attachment, network, template.end_old_pod_first) if template.surges else ""


def fixed_mac(attachment: Attachment, network: Network | None, advice: str = _ADVICE_FOR_ANY_KIND) -> str:
    """Return the warning for a workload that starts a new pod before it stops the old one, or ""."""
    if not (mac := _mac(attachment, network)):
        return ""
    text = f"during a rolling update, the old and the new pod both have the MAC {mac} on {attachment.network.name}"
    return f"{text}; {advice}"


def _mac(attachment: Attachment, network: Network | None) -> str | None:
    """Return the link's fixed MAC: the pod's own if the network lets pods choose, and otherwise the definition's."""
    if network is None or (attachment.mac and "mac" in network.accepts):
        return attachment.mac
    return network.parameters.get("mac")


def chart_surges(mention: Mention) -> bool:
    """Return whether the chart values around an annotation start a new pod before they stop the old one.

    ``mention`` is the annotation's place in the values, and its ``parents`` are the objects that enclose it. The
    innermost object that names an update strategy decides. Without one, return False: a chart's default is unknown.
    """
    for parent in reversed(mention.parents):
        # Charts put the strategy beside the annotations, under "controller", or under "controllers.NAME".
        holders = [parent, object_at(parent, "controller")]
        # An annotation under one controller takes no strategy from the others.
        if "controllers." not in mention.path:
            holders += (object_at(parent, "controllers", name) for name in object_at(parent, "controllers"))
        if chosen := [holder for holder in holders if holder.get("strategy") or holder.get("deploymentStrategy")]:
            return any(map(_surges, chosen))
    return False


def _surges(values: JsonObject) -> bool:
    strategy = values.get("strategy") or values.get("deploymentStrategy")
    # The strategy is either an object as in a Deployment, or only a name with ``rollingUpdate`` beside it.
    if isinstance(strategy, dict):
        name, limits = strategy.get("type"), object_at(strategy, "rollingUpdate")
    else:
        name, limits = strategy, object_at(values, "rollingUpdate")
    max_surge = limits.get("maxSurge", limits.get("surge"))
    is_deployment = str(values.get("type") or values.get("kind")).lower() not in ("statefulset", "daemonset")
    return is_deployment and name == "RollingUpdate" and max_surge not in (0, "0%")


class OtherDrivers:
    """The claims and templates among some objects that ask another network driver for a device."""

    def __init__(self, bodies: Sequence[JsonObject] = ()) -> None:
        classes = [body for body in bodies if body.get("kind") == "DeviceClass"]
        driver_of_class = {_name(body): _driver(body) for body in classes}
        self.objects = [body for body in classes if driver_of_class[_name(body)]]
        """The claims and templates that ask another network driver for a device, and the classes of such drivers."""
        self._drivers: dict[tuple[str, str], dict[str, str]] = {}
        """The other driver of each such claim or template: by kind and name, then by namespace."""

        for body in bodies:
            if body.get("kind") not in _CLAIM_FIELDS.values():
                continue
            # A claim names the driver either itself, or through one of its classes.
            class_names = _CLASS.findall(json.dumps(body.get("spec")))
            drivers = [_driver(body), *(driver_of_class.get(name) for name in class_names)]
            if driver := next(filter(None, drivers), ""):
                self.objects.append(body)
                namespace = text_at(body, "metadata", "namespace")
                self._drivers.setdefault((body["kind"], _name(body)), {})[namespace] = driver

    def warnings(self, spec: JsonObject, namespace: str, networks: Iterable[Network]) -> Iterator[Fault]:
        """Yield a warning for each of a pod's claims for another driver, if a network of the pod takes a device too."""
        names = ", ".join(sorted({network.name.name for network in networks if network.link.resource_name}))
        claims = spec.get("resourceClaims")
        if not names or not isinstance(claims, list):
            return
        for index, claim in enumerate(claims):
            if isinstance(claim, dict) and (driver := self._of_claim(claim, namespace)):
                yield ConfigWarning(
                    f"spec.resourceClaims[{index}]",
                    f"claim {claim.get('name')} already gets a device from {driver}, and Dragoman adds a second one "
                    f"for {names}; if that claim is for the same link, remove it when the pod moves",
                )

    def _of_claim(self, claim: JsonObject, namespace: str) -> str:
        """Return the other driver that an entry of ``resourceClaims`` uses, or "". An empty namespace matches any."""
        for field, kind in _CLAIM_FIELDS.items():
            by_namespace = self._drivers.get((kind, text_at(claim, field)), {})
            for claim_namespace, driver in by_namespace.items():
                if not claim_namespace or namespace in ("", claim_namespace):
                    return driver
        return ""


def _name(body: JsonObject) -> str:
    return text_at(body, "metadata", "name")


def _driver(body: JsonObject) -> str:
    """Return the other network driver that an object's spec names, or ""."""
    match = re.search(_DRIVER, _ATTRIBUTE_DOMAIN.sub("", json.dumps(body.get("spec"))))
    return match[0] if match else ""
