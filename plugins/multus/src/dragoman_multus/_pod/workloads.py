"""Replaces the networks annotation by a claim, in every pod or pod template of a manifest, for ``multus convert``.

Each pod gets a ResourceClaimTemplate, and loses the annotation and the containers' limits for the networks' extended
resources. Errors and notes are collected in ``Findings``. The paths that ``nested_objects`` yields end in a dot, as
in ``metadata.annotations.``. The first functions only recognize requests for networks, also misspelt ones.
"""

import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.generated import DRA_VERSION, label
from dragoman_kit.json_access import object_at
from dragoman_kit.wording import similar_names
from dragoman_multus._definition.main_plugins import BRIDGE_RESOURCE
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._json.go_json import Findings, shown
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._pod import link_sysctls, vf_count
from dragoman_multus._pod.annotation import located, parse_annotation
from dragoman_multus._pod.claims import claim_spec
from dragoman_multus._pod.mentions import DEFAULT_NETWORK
from dragoman_multus._pod.numa import Alignment, keep_alignment

_STATUS = ("k8s.v1.cni.cncf.io/network-status", "k8s.v1.cni.cncf.io/networks-status")
_CLAIM = "networks"
_UNKNOWN_KIND = "taken for a pod spec; check that its controller passes resourceClaims and resources.claims on to pods"
_NOT_COUNTED = "its claim does not count them first; with Kubernetes 1.36, convert with --count-vfs"
_OTHER_DOMAIN = re.compile(r".*(cncf\.io|multus[^/]*)(?<!\.dragoman\.dev)/networks?")
"""A key that ends in /network or /networks and whose domain looks like Multus's, except Dragoman's own keys."""


def mentions_multus(body: JsonObject) -> bool:
    """Return whether an object asks for Multus networks in any way, or tries to."""
    return any(_is_request(value) for _, value in nested_objects(body)) or any(misspellings(body))


def limits(body: JsonObject) -> Iterator[str]:
    """Yield the names of the resources that the object's containers have limits for."""
    for path, value in nested_objects(body):
        if path.endswith("resources.limits."):
            yield from value


def nested(body: JsonObject) -> Iterator[JsonObject]:
    """Yield the manifests inside an object, such as those of an OpenShift Template."""
    return (value for path, value in nested_objects(body) if path and {"kind", "metadata", "spec"} <= set(value))


def _is_request(value: JsonObject) -> bool:
    """Recognize the annotations, and the fields from which KubeVirt and Rook write them."""
    return bool(
        value.get(NETWORKS_ANNOTATION)
        or value.get(DEFAULT_NETWORK)
        or object_at(value, "multus").get("networkName")
        or value.get("provider") == "multus"
    )


def misspellings(body: JsonObject) -> Iterator[str]:
    """Yield the paths of annotations whose key is nearly Multus's."""
    for path, value in nested_objects(body):
        if path.lower().endswith("annotations."):
            yield from (path + key for key in map(str, value) if is_misspelt(key))


def is_misspelt(key: str) -> bool:
    """Return whether a key is nearly that of Multus's annotation."""
    if key in (NETWORKS_ANNOTATION, *_STATUS):
        return False
    near = key[:64].lower()
    return bool(_OTHER_DOMAIN.fullmatch(near) or similar_names(near, [NETWORKS_ANNOTATION], cutoff=0.9))


class Workloads:
    """Converts workloads that use the given ``networks``.

    ``why_missing`` returns why a network is not among them. ``namespace`` applies to workloads that name none.
    ``alignment`` concerns keeping a pod's CPUs on the NUMA node of its devices. ``count_vfs`` is ``--count-vfs``.
    """

    def __init__(
        self,
        networks: Mapping[NetworkName, Network],
        why_missing: Callable[[NetworkName], str],
        driver: str,
        namespace: str,
        alignment: Alignment,
        *,
        count_vfs: bool = False,
    ) -> None:
        self._count_obstacle = "" if count_vfs else _NOT_COUNTED
        """Why claims get no request that counts their VFs, or "" if they may get one."""
        self._alignment = alignment
        self._networks = networks
        self._why_missing = why_missing
        self._driver = driver
        self._namespace = namespace
        self.users: dict[NetworkName, set[str]] = {}
        """The namespaces of the workloads that were seen on each network."""

    def convert(self, original: JsonObject, findings: Findings) -> list[JsonObject]:
        """Return the generated objects, and then a changed copy of this one. Raises ``InvalidConfig``."""
        body = json.loads(json.dumps(original))  # Unlike deepcopy, this separates what YAML anchors share.
        # The pods and pod templates in the object, by their paths.
        pods = {
            candidate.prefix: candidate
            for candidate in pod_templates(body)
            if candidate.prefix is not None and "containers" in object_at(candidate.body, "spec")
        }

        templates = []
        for path, pod in pods.items():
            if template := self._convert_at(body, pod.body, path, findings):
                templates.append(template)
                # The object's kind is unknown, and this part of it only looks like a pod.
                if pod.partial:
                    findings.notes.append(Fault(pod.spec_path, _UNKNOWN_KIND))

        # Report the requests for networks that are not on a pod.
        of_pods = {f"{path}metadata.annotations." for path in pods}
        hint = f"ignored, as by Multus; did you mean {NETWORKS_ANNOTATION}?"
        findings.notes += (Fault(path, hint) for path in misspellings(body))
        for path, value in nested_objects(body):
            if not _is_request(value) or path in of_pods:
                continue
            if path == "metadata.annotations." and pods:
                findings.notes.append(Fault(path + NETWORKS_ANNOTATION, "ignored, as by Multus: it is not on the pod"))
            else:
                reason = "its controller annotates the pods itself; keep the definition, and use multus.namespaces"
                findings.errors.append(Fault(path.rstrip("."), reason))
        findings.check()

        # A claim that counts its VFs needs further objects for that count.
        is_counted = any(vf_count.is_counted(template["spec"]["spec"]) for template in templates)
        for_count = vf_count.objects(self._driver) if is_counted else []
        return [*for_count, *templates, body]

    def _convert_at(self, body: JsonObject, pod: JsonObject, path: str, findings: Findings) -> JsonObject | None:
        """Convert the pod at ``path``, and give its errors and notes their location in the object."""
        own = Findings()
        try:
            return self._convert_pod(body, pod, own)
        except InvalidConfig as error:
            raise InvalidConfig(located(fault, path) for fault in error.faults) from None
        finally:
            findings.notes += (located(note, path) for note in own.notes)

    def _convert_pod(self, body: JsonObject, pod: JsonObject, findings: Findings) -> JsonObject | None:
        """Change a pod in place, and return its ResourceClaimTemplate, or None if it needs none."""
        annotations = object_at(pod, "metadata", "annotations")
        spec, metadata = pod["spec"], object_at(body, "metadata")
        if annotations.get(DEFAULT_NETWORK):
            raise InvalidConfig.at(DEFAULT_NETWORK, "Dragoman adds links, and cannot replace the pod's eth0")
        text = annotations.get(NETWORKS_ANNOTATION) or ""
        if not isinstance(text, str):
            raise InvalidConfig.at(NETWORKS_ANNOTATION, f"must be a string, not {shown(text)}; put it in quotes")
        namespace = str(metadata.get("namespace") or self._namespace)
        if not (attachments := parse_annotation(text, namespace)):
            return None
        if spec.get("hostNetwork") is True:
            findings.notes.append(Fault(NETWORKS_ANNOTATION, "ignored, as by Multus, because of hostNetwork"))
            return None

        for attachment in attachments:
            self.users.setdefault(attachment.network, set()).add(namespace)
        if missing := [entry.network for entry in attachments if entry.network not in self._networks]:
            raise InvalidConfig(Fault("", f"{name} {self._why_missing(name)}") for name in dict.fromkeys(missing))

        # The claim sets the sysctls of the links. Take them out of the pod: from its spec, and from the annotation to
        # which an earlier conversion has moved them.
        sysctls = [
            *link_sysctls.decode(str(annotations.pop(link_sysctls.ANNOTATION, ""))),
            *link_sysctls.take(spec, text),
        ]
        claim = claim_spec(attachments, self._networks, self._driver, sysctls)
        attached = [self._networks[attachment.network] for attachment in attachments]
        # The claim has a request for each attachment, in order. Further requests, for node selectors, are left out.
        requests = zip(claim.spec["devices"]["requests"], attached, strict=False)
        resources = {request["name"]: network.link.resource_name for request, network in requests}
        claim = vf_count.with_count(claim, attached, self._count_obstacle)
        findings.notes += claim.notes
        findings.notes += (
            Fault(link_sysctls.PATH, f"{sysctl.name} is set through the claim instead") for sysctl in sysctls
        )

        # A template's spec is immutable, so another spec needs another name.
        owner = str(metadata.get("name") or metadata.get("generateName") or "pod")
        name = label(owner, json.dumps(claim.spec), shown=1)
        findings.notes += keep_alignment(spec, resources.values(), self._alignment)
        _attach(spec, name, resources, findings)
        for key in (NETWORKS_ANNOTATION, *_STATUS):
            annotations.pop(key, None)
        if not annotations:
            del pod["metadata"]["annotations"]

        names = {"name": name} | ({"namespace": metadata["namespace"]} if metadata.get("namespace") else {})
        kind = {"apiVersion": DRA_VERSION, "kind": "ResourceClaimTemplate"}
        return kind | {"metadata": names, "spec": {"spec": claim.spec}}


def _attach(spec: JsonObject, template: str, resources: Mapping[str, str], findings: Findings) -> None:
    """Add the claim to a pod's spec. ``resources`` has the extended resource of each request, or ""."""
    claims = _list(spec, "resourceClaims")
    name = _unused_name(claims)
    claims.append({"name": name, "resourceClaimTemplateName": template})
    containers = list(_list(spec, "containers"))
    if spec.get("initContainers"):
        containers += _list(spec, "initContainers")
    holders = _take_device_limits(containers, resources, findings)

    # A container refers to each request for whose resource it had a limit, and to each request for which no container
    # had one. If those are all requests, it refers to the claim as a whole.
    for index, container in enumerate(containers):
        _remove_bridge_limits(container)
        requests = [request for request in resources if request not in holders or index in holders[request]]
        if not requests:
            continue
        references = _list(_object(container, "resources"), "claims")
        if len(requests) == len(resources):
            references.append({"name": name})
        else:
            references.extend({"name": name, "request": request} for request in requests)

    if node := spec.pop("nodeName", None):
        require_node(spec, node)
        message = "became a node affinity, because only the scheduler allocates claims"
        findings.notes.append(Fault("nodeName", f"{message}; the pod must now tolerate that node's taints"))


def _unused_name(claims: Sequence[JsonObject]) -> str:
    """Return the first of ``networks``, ``networks-2`` and so on that none of the pod's claims has."""
    taken = [claim.get("name") for claim in claims]
    name, number = _CLAIM, 1
    while name in taken:
        number += 1
        name = f"{_CLAIM}-{number}"
    return name


def _take_device_limits(
    containers: Sequence[JsonObject], resources: Mapping[str, str], findings: Findings
) -> dict[str, list[int]]:
    """Remove the old limits, and return for each request the indexes of the containers that had a limit for its device.

    Only those containers get the device's nodes in /dev. A request for which none had a limit is not in the result.
    """
    holders: dict[str, list[int]] = {}
    for resource in filter(None, dict.fromkeys(resources.values())):
        requests = [request for request, own in resources.items() if own == resource]
        # One slot for each unit of a container's limit. The cap keeps a huge limit cheap, and still shows an excess.
        counts = [min(_take_limit(container, resource), len(requests) + 1) for container in containers]
        slots = [index for index, count in enumerate(counts) for _ in range(count)]
        if len(slots) > len(requests):
            findings.notes.append(Fault(resource, f"the pod gets one device for each attachment: {len(requests)}"))
        # Deal the requests out to the slots. If there are more slots than requests, containers share a device.
        for position, index in enumerate(slots):
            holders.setdefault(requests[position % len(requests)], []).append(index)
    return holders


def _remove_bridge_limits(container: JsonObject) -> None:
    """Remove the limits for KubeVirt's bridge markers, which chose the pod's node as the claim now does."""
    for resource in list(object_at(container, "resources", "limits")):
        if str(resource).startswith(BRIDGE_RESOURCE):
            _take_limit(container, resource)


def _take_limit(container: JsonObject, resource: str) -> int:
    """Remove a resource from a container's requests and limits, and return the amount that it had."""
    count = 0
    for key in ("requests", "limits"):
        if resource in (amounts := object_at(container, "resources", key)):
            amount = str(amounts.pop(resource))
            # An amount that is not a plain small number, such as "1k", counts as one device.
            count = int(amount) if amount.isdecimal() and len(amount) < 10 else 1
            if not amounts:
                del container["resources"][key]
    return count


def require_node(spec: JsonObject, node: object) -> None:
    """Add an affinity for one node to a pod's spec. Raises ``InvalidConfig``."""
    required = _object(
        _object(_object(spec, "affinity"), "nodeAffinity"), "requiredDuringSchedulingIgnoredDuringExecution"
    )
    terms = _list(required, "nodeSelectorTerms")
    if not terms:
        terms.append({})
    # A node needs to match only one term, so each of them gets the condition.
    for term in terms:
        _list(term, "matchFields").append({"key": "metadata.name", "operator": "In", "values": [node]})


def _list(parent: JsonObject, key: str) -> list[JsonObject]:
    """Return the list of objects under a key, and create it if it is missing. Raises ``InvalidConfig``."""
    items = parent[key] = parent.get(key) or []
    if not isinstance(items, list) or not all(isinstance(item, dict) for item in items):
        raise InvalidConfig.at(key, "must be a list of objects")
    return items


def _object(parent: JsonObject, key: str) -> JsonObject:
    """Return the object under a key, and create it if it is missing. Raises ``InvalidConfig``."""
    child = parent[key] = parent.get(key) or {}
    if not isinstance(child, dict):
        raise InvalidConfig.at(key, f"must be an object, not {shown(child)}")
    return child
