"""What happens to other programs in a migration, and what to do. docs/migrating-from-multus.md has the same facts."""

from __future__ import annotations

from typing import Final

from dragoman_multus._admission import REQUEST_ANNOTATION
from dragoman_multus._longhorn import NEEDS_MULTUS

_HIDDEN: Final = f"While multus.coexist is true, the annotation of a moved pod is under the key {REQUEST_ANNOTATION}"

LONGHORN: Final = (
    f"{NEEDS_MULTUS}. Its pods stay with Multus by themselves, and other pods can move.",
    "Keep Multus, the IPAM plugin of this network and multus.coexist=true for as long as this setting names a network.",
)
LONGHORN_WITHOUT_NETWORK: Final = (
    "No storage network was found in its settings, so there is nothing to do. With one, Longhorn needs Multus.",
)
NETWORK_POLICY: Final = (
    (
        "Dragoman enforces each MultiNetworkPolicy on moved pods, unless plugins.policy.enforce is false. "
        f"{_HIDDEN}, so multi-networkpolicy skips that pod."
    ),
    (
        "Keep multi-networkpolicy for the pods that Multus serves. It may refuse a moved pod as their peer, so move "
        "pods that talk to each other together. `dragoman policy check` shows what the policies allow."
    ),
)
QUOTA: Final = (
    "A moved pod has a claim in place of its limit for {resource}, and this quota does not count the claim. "
    "Such pods wait until you apply the replacement quota."
)
QUOTA_REPLACED: Final = "Another quota counts the claims that take the place of {resource}."
QUOTA_COUNTS: Final = "Kubernetes charges the claims for {resource} to this quota."
QUOTA_COUNTS_ONE: Final = "Only a pod with two different networks of that resource waits for the replacement quota."
SRIOV_OPERATOR: Final = (
    (
        "It removes Dragoman's status annotation from its definitions. Their status is then an event, which "
        "`kubectl describe` shows."
    ),
    (
        "Keep it running. Exclude a node from its policies before Dragoman offers that node's VFs, or both hand out "
        "the same ones."
    ),
)
KUBEVIRT: Final = (
    (
        "A moved VM gets its networks when its pod starts. A hot-plug or unplug leaves that pod as it is, with the "
        "event NetworkChangeNeedsNewPod."
    ),
    (
        "Migrate or restart the VM after such a change. Moved pods do not need the bridge marker. List definitions "
        "with allowPersistentIPs in multus.leftToMultus until Multus is gone, or their VMs wait."
    ),
)
CLUSTER_AUTOSCALER: Final = (
    (
        "It measures a node that has devices by their use alone, so it may remove a busy node and keep an idle one. "
        "Moved pods have claims, and do not scale a group up from zero."
    ),
    (
        "Keep the nodes with devices in groups of their own (agent.nodeSelector) with a minimum size of 1, and give "
        "pods that must not move a PodDisruptionBudget. See docs/operate.md#autoscalers."
    ),
)
KARPENTER: Final = (
    "Moved pods have claims. By default it adds no node for such a pod, and does not consolidate a node that runs one.",
    "Run them on nodes that Karpenter does not manage, or in a static NodePool. See docs/operate.md#autoscalers.",
)
INJECTOR: Final = (
    (
        f"{_HIDDEN}, so the injector skips that pod. The pod still gets its VFs, and a definition's nodeSelector "
        "annotation still holds. It lacks /etc/podnetinfo, user-defined injections, and the limit for a resource that "
        "is not the link itself, such as a shared RDMA device."
    ),
    "Write those into the manifest; docs/multus.md#network-resources-injector has the volume.",
)
MUTATING_WEBHOOK: Final = (
    (
        f"These see new pods after Dragoman's policy, and may read or write Multus's annotation. {_HIDDEN}, and a "
        "pod to which a webhook adds a network is refused."
    ),
    (
        "Check each one. If it reads or writes k8s.v1.cni.cncf.io/networks, write its result into the manifest, or "
        "leave its namespaces out of multus.namespaces."
    ),
)
VALIDATION: Final = (
    f"{_HIDDEN}, so a rule about k8s.v1.cni.cncf.io/networks no longer applies to that pod.",
    "If one of these has such a rule, extend it to both keys, or express it in multus.rules.",
)
WHEREABOUTS: Final = (
    "Dragoman records its addresses in whereabouts' objects, so both can assign from one range.",
    "Delete whereabouts' CRDs last, and set plugins.addresses.writeWhereabouts=false only after that.",
)
WHEREABOUTS_SPLIT: Final = (
    (
        "With node slices or overlapping ranges, whereabouts creates further IPPools empty. It learns Dragoman's "
        "addresses there from OverlappingRangeIPReservations."
    ),
    "Leave enable_overlapping_ranges on, also in whereabouts' file on the nodes, and delete whereabouts' CRDs last.",
)
WHEREABOUTS_UNCHECKED: Final = (
    (
        "This network has node slices or overlaps another, and enable_overlapping_ranges is false. So whereabouts can "
        "assign the address of a moved pod a second time."
    ),
    "Remove that key before you move a namespace that uses this range.",
)
