"""The hooks through which the agent has network policy enforced on each link that it attaches to a pod.

A policy is enforced with nftables rules in the pod's network namespace. A *bypass* is a way in which a device or a pod
can get traffic past those rules. The setting ``unenforceable`` says whether a selected pod with a bypass is refused.
A *record* is the ledger's entry for a device.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from prometheus_client import generate_latest
from prometheus_client.metrics_core import CounterMetricFamily, Metric

from dragoman_hookspecs import (
    AdmitDevice,
    AttachLink,
    AttachPending,
    CheckTakeover,
    Context,
    DetachLink,
    DeviceError,
    JsonObject,
    Record,
    SweepLinks,
    VerifyLinks,
    api_path,
    hookimpl,
)
from dragoman_policy import _bypass
from dragoman_policy._grants import selecting
from dragoman_policy._names import KIND
from dragoman_policy._node.enforcer import Enforcer
from dragoman_policy._node.kernel import KernelSupport
from dragoman_policy._node.link import lacks_class, networks_of_record
from dragoman_policy._pods import PodInfo, read_pod
from dragoman_policy._policy import Policy
from dragoman_policy._settings import PolicySettings


class PolicyPlugin:
    """The link plugin ``policy``.

    Its hooks do what must be done before a link enters its pod, or after it has left. ``Enforcer`` does the rest.
    """

    def __init__(self, context: Context, settings: PolicySettings) -> None:
        self._context = context
        self._settings = settings
        self._kernel = KernelSupport(settings, context.logger)
        self._enforcer: Enforcer

    @hookimpl
    def check_takeover(self, request: CheckTakeover) -> None:
        """Refuse unless the rules that running pods have can be loaded."""
        self._kernel.check_takeover(request.namespaces)

    @hookimpl
    def start(self) -> None:
        """Start watching policies if they are required or stored. Otherwise the watch waits for the first device."""
        self._enforcer = Enforcer(self._context, self._settings, self._kernel)
        self._context.metrics(lambda: generate_latest(self).decode())
        if self._settings.required or self._enforcer.policies.has_stored:
            self._enforcer.activate()

    @hookimpl
    def stop(self) -> None:
        """End the watches. The rules stay."""
        self._enforcer.stop()

    @hookimpl
    def admit_device(self, request: AdmitDevice) -> None:
        """Refuse a device whose traffic no rule can filter, if the settings say so."""
        self._enforcer.activate()
        if self._settings.unenforceable != "refuse" or not _bypass.of_record(request.record):
            return

        allocation = request.record.allocation
        policies = self._policies(request.record)
        pods = self._read_pods(allocation.claim_namespace) if policies else ()
        _refuse(request.record, policies, (pod for pod in pods if allocation.claim_name in pod.claims))

    @hookimpl
    def plan_link(self, request: AttachLink) -> JsonObject:
        """Wait for a list of policies, and refuse a pod that could get past its rules, if the settings say so."""
        link = request.link
        policies = self._policies(link.record)
        # Refuse only a link that has not been attached yet. One that is in its pod is better off with rules than not.
        if policies and self._settings.unenforceable == "refuse" and link.record.attached is None:
            pods = self._read_pods(link.pod.namespace, link.pod.name)
            _refuse(link.record, policies, (pod for pod in pods if pod.uid == link.pod.uid))
        return {}

    @hookimpl
    def before_attach(self, request: AttachLink) -> None:
        """Load the rules, which match the name that the link will have."""
        self._enforcer.enforce(request.link)

    @hookimpl
    def after_attach(self, request: AttachLink) -> None:
        """Add the link's addresses to its rules, and to those of the pod's other links."""
        self._enforcer.attached(request.link)

    @hookimpl
    def after_detach(self, request: DetachLink) -> None:
        """Remove the rules."""
        self._enforcer.release(request.link, request.netns)

    @hookimpl
    def verify_links(self, request: VerifyLinks) -> list[str]:
        """Report rules that were removed or changed, or cannot be updated."""
        return [self._enforcer.verify(link) for link in request.links]

    @hookimpl
    def sweep_links(self, request: SweepLinks) -> None:
        """Forget the links that have ended without being detached."""
        self._enforcer.sweep(request.links)

    def collect(self) -> Iterator[Metric]:
        """Yield the metrics, for Prometheus's client."""
        dropped = CounterMetricFamily(
            "dragoman_policy_dropped_packets",
            "Packets that a network policy has dropped on a pod's link.",
            labels=("namespace", "pod", "interface", "direction"),
        )
        for link, counters in self._enforcer.dropped():
            for direction, packets in counters.items():
                dropped.add_metric((link.pod.namespace, link.pod.name, link.interface, direction), packets)
        yield dropped

    def _policies(self, record: Record) -> list[Policy]:
        """Return the policies for a device's network in its claim's namespace. Raises ``AttachPending``."""
        self._enforcer.activate()
        self._enforcer.policies.wait()
        if not self._enforcer.wait_until_compiled(record.allocation.claim_namespace):
            raise AttachPending(f"the agent is still compiling the {KIND} objects of the pod's namespace")

        if (policies := self._enforcer.policies.of(record.allocation.claim_namespace)) is None:
            problem = self._enforcer.policies.problem()
            reason = f"{problem.message}; {problem.advice}" if problem else "it waits for the API server"
            raise AttachPending(f"this node has never had the list of {KIND} objects: {reason}")
        if record.attached is None and lacks_class(record, policies):
            raise AttachPending(
                f"a {KIND} may apply, but the device's DeviceClass is not known until the agent has read the claim "
                "again; check that the agent can reach the API server"
            )
        return [policy for policy in policies if policy.networks & networks_of_record(record)]

    def _read_pods(self, namespace: str, name: str = "") -> list[PodInfo]:
        fields = {"spec.nodeName": self._context.node_name} | ({"metadata.name": name} if name else {})
        bodies = self._context.cluster.list(api_path("/api/v1/namespaces", namespace, "pods", fields=fields))
        return list(filter(None, map(read_pod, bodies)))


def _refuse(record: Record, policies: list[Policy], pods: Iterable[PodInfo]) -> None:
    """Raise ``DeviceError`` if a policy selects one of the pods, and that pod or the device can bypass the rules."""
    for pod in pods:
        bypass = _bypass.of_record(record) or pod.bypass
        if not bypass:
            continue
        if selected_by := selecting(policies, pod, networks_of_record(record)):
            raise DeviceError(
                f"{KIND} {selected_by[0].name} selects pod {pod.name}, but {bypass}; this cluster refuses such pods, "
                "so change the pod, or leave it out of the policy"
            )
