"""The texts of the migration report about other programs: what happens to each, and what to do.

``programs`` and ``policy_notes`` choose among them.
docs/migrate/migrating-from-multus.md and docs/migrate/policy-differences.md have the same facts.
"""

from typing import Final

from dragoman_multus._pod.admission import REQUEST_ANNOTATION
from dragoman_multus._pod.longhorn import NEEDS_MULTUS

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
FORWARDED: Final = (
    "Dragoman also filters the traffic that a selected pod forwards, which multi-networkpolicy does not. Before you "
    "move a router or gateway, allow that traffic in its policies. "
    "docs/migrate/policy-differences.md lists every difference."
)
_ALLOW_ICMP: Final = "the chart value settings.pluginConfigs.policy.allowIcmp=true, which allows all ICMP and ICMPv6"
ACCEPT_ICMP: Final = f"ICMP errors always pass in Dragoman. For ping and the rest, set {_ALLOW_ICMP}."
ACCEPT_ICMPV6: Final = (
    f"Neighbour discovery, MLD and ICMPv6 errors always pass in Dragoman. For ping and the rest, set {_ALLOW_ICMP}."
)
SOURCE_PREFIX: Final = (
    "Dragoman has no fixed prefixes, and neighbour discovery needs none. For other traffic from these addresses, add "
    "an ingress rule with an ipBlock. For what a pod sends from them, add an egress rule for its destination."
)
DESTINATION_PREFIX: Final = (
    "Dragoman has no fixed prefixes, and neighbour discovery needs none. For other traffic to these addresses, add an "
    "egress rule with an ipBlock. For what a pod receives at them, such as multicast, add an ingress rule for its "
    "sender."
)
_EVERY_TYPE: Final = (
    "Dragoman enforces policies on every type that it serves, so review those for other networks before you move "
    "their pods."
)
NETWORK_PLUGINS: Final = f"The daemon ignores networks of other types. {_EVERY_TYPE}"
DEFAULT_NETWORK_PLUGINS: Final = f"By default (--network-plugins), the daemon filters only macvlan. {_EVERY_TYPE}"
CUSTOM_RULES: Final = (
    "Dragoman loads no custom rules. Neighbour discovery, MLD, IGMP and ICMP errors pass without them. For other ICMP, "
    f"set {_ALLOW_ICMP}. Write a rule that accepts addresses or ports as a policy's rule. For one that drops, narrow "
    "the policies that allow that traffic."
)
WHERE_TO_ADD_RULES: Final = (
    "Add such rules to the policies that already isolate the pods in that direction. A new policy, or a first egress "
    "rule in one without policyTypes, also closes every open pod that it selects."
)
FLAGS_UNREAD: Final = (
    "More flags may come from {places}, which this command does not read. "
    "Look those up in docs/migrate/policy-differences.md."
)
_PRUNING: Final = (
    "the API server drops a misspelt key unless the client asks for strict validation, as kubectl does by default. "
    "That can open a rule: with `form` for `from`, it allows everybody."
)
CRD_PRUNES: Final = f"This CRD is not Dragoman's. With it, {_PRUNING}"
CRD_UNREAD: Final = f"You may not list CRDs, so this one was not checked. Unless it is Dragoman's, {_PRUNING}"
CRD_REMEDY: Final = (
    "Run `dragoman config check` on the files of your policies, because a stored policy no longer shows the mistake. "
    "Do not delete the CRD: that deletes every policy."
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
        "Add LiveMigrate to KubeVirt's workloadUpdateMethods, so that it migrates the VM after a hot-plug, or restart "
        "the VM. Moved pods do not need the bridge marker. List definitions with allowPersistentIPs in "
        "multus.leftToMultus until Multus is gone, or their VMs wait."
    ),
)
CLUSTER_AUTOSCALER: Final = (
    (
        "It measures a node that has devices by their use alone, so it may remove a busy node and keep an idle one. "
        "Moved pods have claims, and do not scale a group up from zero."
    ),
    (
        "Keep the nodes with devices in groups of their own (agent.nodeSelector) with a minimum size of 1, and give "
        "pods that must not move a PodDisruptionBudget. See docs/operate/maintain-nodes.md#autoscalers."
    ),
)
KARPENTER: Final = (
    "Moved pods have claims. By default it adds no node for such a pod, and does not consolidate a node that runs one.",
    "Run them on nodes that Karpenter does not manage, or in a static NodePool. "
    "See docs/operate/maintain-nodes.md#autoscalers.",
)
INJECTOR: Final = (
    (
        f"{_HIDDEN}, so the injector skips that pod. The pod still gets its VFs, and a definition's nodeSelector "
        "annotation still holds. It lacks /etc/podnetinfo, user-defined injections, and the limit for a resource that "
        "is not the link itself, such as a shared RDMA device."
    ),
    "Write those into the manifest; docs/reference/multus.md#network-resources-injector has the volume.",
)
MUTATING_WEBHOOK: Final = (
    (
        f"These see new pods after Dragoman's policy, and may read or write Multus's annotation. {_HIDDEN}, and a "
        "pod to which a webhook adds a network is refused."
    ),
    (
        "Check each one. If it reads or writes k8s.v1.cni.cncf.io/networks, write its result into the manifest, or "
        "leave its namespaces out of multus.namespaces. A network that it adds must also be in multus.leftToMultus."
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
