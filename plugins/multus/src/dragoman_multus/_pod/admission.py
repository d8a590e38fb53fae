"""A Python copy of the chart's admission policy, which converts an annotated pod into one with a claim.

A pod that asks for networks in Multus's annotation gets a reference to a ResourceClaimTemplate whose name is a hash of
that annotation. The controller later creates the template. ``dragoman sandbox`` has no such policies and calls
``admit`` instead, and the controller uses the names here to read converted pods.

The policy is in ``deploy/chart/templates/multus-admission.yaml``. tests/cluster/test_multus_admission.py compares them.
Only the real policy adds NUMA tokens, the limits for a device plugin's resource that keep a pod's CPUs near its
devices. This copy leaves them out, because the sandbox has no device plugins.

A converted pod gets:

- the claim in every container, because only containers that reference a claim wait for its links;
- a node affinity and a toleration in place of ``nodeName``, because only the scheduler allocates claims;
- an annotation in place of its links' sysctls, which the runtime would write before the links exist;
- the label by which the controller selects the pods that it watches.

The limits that it loses are those in the chart value ``multus.resources``. They are not taken from the definitions,
because a tenant could name a GPU resource there, and every converted pod would lose its limit for GPUs.
"""

import copy
import re
import string
from collections.abc import Collection
from typing import Final

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_multus._definition.main_plugins import BRIDGE_RESOURCE
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._pod import link_sysctls
from dragoman_multus._pod.workloads import require_node

CONVERTED_LABEL: Final = "multus.dragoman.dev/converted"
REQUEST_ANNOTATION: Final = "multus.dragoman.dev/networks"
"""The text of Multus's annotation when the pod was created."""
LIMITS_ANNOTATION: Final = "multus.dragoman.dev/replaced-limits"
"""The extended resources whose limits were removed, separated by commas."""
CHANGE_ANNOTATION: Final = "multus.dragoman.dev/requested-networks"
"""While Multus runs: the text to which somebody has changed Multus's annotation since."""
POD_CLAIM: Final = "multus"
"""The name of the added entry in the pod's ``resourceClaims``."""
POD_CLAIM_NAME: Final = "resource.kubernetes.io/pod-claim-name"
"""On a claim from a template: its name in the pod."""
POLICY: Final = "multus-convert"
"""The end of the MutatingAdmissionPolicy's name."""
MAX_LENGTH: Final = 8192
"""The most characters of networks and sysctls. The policy's hash must fit into 63 bits and into CEL's cost limit."""
PARTLY_CONVERTED: Final = "PartlyConverted"
"""The reason of the event about a pod to which a webhook has added a network for Multus."""
WEBHOOK_ADVICE: Final = (
    "keep the webhook's network in multus.leftToMultus, and also write it into the annotation in the pod's manifest; "
    "Multus then serves all networks of a new pod"
)

_ALPHABET: Final = '"{}[],:/@ .-_' + string.digits + string.ascii_letters + r"\+=*;"
"""The characters that the hash in ``template_name`` tells apart. All others count as the same character."""
_ANY_TAINT: Final = {"operator": "Exists", "effect": "NoSchedule"}
_NO_NETWORKS: Final = re.compile(r"[\t\n\f\r ]*(\[[\t\n\f\r ]*\]|null)?[\t\n\f\r ]*")
"""An annotation that asks for nothing: only white space, an empty JSON list, or ``null``."""
_STALE_IN_A_COPY: Final = (
    "k8s.v1.cni.cncf.io/network-status",
    "multus.dragoman.dev/default-network-status",
    CHANGE_ANNOTATION,
)
"""Annotations that a new pod may have from the pod that it was copied from, and that would be wrong for it."""
_TEMPLATE: Final = re.compile("multus-[0-9]+")
_LONGHORN_LINK: Final = re.compile(r'("interface"\s*:\s*"|@\s*)lhnet[12]\s*("|,|$)')
"""An interface called lhnet1 or lhnet2, as Longhorn names its links, in the annotation's JSON or short form."""


def template_name(networks: str, sysctls: str = "") -> str:
    """Return the name of the ResourceClaimTemplate for a pod's annotations.

    The result must never change between releases, because running pods refer to their templates by this name.
    """
    # The policy must compute the same name in CEL, which has no hash function. So this is a hash of plain arithmetic:
    # each character and its position give one number, which is scrambled, and the results are added up.
    text = networks + sysctls
    # The moduli keep every intermediate result within CEL's 64-bit integers.
    total = 0
    for position, char in enumerate(text):
        code = _ALPHABET.find(char) + 2  # 1 for a character outside the alphabet
        spread = (position * 128 + code) * 1583458089 % 2147483647
        total += (spread * spread % 2147483629) ** 2 % 999999999999989
    return f"multus-{total}"


def admit(pod: JsonObject, resources: Collection[str]) -> JsonObject:
    """Return a new pod as a cluster without Multus stores it. Raises ``DragomanError`` if the policies refuse it.

    ``resources`` are the extended resources whose limits the claim replaces.
    """
    annotations = pod["metadata"].get("annotations") or {}
    if pod["spec"].get("hostNetwork"):
        return pod
    if annotations.get("v1.multus-cni.io/default-network"):
        raise DragomanError("v1.multus-cni.io/default-network needs Multus, because Dragoman does not replace eth0")
    # The networks are in Multus's annotation or, in a copy of a converted pod, perhaps only in Dragoman's.
    texts = [annotations.get(key) or "" for key in (NETWORKS_ANNOTATION, REQUEST_ANNOTATION)]
    if not all(isinstance(text, str) for text in texts):
        raise DragomanError(f"the annotation {NETWORKS_ANNOTATION} must be a string: put JSON in quotes")
    if max(map(len, texts)) > MAX_LENGTH and any(text.strip() for text in texts):
        raise DragomanError(f"the annotation {NETWORKS_ANNOTATION} is longer than {MAX_LENGTH} characters")
    # A mirror pod only shows a static pod of the kubelet, which cannot have claims.
    if "kubernetes.io/config.mirror" in annotations:
        return pod
    if all(map(_NO_NETWORKS.fullmatch, texts)):
        return _without_claim(pod)

    pod = copy.deepcopy(pod)
    text = texts[0] or texts[1]
    metadata = pod["metadata"]
    metadata["labels"] = (metadata.get("labels") or {}) | {CONVERTED_LABEL: "true"}
    metadata["annotations"] = {key: value for key, value in annotations.items() if key not in _STALE_IN_A_COPY}
    metadata["annotations"][REQUEST_ANNOTATION] = text
    if removed := _replace_limits(pod["spec"], resources):
        metadata["annotations"][LIMITS_ANNOTATION] = ",".join(removed)

    # Refer to the template for this text, in place of any template that a copied pod had.
    sysctls = _move_sysctls(pod, text)
    template = template_name(text, sysctls)
    others = [claim for claim in pod["spec"].get("resourceClaims") or () if not named_template(claim)]
    pod["spec"]["resourceClaims"] = [*others, {"name": POD_CLAIM, "resourceClaimTemplateName": template}]

    # Only the scheduler allocates claims, so the pod must not bypass it with nodeName.
    # With nodeName, NoSchedule taints did not keep the pod off its node, so it now tolerates them.
    if node := pod["spec"].pop("nodeName", ""):
        require_node(pod["spec"], node)
        pod["spec"]["tolerations"] = [*(pod["spec"].get("tolerations") or ()), dict(_ANY_TAINT)]
    return pod


def asks_for_networks(text: object) -> bool:
    """Return whether a value of the networks annotation names any network."""
    return isinstance(text, str) and not _NO_NETWORKS.fullmatch(text)


def requested(annotations: JsonObject) -> str:
    """Return the text of a converted pod's annotation as its owner last wrote it."""
    keys = (NETWORKS_ANNOTATION, CHANGE_ANNOTATION, REQUEST_ANNOTATION)
    return next((str(annotations[key]) for key in keys if key in annotations), "")


def partly_converted(added: str) -> str:
    """Describe a converted pod that has Multus's annotation again, with the text ``added``."""
    return (
        f"'{' '.join(added.split())}' was added after the pod's conversion, as by a webhook, and is left to Multus. "
        "Dragoman serves its other networks, and a container that was added too does not wait for them"
    )


def named_template(claim: JsonObject) -> str:
    """Return the template in an entry of ``spec.resourceClaims`` that the policy added, and "" for other entries."""
    template: str = claim.get("resourceClaimTemplateName") or ""
    return template if claim.get("name") == POD_CLAIM and _TEMPLATE.fullmatch(template) else ""


def is_longhorn(pod: JsonObject) -> bool:
    """Return whether Longhorn created a pod, which then stays with Multus while that runs.

    Longhorn deletes a pod whose annotation or ``nodeName`` is not as it wrote it.
    """
    metadata = pod.get("metadata") or {}
    text = str((metadata.get("annotations") or {}).get(NETWORKS_ANNOTATION) or "")
    has_label = any(key.startswith("longhorn.io/") for key in metadata.get("labels") or ())
    return has_label or _LONGHORN_LINK.search(text) is not None


def _without_claim(pod: JsonObject) -> JsonObject:
    """Undo the conversion in a copy of a converted pod that has lost the annotations, as ``kubectl debug`` makes."""
    if not any(map(named_template, pod["spec"].get("resourceClaims") or ())):
        return pod

    pod = copy.deepcopy(pod)
    spec = pod["spec"]
    (pod["metadata"].get("labels") or {}).pop(CONVERTED_LABEL, None)
    spec["resourceClaims"] = [claim for claim in spec["resourceClaims"] if not named_template(claim)]
    for container in (*(spec.get("initContainers") or ()), *spec["containers"]):
        if claims := (container.get("resources") or {}).get("claims"):
            claims[:] = [claim for claim in claims if claim["name"] != POD_CLAIM]
    return pod


def _move_sysctls(pod: JsonObject, networks: str) -> str:
    """Move the extra links' sysctls to our annotation, and return the annotation's text.

    A copy of a converted pod has that annotation already, and its text is kept.
    """
    annotations = pod["metadata"]["annotations"]
    moved_earlier = str(annotations.get(link_sysctls.ANNOTATION) or "")
    text = moved_earlier + link_sysctls.encode(link_sysctls.take(pod["spec"], networks))
    if text:
        annotations[link_sysctls.ANNOTATION] = text
    if len(networks + text) > MAX_LENGTH:
        both = f"the annotation {NETWORKS_ANNOTATION} and the sysctls of its links"
        raise DragomanError(f"{both} are together longer than {MAX_LENGTH} characters")
    return text


def _replace_limits(spec: JsonObject, resources: Collection[str]) -> list[str]:
    """Remove the containers' limits for these resources and for KubeVirt's bridges, and let each use the claim instead.

    Return the names of the removed resources.
    """
    containers = [*(spec.get("initContainers") or ()), *spec["containers"]]
    for container in containers:
        container["resources"] = container.get("resources") or {}
    sections = [container["resources"] for container in containers]
    limits = {name for section in sections for name in section.get("limits") or ()}
    removed = sorted(name for name in limits if name in resources or name.startswith(BRIDGE_RESOURCE))

    for section in sections:
        for part in ("limits", "requests"):
            amounts = section.pop(part, None) or {}
            kept = {name: value for name, value in amounts.items() if name not in removed}
            if kept:
                section[part] = kept
        claims = section.get("claims") or []
        if all(claim["name"] != POD_CLAIM for claim in claims):
            section["claims"] = [*claims, {"name": POD_CLAIM}]
    return removed
