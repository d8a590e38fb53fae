"""The hooks of the link plugin ``sourceCheck``, which lets a pod send only with its own MAC and addresses.

The hooks refuse pods that could defeat the check, and load the rules when a link is attached. Afterwards a ``Watcher``
reports changes of the pod's links and addresses, and a work queue updates the rules.

A link's ``Plan`` says where its rules go: on the link's egress hook in the pod, on a link *outside* the pod in the
node's namespace, or both. An *obstacle* is a reason why the pod could get past those rules, such as a capability.
"""

import contextlib
import threading
from collections.abc import Iterator
from http import HTTPStatus
from typing import Final

import msgspec
from prometheus_client import generate_latest
from prometheus_client.metrics_core import CounterMetricFamily, Metric

from dragoman_hookspecs import (
    AttachLink,
    Attachment,
    AttachPending,
    CheckLink,
    CheckTakeover,
    Context,
    DetachLink,
    DeviceError,
    InvalidConfig,
    JsonObject,
    Netns,
    PodEvent,
    SweepLinks,
    VerifyLinks,
    api_path,
    hookimpl,
)
from dragoman_kit import files
from dragoman_kit.controllers import Informer, WorkQueue
from dragoman_kit.netlink import step
from dragoman_policy import _bypass
from dragoman_policy._expressions import digest
from dragoman_policy._nftables import Nftables
from dragoman_policy._source_check.kernel import KernelSupport
from dragoman_policy._source_check.link_check import LinkCheck
from dragoman_policy._source_check.parameters import SourceCheckSettings
from dragoman_policy._source_check.plan import (
    DROP_NET_RAW,
    Plan,
    PodPrivileges,
    has_unbound_raw_sockets,
    obstacle,
    plan_of,
    read_privileges,
    turn_offload_off,
)
from dragoman_policy._source_check.table import EGRESS, INGRESS, Table
from dragoman_policy._source_check.watcher import Watcher

_FIRST_LIST_SECONDS: Final = 1.0
"""How long ``plan_link`` waits for the first list of the node's pods."""
_OFFLOAD_OFF: Final = (
    "the pod may have NET_RAW, so the source check has turned off checksum offload on its bridge ports, and sending "
    f"takes about five times the CPU; {DROP_NET_RAW}"
)
"""It names no link, so that a pod with several gets one event."""


class SourceCheck:
    """The link plugin, with a ``LinkCheck`` for each checked link. No thread or watch runs before the first link."""

    def __init__(self, context: Context, settings: SourceCheckSettings) -> None:
        self._context = context
        self._nftables = Nftables(settings.nft, needed_because="the link's class demands a source check")
        self._kernel = KernelSupport(self._nftables)
        self._prefix = f"dragoman_source_{digest(context.driver_name)[:6]}_"
        """Begins the tables' names. Two releases on one node must not sweep each other's tables."""
        self._has_node_tables = context.state_dir / "source-check-on-node"
        """A marker file, created before the first table in the node's own namespace.

        Without it, the sweep does not list the node's tables, because listing would make the kernel load nftables.
        """

        self._stopped = threading.Event()
        self._lock = threading.Lock()
        self._is_active = False
        self._checks: dict[str, LinkCheck] = {}
        self._detached: set[str] = set()
        """The links that have left since the last sweep, which a verification that began earlier must not add again."""

        self._updates = WorkQueue(self._update, context.logger, workers=2, max_backoff=5)
        self._watcher = Watcher(self._updates.add)
        path = api_path("/api/v1/pods", fields={"spec.nodeName": context.node_name})
        refusals = (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)
        self._pods = Informer(context.cluster, path, transform=read_privileges, tolerate=refusals)

    @hookimpl
    def check_takeover(self, request: CheckTakeover) -> None:
        """Refuse to take over from the running agent if pods have rules that this agent could not load."""
        if any(map(self._has_rules, request.namespaces)):
            self._kernel.require(EGRESS)
        elif self._has_node_tables.exists() and self._has_rules(pod=None):
            self._kernel.require(INGRESS)

    @hookimpl
    def start(self) -> None:
        """Offer the metrics."""
        self._context.metrics(lambda: generate_latest(self).decode())

    @hookimpl
    def stop(self) -> None:
        """Return once no table is being changed, because another agent may take over. The rules stay."""
        self._stopped.set()
        self._pods.stop()
        self._updates.stop()
        for check in self._all():
            with check.lock:
                self._watcher.remove([check.link.id])

    @hookimpl
    def check_link(self, request: CheckLink) -> InvalidConfig | None:
        """Refuse a link whose purpose is to carry tags."""
        if request.allocation.parameters.enables("vlan_trunk"):
            return InvalidConfig.at("vlanTrunk", "needs VLAN tags, which the source check drops; use a link per VLAN")
        return None

    @hookimpl
    def plan_link(self, request: AttachLink) -> JsonObject:
        """Find where the link can be checked. Refuse a device or a pod that could get past the check."""
        link = request.link
        if bypass := _bypass.of_record(link.record):
            raise DeviceError(f"the source check cannot be enforced: {bypass}; use another device or class")

        self._activate()
        self._pods.wait(_FIRST_LIST_SECONDS)
        if (privileges := self._privileges(link)) is None:
            cause = self._pods.refusal or "it waits for the API server"
            raise AttachPending(f"the source check has to read the pod's capabilities first: {cause}")

        plan = msgspec.structs.replace(plan_of(link, privileges), routed=list(request.routed))
        if reason := obstacle(link, plan, privileges):
            raise DeviceError(reason)
        if request.is_new and has_unbound_raw_sockets(link, plan, privileges):
            raise DeviceError(
                f"the source check cannot be enforced on link {link.interface}: {privileges.net_raw}; {DROP_NET_RAW}"
            )

        self._kernel.require(INGRESS if plan.outside_only else EGRESS)
        stored: JsonObject = msgspec.to_builtins(plan)
        return stored

    @hookimpl
    def before_attach(self, request: AttachLink) -> None:
        """Load or repair the rules. Those in the pod wait for the name that the link will have."""
        with self._lock:
            self._detached.discard(request.link.id)
        try:
            check = self._register(request.link)
            assert check is not None
            with check.lock:
                if check.plan.no_offload:
                    turn_offload_off(request.link)
                self._write(check, repair=True)
        except FileNotFoundError as error:
            raise DeviceError("the pod's network namespace has ended") from error

    @hookimpl
    def after_attach(self, request: AttachLink) -> None:
        """Give the rules the link's final MAC and addresses before a container starts, and report a lost offload."""
        self.before_attach(request)
        if msgspec.convert(request.link.plan, Plan).no_offload:
            request.emit_event(PodEvent(reason="ChecksumOffloadOff", message=_OFFLOAD_OFF))

    @hookimpl
    def after_detach(self, request: DetachLink) -> None:
        """Remove the rules."""
        link = request.link
        with self._lock:
            self._detached.add(link.id)
            check = self._checks.pop(link.id, None)

        lock = check.lock if check else contextlib.nullcontext()
        with lock, contextlib.suppress(FileNotFoundError):
            self._watcher.remove([link.id])
            # A new object, because the namespace may now have another path.
            LinkCheck(link, self._nftables, self._prefix).remove(has_pod=request.netns is not None)

    @hookimpl
    def verify_links(self, request: VerifyLinks) -> list[str]:
        """Report rules that were removed or changed, and a pod that has gained a container which can do that."""
        return [self._verify(link) for link in request.links]

    @hookimpl
    def sweep_links(self, request: SweepLinks) -> None:
        """Forget the links that have ended without being detached, and remove their tables from the node."""
        keep = {link.id for link in request.links}
        with self._lock:
            gone = [self._checks.pop(id_) for id_ in self._checks.keys() - keep]
            self._detached &= keep
        for check in gone:
            with check.lock:
                self._watcher.remove([check.link.id])

        if self._has_node_tables.exists():
            # A table's name ends with the first 16 characters of its link's ID.
            needed = {f"{self._prefix}{link_id[:16]}" for link_id in keep}
            for table in self._tables(pod=None):
                if table.name not in needed:
                    table.remove()

    def collect(self) -> Iterator[Metric]:
        """Yield the metrics, for Prometheus's client."""
        dropped = CounterMetricFamily(
            "dragoman_source_check_dropped_packets",
            "Frames of a pod that the source check has dropped.",
            labels=("namespace", "pod", "interface", "reason"),
        )
        for check in self._all():
            with contextlib.suppress(FileNotFoundError, DeviceError):
                pod = check.link.pod
                for reason, packets in check.dropped().items():
                    dropped.add_metric((pod.namespace, pod.name, check.link.interface, reason), packets)
        yield dropped

    def _tables(self, pod: Netns | None) -> list[Table]:
        """Return this driver's tables that check frames in a pod, or on the node if ``pod`` is None."""
        return [table for table in Table(pod, "netdev", "").siblings() if table.name.startswith(self._prefix)]

    def _has_rules(self, pod: Netns | None) -> bool:
        with contextlib.suppress(FileNotFoundError):  # the pod has ended
            return any(table.read().hooks for table in self._tables(pod))
        return False

    def _verify(self, link: Attachment) -> str:
        """Return what is wrong with a link's check, or ""."""
        if error := self._updates.error or self._pods.error:
            return f"the source check has stopped following its pod: {error!r}; restart the agent, and report this bug"

        try:
            if (check := self._register(link)) is None:
                return ""
            with check.lock:
                if not self._is_current(check):
                    return ""
                # Look for damage before the link is watched, which only ``_write`` starts. Otherwise an event could
                # cause a write that undoes the damage before it is reported.
                damage = check.damage()
                # An intact link that this agent has not written yet gets its first update, and with that its watch.
                if not (damage or check.is_written):
                    self._updates.add(link.id)
        except FileNotFoundError:
            return ""
        except (DeviceError, OSError) as error:
            return str(error)
        return self._obstacle(check) or damage

    def _update(self, link_id: str) -> None:
        if check := self._checks.get(link_id):
            with check.lock, contextlib.suppress(FileNotFoundError):
                if self._is_current(check):
                    self._write(check, repair=False)

    def _write(self, check: LinkCheck, *, repair: bool) -> None:
        """Watch a link's pod for changes, and bring its rules up to date. The caller holds the check's lock."""
        with step("prepare the source check"):
            if check.plan.outside and not self._has_node_tables.exists():
                files.write_atomic(self._has_node_tables, b"")
            with contextlib.suppress(FileNotFoundError):  # the pod is gone, which the next line reports
                self._watcher.add(check.link.id, check.link.netns)

        # Once a container can defeat the check, the rules stop following the link: that container may have added an
        # address, which must not count as the pod's own.
        check.write(follow=not self._obstacle(check), repair=repair)

    def _register(self, link: Attachment) -> LinkCheck | None:
        """Return a link's check, which is created if need be. Returns None if the link has left its pod."""
        self._activate()
        with self._lock:
            if link.id in self._detached:
                return None
            check = self._checks.get(link.id)
            if check is None or check.plan != msgspec.convert(link.plan, Plan):
                check = self._checks[link.id] = LinkCheck(link, self._nftables, self._prefix)
            check.link = link
        return check

    def _is_current(self, check: LinkCheck) -> bool:
        """Return whether a check is still its link's, and the plugin has not stopped. Otherwise it must not write."""
        return self._checks.get(check.link.id) is check and not self._stopped.is_set()

    def _activate(self) -> None:
        with self._lock:
            is_first = not self._is_active
            self._is_active = True
        if is_first:
            self._pods.start()
            self._updates.start(self._stopped)
            self._watcher.start(self._stopped)

    def _privileges(self, link: Attachment) -> PodPrivileges | None:
        privileges = self._pods.get(f"{link.pod.namespace}/{link.pod.name}")
        return privileges if privileges and privileges.uid == link.pod.uid else None

    def _obstacle(self, check: LinkCheck) -> str:
        """Return why the check no longer binds a running pod, or "". Only a new ephemeral container can cause that."""
        privileges = self._privileges(check.link)
        return obstacle(check.link, check.plan, privileges) if privileges else ""

    def _all(self) -> list[LinkCheck]:
        with self._lock:
            return list(self._checks.values())
