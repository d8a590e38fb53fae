"""Every problem has an ``advice``, and every warning event says what to do, so the manual needs no list of them."""

import ast
import re
from pathlib import Path

import pytest

from tests.docs.reasons import reasons_in

WORKSPACE = Path(__file__).resolve().parents[2]
REPORTS_NOTHING = re.compile(
    r"dragoman_(testkit|allocator|explain(?!/_outdated|/_fragments)|connectivity)/|dragoman_multus/_migration/convert"
)
SOURCES = {
    str(path).rpartition("/src/")[2]: path.read_text("utf-8")
    for folder in ("core", "plugins")
    for path in WORKSPACE.glob(f"{folder}/*/src/**/*.py")
    if not REPORTS_NOTHING.search(str(path))
}
SHOWN_INSIDE_ANOTHER = {
    "dragoman/devices/health/board.py": "the cause of DeviceUnhealthy",
    "dragoman/model/devices/host_links.py": "the cause of DeviceUnhealthy",
    "dragoman/status/node_report/causes.py": "facts for explain",
    "dragoman/upgrade/succession.py": "the new agent's problem, whose text ends with its advice",
    "dragoman_kit/causes.py": "the causes of DevicesNotOffered",
    "dragoman_sriov/inventory.py": "the causes of DeviceUnhealthy",
    "dragoman_sriov/provisioning.py": "the cause of DevicesNotOffered",
}
"""The modules whose problems are never shown alone, and so need no advice of their own."""
NO_WARNINGS = {
    "shown as UpgradeBlocked": "CapabilityMissing CdiDirChanged DriverChanged GaveBack MountMissing NamespaceMismatch "
    "NoHandover PluginFailing PluginLost SettingsRefused StateDirChanged",
    "events of the type Normal": "AddressesProbed DeviceRecovered NetworkAttached NetworkReady ProblemResolved "
    "AddressConfirmed AddressTakenOver StandingBy",
    "only in the facts of another problem": "LinkDeleted LinkDown NoCarrier NoParent NoPool NotYetStable "
    "EntryConflict NoEntryAttribute "
    "HostUsesLink KernelUnsupported LinkUnusable PfNotProvisioned RdmaPortInactive TooFewQueues VfLost VfUnavailable",
    "a Network's condition, shown as NetworkNotReady": "AddressesRefused FeatureGateOff MtuTooLarge NameTaken "
    "ManagerMissing NotOffered",
    "steps of the chain": "NotConfigured NotFound NotInstalled NotLoaded NotPublished SettingsRejected",
    "only in conditions": "Applied AttachFailed FewUnclaimed Healthy LinkLost Low NodeProblems NotAttached Ready "
    "Stalled",
    "the kubelet's events": "BackOff",
    "not reasons": "AddressPool AreYouThere ConfigFragment DeviceClass InfiniBand NetworkAttachmentDefinition "
    "NoExecute NoSchedule PeerSet Pod ResourceClaim Warning",
}
OTHER_WARNINGS = {
    "problems whose reason is a variable": "AllocationChanged NoController NoNodes NodeDown NotActive PluginDegraded "
    "PolicyInvalid PolicyNetworkNotServed PolicyNetworkUnknown PolicyNotEnforceable PolicyNotEnforced Progressing "
    "Recovering UpgradeBlocked",
    "they quote an error, which names the key or the cause": "DeviceNotAttached InvalidService LeftToMultus "
    "NetworkKeysIgnored NetworkUnavailable",
    "they describe intended behaviour": "AddressFailover FlowChanged",
}
EVENT_ADVICE = {
    "AddressFailoverBlocked": "dragoman explain shows why for pod",
    "AddressFailoverDelayed": "check that its agent runs and is up to date",
    "AddressNotPersistent": "restart the virtual machine",
    "AddressNotPublished": "use addressFrom, or have that rule added",
    "AddressReplaced": "exclude the addresses of other machines from",
    "AddressStillAnswered": "shut that node down",
    "ChecksumOffloadOff": "securityContext.capabilities.drop",
    "Conflicting": "change a nodeSelector",
    "DefaultRouteMoved": "cluster DNS; to keep",
    "DeviceDrifted": "stop the program that makes the change",
    "DeviceLost": "migrate or restart the machine",
    "EndpointSliceRefused": "check the namespace's quota",
    "FixedAddressKept": "otherwise an item of its own",
    "FixedAddressMissing": "to get that address",
    "Invalid": "correct the ClusterConfig",
    "LinkNotMuted": "check that the node's kernel has",
    "NeedsMultus": "keep Multus and the chart value",
    "NetworkChangeNeedsNewPod": "otherwise migrate or restart the virtual machine",
    "NetworkConflict": "use another parent, or the same type and mode",
    "NetworkNotFound": "correct the annotation",
    "NumaMisaligned": "check the kubelet's Topology Manager policy",
    "NumaNotAligned": "list the resource in the chart value",
    "PartlyConverted": "{WEBHOOK_ADVICE}",
    "Rejected": "see the status of those nodes' NodeConfigs",
    "RepairDelayed": "exclude that object from the GitOps tool",
    "ResourceLimitRemoved": "or remove the limit",
    "ShortNodeRisk": "keep the pod off that node",
    "StandbyOutdated": "recreate the pod to give it another address",
    "StartedWithoutDevice": "pod if its programs need the device",
    "SubnetRouted": "remove this route",
}
"""For each warning that is only an event, some words of what it says to do."""


def problems_in(source):
    """Yield the reason of each problem that a module builds, or None if it is a variable, and whether it has advice."""
    if "Problem(" not in source:
        return
    tree = ast.parse(source)
    constants = {
        ast.unparse(node.targets[0] if isinstance(node, ast.Assign) else node.target): node.value
        for node in tree.body
        if isinstance(node, ast.Assign | ast.AnnAssign)
    }

    def literal(node):
        node = constants.get(ast.unparse(node), node)
        return node.value if isinstance(node, ast.Constant) else None

    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and ast.unparse(node.func).endswith("Problem"):
            fields = {keyword.arg: literal(keyword.value) for keyword in node.keywords}
            yield fields.get("reason"), fields.get("advice", "") != ""


def test_every_problem_has_advice():
    lacking = {module for module, source in SOURCES.items() for _, has_advice in problems_in(source) if not has_advice}

    # Equality also shows that the search finds a problem without advice.
    assert lacking == set(SHOWN_INSIDE_ANOTHER)


@pytest.mark.variation
def test_every_warning_is_a_problem_or_an_event_with_advice():
    reasons = {reason for source in SOURCES.values() for reason in reasons_in(source)}
    problems = {reason for source in SOURCES.values() for reason, _ in problems_in(source)}
    excepted = " ".join([*NO_WARNINGS.values(), *OTHER_WARNINGS.values()]).split()

    assert reasons - problems - set(excepted) == set(EVENT_ADVICE)


def test_the_events_say_what_to_do():
    source = "".join(SOURCES.values())

    assert [reason for reason, advice in EVENT_ADVICE.items() if advice not in source] == []
