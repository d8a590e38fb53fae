"""Hooks of a link plugin.

A ``LinkPlugin`` acts on the links of any manager as they enter and leave pods, for example to filter their traffic. It
needs ``before_attach`` or ``after_attach``. These two are its *steps*, which ``after_detach`` and ``before_detach``
undo. If ``verify_links`` finds that the work of the steps is missing, core runs them again on the link in the pod. That
is a *repair*.

Most requests have an ``Attachment``, which describes one link in one pod.

Each hook runs for all plugins before the next hook starts, by the ``order`` in their descriptors. Where a plugin and a
common parameter set the same thing, the later write wins: the parameter overrides ``before_attach``, and
``after_attach`` overrides the parameter. A claim that names a plugin which the node lacks is not prepared. While a
plugin's settings are invalid or its ``start`` fails, no link that needs the plugin enters a pod.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.allocations import Allocation, JsonObject, Netns, Record
from dragoman_hookspecs.descriptors import LinkPlugin
from dragoman_hookspecs.devices import AttributeValue
from dragoman_hookspecs.errors import InvalidConfig
from dragoman_hookspecs.node_service import PodEvent

# --- Hooks ------------------------------------------------------------------------------------------------------------


@hook_of(LinkPlugin)
def check_link(request: CheckLink) -> InvalidConfig | None:
    """Validate a link plugin's parameters for a device; return None if they are fine. Optional.

    When: during prepare, for each device that the plugin will act on, before any side effect.
    How often: any number of times.
    May already be true: nothing.
    Never: change anything.
    Raises: ``InvalidConfig``, raised or returned, fails the claim and is shown to the user.
    """


@hook_of(LinkPlugin)
def admit_device(request: AdmitDevice) -> None:
    """Refuse a device on which the plugin could not act, such as one under vfio. Optional.

    When: during prepare, after ``setup_device``, for a device with or without a link whose parameters name the plugin.
    With ``all_links``, for every device. Never for admin access.
    How often: once per prepare attempt.
    May already be true: nothing.
    Never: change anything.
    Raises: any error fails the claim, and the kubelet retries.
    """


@hook_of(LinkPlugin)
def plan_link(request: AttachLink) -> JsonObject:
    """Return what is needed to undo the steps, such as the link's present settings. Optional.

    When: before any plugin's ``before_attach``, with the link on the host. The plan is stored before the steps run.
    How often: once per attempt to attach.
    May already be true: the link is in its pod, because the plugin was installed or enabled later.
    Never: change anything. Nor return a secret or more than a few hundred bytes, because the claim's status holds a
    copy of the plan.
    Raises: after ``AttachPending`` the link stays where it is, and the call is repeated every second. Any other error
    fails the attempt. The pod's containers wait meanwhile.
    """


@hook_of(LinkPlugin)
def before_attach(request: AttachLink) -> None:
    """Prepare the pod or the host for a link that is about to enter. Optional.

    When: before ``attach_device``. Use it for what must hold from the link's first packet. ``after_attach`` can be too
    late for that, because a link that was lost and is restored enters a pod whose containers already run.
    How often: once per attempt to attach, and again for each repair.
    May already be true: the work is done, or a part of it. In a repair the link is in the pod and in use.
    Never: move, rename or delete the link.
    Raises: any error undoes the attachment, which is retried. The pod's containers wait meanwhile.
    """


@hook_of(LinkPlugin)
def after_attach(request: AttachLink) -> None:
    """Act on the link in the pod. Optional.

    When: the link is up and has its addresses and routes. The pod's containers start afterwards.
    How often: once per attempt to attach, and again for each repair.
    May already be true: the work is done, or a part of it. In a repair the link is in use.
    Never: move, rename or delete the link.
    Raises: any error undoes the attachment, which is retried. The pod's containers wait meanwhile.
    """


@hook_of(LinkPlugin)
def describe_claim(request: DescribeClaim) -> Sequence[DeviceDescription]:
    """Return, for each device in order, further metadata and variables for its containers. Optional.

    When: whenever a claim's files are written: at prepare, after an attach or a change of addresses, and at start. It
    is called even for a claim that does not name the plugin, unless ``LinkPlugin.describes`` rules that out. If a new
    pod has device nodes and several claims, it is called once more, so that core can warn of variables that those
    claims set differently.
    How often: any number of times.
    May already be true: the containers run. They see new metadata at once, and new variables when they restart.
    Never: change anything.
    Raises: any error fails a claim that names the plugin. For another claim it is logged, and nothing is added.
    """


@hook_of(LinkPlugin)
def before_detach(request: DetachLink) -> None:
    """Undo ``after_attach`` in the pod. Optional.

    When: before ``detach_device``, in the reverse order of the plugins.
    How often: until the whole detach succeeds.
    May already be true: ``after_attach`` did not run or finish; the link has left; the namespace is gone.
    Never: raise because something is gone.
    Raises: the link returns to the host regardless. The detach is retried, and the device is not freed until it
    succeeds.
    """


@hook_of(LinkPlugin)
def after_detach(request: DetachLink) -> None:
    """Undo ``before_attach``, and every change to the link that has outlasted its return to the host. Optional.

    When: after ``detach_device``, in the reverse order of the plugins. A link that still exists is on the host.
    How often: until the whole detach succeeds.
    May already be true: no step ran or finished; the link was destroyed; the namespace is gone.
    Never: raise because something is gone, or remove what another link still needs.
    Raises: the detach is retried, and the device is not freed until it succeeds.
    """


@hook_of(LinkPlugin)
def verify_links(request: VerifyLinks) -> Sequence[str]:
    """Return, for each link in order, what differs from the plugin's work, or "" if nothing does. Optional.

    When: every few seconds with all attached links, and with single links before and after a repair. A repair calls
    ``before_attach`` and ``after_attach`` again, with the link in the pod.
    How often: any number of times, concurrently with other hooks.
    May already be true: a link is being detached, or the pod has renamed it. Core asks again before it acts.
    Never: change anything, or raise because one link or namespace is gone.
    Raises: any error is logged, and the links stay as they are.
    """


@hook_of(LinkPlugin)
def sweep_links(request: SweepLinks) -> None:
    """Remove what the plugin keeps on the host for links that are not in ``request.links``. Optional.

    When: soon after ``start``, once the ledger has been compared with the pods, and with each periodic sweep. None of
    the plugin's steps runs meanwhile.
    How often: any number of times.
    May already be true: links ended without their steps, at a reboot or while the plugin was not loaded.
    Never: change what a given link needs.
    Raises: any error is logged, and the call is repeated.
    """


@hook_of(LinkPlugin)
def check_takeover(request: CheckTakeover) -> None:
    """Stop an upgrade if this agent could not keep up what the old one does for running pods. Optional.

    When: in a new agent beside the old one, before ``start``, and without ``context.cluster``.
    How often: each time before the new agent asks the old one to hand over.
    May already be true: the old agent is of any release, and is changing links. A namespace may be gone.
    Never: change anything in a pod, on the host or in the state folder.
    Raises: any error is shown as ``UpgradeBlocked``, and the old agent goes on serving.
    """


# --- Requests and results ---------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A pod. ``labels`` are those that it had when its sandbox was created; watch the pod to follow changes."""

    namespace: str
    name: str
    uid: str
    labels: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    """One link in one pod, as one link plugin sees it. The link may still be entering the pod, or be leaving it."""

    id: str
    """32 hexadecimal digits. It is the same in all hooks and after a restart, and differs for each sandbox."""
    pod: Pod
    """The pod that the link is for."""
    netns: Netns
    """The pod's network namespace."""
    interface: str
    """The link's name in the pod."""
    manager: str
    """The type of the link's device manager."""
    record: Record
    """The device, as the ledger has it."""
    parameters: Any = None
    """The link plugin's own parameters, as an instance of its descriptor's ``parameters`` class. None if the claim does
    not name the plugin."""
    plan: JsonObject = field(default_factory=dict)
    """The result of ``plan_link``."""

    @property
    def network(self) -> str:
        """The network's name: that of the parameter ``reportAs`` if there is one, otherwise that of the device class.

        For a Multus definition, ``reportAs`` has its ``namespace/name``.
        """
        allocation = self.record.allocation
        return allocation.parameters.report_as.name if allocation.parameters.report_as else allocation.device_class

    @property
    def addresses(self) -> tuple[str, ...]:
        """The link's addresses with their prefix lengths. Until it is configured, those from DHCP are missing."""
        return self.record.attached.ips if self.record.attached else self.record.allocation.parameters.addresses

    @property
    def mac(self) -> str | None:
        """The link's MAC address. Until it is configured, None unless the parameters set one."""
        return self.record.attached.mac if self.record.attached else self.record.allocation.parameters.mac

    @property
    def host_name(self) -> str | None:
        """The link's name on the host, before it enters the pod and after it returns. None if it is never there."""
        return self.record.snapshot["name"] if self.record.snapshot else None


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckLink:
    """The device for which a link plugin is to check its parameters."""

    allocation: Allocation
    """The device, with its claim and common parameters."""
    manager: str
    """The type of the device's manager."""
    parameters: Any = None
    """The plugin's own parameters, as in ``Attachment``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AdmitDevice:
    """A device that has been set up, which a link plugin may refuse."""

    record: Record
    """The device. ``record.prepared.target`` shows if it has a link."""
    manager: str
    """The type of the device's manager."""
    parameters: Any = None
    """The plugin's own parameters, as in ``Attachment``."""
    was_prepared: bool = False
    """Whether the claim was prepared before, and the node has lost its record. Its pod may be running, so a rule that
    is only for new pods must not refuse it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachLink:
    """The link to act on."""

    link: Attachment
    """The link. ``link.record.attached`` is set once it is configured in the pod."""
    is_new: bool = True
    """Whether the link enters this sandbox for the first time. If not, it is being repaired, or returns after a loss:
    the pod may be running, so a plugin should do what it can instead of refusing the link."""
    emit_event: Callable[[PodEvent], None] = lambda _: None
    """Adds an event for the pod, which core writes if the hook succeeds. In ``plan_link`` it does nothing."""
    closed_vlans: Sequence[int] = ()
    """For a plugin with ``drops_closed_vlans``: the VLANs of closed Networks whose tags the pod must not send."""
    routed: tuple[str, ...] = ()
    """In ``plan_link`` of a router's forwarding link: the subnets and route destinations of its other such links. A
    router is a pod to which a Network's item of ``fixed`` gives ``forwarding``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClaimDevice:
    """One device of a claim, with or without a link."""

    record: Record
    """The device, as the ledger has it."""
    manager: str
    """The type of the device's manager."""
    parameters: Any = None
    """The link plugin's own parameters, as in ``Attachment``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DescribeClaim:
    """The devices of one claim, in the order of the allocation, except lost ones and those with admin access."""

    devices: Sequence[ClaimDevice]


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceDescription:
    """Result of ``describe_claim`` for one device.

    If the device's manager has an attribute or variable of the same name, the manager's value stays.
    """

    attributes: Mapping[str, AttributeValue] = field(default_factory=dict)
    """Added to the device's metadata, up to a total of 32 attributes."""
    env: Mapping[str, str] = field(default_factory=dict)
    """Variables for the containers that have the device. They replace a container's own of the same name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DetachLink:
    """A link and the pod that it leaves."""

    link: Attachment
    """The link that leaves."""
    netns: Netns | None
    """The pod's network namespace, or None once that is gone."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VerifyLinks:
    """Links that are in their pods, and for which the plugin's steps have run."""

    links: Sequence[Attachment]


@dataclass(frozen=True, slots=True, kw_only=True)
class SweepLinks:
    """All of the plugin's links on this node, also those on their way in or out."""

    links: Sequence[Attachment]


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckTakeover:
    """The network namespaces of the pods in which the old agent has devices."""

    namespaces: Sequence[Netns]
