"""Notes on the parts of a pod's spec that behave differently under Dragoman than under Multus.

They depend on when the links arrive, or on who allocates them. Each function in ``_CHECKS`` looks at one such part, and
docs/reference/multus.md sums them up. The pod may come from a file, so any part of it may be malformed.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import object_at
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._definition.sysctls import Sysctl
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._pod import doubled, link_sysctls
from dragoman_multus._pod.annotation import Attachment, located, parse_annotation

_ORDINARY_RUNTIME: Final = re.compile(r"runc|crun|nvidia(-cdi|-legacy)?|performance-.*")
"""The runtime classes that are known to run a pod on the node's own kernel."""
_DEVICE_VARIABLE: Final = re.compile(r"(?<!\$)\$\((PCIDEVICE_[\w.-]+)\)")
"""A ``$(PCIDEVICE_...)`` for the kubelet to expand. ``$$(...)`` is an escape, and does not match."""
_BANDWIDTH: Final = ("kubernetes.io/ingress-bandwidth", "kubernetes.io/egress-bandwidth")
_HOST_FOLDERS: Final = {
    "/run/k8s.cni.cncf.io": "Dragoman writes no files there; read device-info in the network-status annotation",
    "/kubelet/pod-resources": "that API lists Dragoman's devices under dynamic_resources, and not under devices",
}


@dataclass(frozen=True, slots=True)
class _Pod:
    """A pod or pod template, with the network of each attachment."""

    spec: JsonObject
    annotations: JsonObject
    networks: Sequence[Network]
    attachments: Sequence[Attachment]

    @property
    def resources(self) -> list[str]:
        """The extended resources from which the devices of its networks come."""
        return sorted({network.link.resource_name for network in self.networks} - {""})

    def parts(self, pattern: str) -> Iterator[tuple[str, JsonObject]]:
        """Yield the objects in the spec whose path ends in the pattern, each with that path and a dot."""
        for path, part in nested_objects(self.spec, "spec."):
            if re.search(rf"\.({pattern})\.$", path):
                yield path, part

    def accepting(self, key: str) -> str:
        """Name the networks to whose plugins Multus would pass this capability."""
        return ", ".join(sorted({str(network.name) for network in self.networks if key in network.accepts}))


def find(
    body: JsonObject,
    namespace: str,
    networks: Mapping[NetworkName, Network],
    is_replaced: Callable[[str], bool],
    other_drivers: doubled.OtherDrivers,
) -> Iterator[Fault]:
    """Yield the notes about each pod of an object. ``is_replaced`` returns whether Dragoman takes over a resource."""
    namespace = str(object_at(body, "metadata").get("namespace") or namespace)
    for template in pod_templates(body):
        if template.prefix is None:  # A bare pod spec has no metadata, and so no annotation.
            continue
        spec = _inherited(body) | object_at(template.body, "spec")
        pod = _read(template.body | {"spec": spec}, namespace, networks)
        if pod is None:
            continue

        notes = list(_limits_without_network(pod, is_replaced))
        if pod.networks:
            notes += (note for check in _CHECKS for note in check(pod))
            notes += other_drivers.warnings(spec, namespace, pod.networks)
        yield from (replace(note, location=template.path(note.path)) for note in notes)

        for index, attachment in enumerate(pod.attachments):
            if message := doubled.shared_mac(template, attachment, networks.get(attachment.network)):
                yield located(ConfigWarning(f"networks[{index}]", message), template.prefix)


def _inherited(body: JsonObject) -> JsonObject:
    """Return the fields that Volcano's Job gives to the pods whose template lacks them."""
    if not str(body.get("apiVersion")).startswith("batch.volcano.sh/"):
        return {}
    spec = object_at(body, "spec")
    return {"schedulerName": spec.get("schedulerName") or "volcano", "priorityClassName": spec.get("priorityClassName")}


def _read(template: JsonObject, namespace: str, networks: Mapping[NetworkName, Network]) -> _Pod | None:
    """Return the pod with those of its networks that are known, or None without containers or a valid annotation."""
    spec, annotations = object_at(template, "spec"), object_at(template, "metadata", "annotations")
    if "containers" not in spec:
        return None
    text = "" if spec.get("hostNetwork") is True else str(annotations.get(NETWORKS_ANNOTATION) or "")
    try:
        attachments = parse_annotation(text, namespace)
    except InvalidConfig:
        return None  # the conversion reports it
    known = [networks[attachment.network] for attachment in attachments if attachment.network in networks]
    return _Pod(spec, annotations, known, attachments)


def _limits_without_network(pod: _Pod, is_replaced: Callable[[str], bool]) -> Iterator[Fault]:
    """Yield a note for each limit for a resource that Dragoman takes over, if no network of the pod replaces it."""
    advice = "keep the device plugin for it" if pod.spec.get("hostNetwork") else "add such a network to its annotation"
    for path, limits in pod.parts(r"resources\.limits"):
        for name in map(str, limits):
            if is_replaced(name) and name not in pod.resources:
                cause = "none of the pod's networks has this resource, so no claim replaces the device plugin's device"
                yield Fault(path + name, f"{cause}; {advice}")


def _runtime(pod: _Pod) -> Iterator[Fault]:
    name = pod.spec.get("runtimeClassName")
    if name and not _ORDINARY_RUNTIME.fullmatch(str(name)):
        cause = "the links arrive after the sandbox has started, which fails with gVisor and Kata"
        yield Fault("spec.runtimeClassName", f"{cause}; if {name} is such a runtime, keep the pod with Multus")


def _scheduling(pod: _Pod) -> Iterator[Fault]:
    name = pod.spec.get("schedulerName")
    if name and name != "default-scheduler":
        yield Fault("spec.schedulerName", f"the pod starts only if {name} allocates claims; check that it has DRA on")
    if pod.resources and pod.spec.get("priorityClassName") and pod.spec.get("preemptionPolicy") != "Never":
        message = f"the scheduler preempts no pod for a claim, so this one waits for a free {', '.join(pod.resources)}"
        yield Fault("spec.priorityClassName", message)


def _remaining_sysctls(pod: _Pod) -> Iterator[Fault]:
    """Yield notes on the sysctls that stay in the pod's spec, as opposed to those that move into its claim."""
    moved = link_sysctls.of_attachments(pod.spec, str(pod.annotations[NETWORKS_ANNOTATION]))
    for sysctl in link_sysctls.of_pod(pod.spec):
        if sysctl not in moved and (effect := _changed_effect(sysctl, pod.networks)):
            yield Fault(link_sysctls.PATH, f"{sysctl.name} is written before the links arrive, so {effect}")


def _changed_effect(sysctl: Sysctl, networks: Sequence[Network]) -> str:
    """Return how the effect of a sysctl that stays in the pod changes, or ""."""
    name = ".".join(sysctl.parts)
    if sysctl.is_of_extra_link:
        return f"the pod starts only if the primary CNI creates {sysctl.link}; else set it with a tuning plugin"
    for network in networks:
        tuned = network.parameters.get("podSysctls", {})
        if name in tuned and tuned[name].split() != sysctl.value.split():
            return f"the tuning plugin of {network.name} now overrides it"
    # net.*.conf.default.* applies to the links that are added afterwards.
    if sysctl.link == "default":
        return "they now inherit it"
    if (name, sysctl.value) == ("net.ipv6.conf.all.disable_ipv6", "1"):
        return "a link with an IPv6 address or route now has IPv6"
    return ""


def _capabilities(pod: _Pod) -> Iterator[Fault]:
    """Yield notes on the pod's bandwidth annotations and host ports, which now apply only to eth0.

    Multus also passes them to every network whose plugin has the capability.
    """
    if names := pod.accepting("bandwidth"):
        for key in filter(pod.annotations.get, _BANDWIDTH):
            message = f"limits only eth0; to limit {names} too, set bandwidth in the networks annotation"
            yield Fault(f"metadata.annotations.{key}", message)
    if names := pod.accepting("portMappings"):
        for path, port in pod.parts(r"ports\[\d+\]"):
            if port.get("hostPort"):
                yield Fault(f"{path}hostPort", f"leads only to eth0, and not to {names}")


def _device_variables(pod: _Pod) -> Iterator[Fault]:
    """Yield notes on the PCIDEVICE variables.

    The kubelet can expand a device plugin's variables, but not those of a claim, which the runtime sets later.
    """
    if not pod.resources:
        return

    for resource in pod.resources:
        holders = [limits for _, limits in pod.parts(r"containers\[\d+\]\.resources\.limits") if resource in limits]
        if len(holders) > 1:
            message = f"the PCIDEVICE variables of each container list all of the pod's {resource}, not only its own"
            yield Fault("spec.containers", f"{message}; choose by interface in the network-status annotation")

    for path, container in pod.parts(r"(containers|initContainers)\[\d+\]"):
        for key in ("command", "args"):
            for name in dict.fromkeys(_DEVICE_VARIABLE.findall(str(container.get(key)))):
                message = f"the kubelet does not expand $({name}) for a claim; let a shell expand ${name} instead"
                yield Fault(path + key, message)


def _sources_of_information(pod: _Pod) -> Iterator[Fault]:
    for path, reference in pod.parts("fieldRef"):
        if reference.get("fieldPath") == f"metadata.annotations['{NETWORKS_ANNOTATION}']":
            cause = "is empty in a converted manifest, and while multus.coexist is true"
            yield Fault(f"{path}fieldPath", f"{cause}; read k8s.v1.cni.cncf.io/network-status from a volume")
    for path, volume in pod.parts("hostPath"):
        for folder, message in _HOST_FOLDERS.items():
            if folder in str(volume.get("path")):
                yield Fault(f"{path}path", message)


_CHECKS: Final = (_runtime, _scheduling, _remaining_sysctls, _capabilities, _device_variables, _sources_of_information)
