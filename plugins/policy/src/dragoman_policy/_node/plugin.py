"""The hooks through which the agent has network policy enforced on each link that it attaches to a pod.

A policy is enforced with nftables rules in the pod's network namespace.
"""

from collections.abc import Iterator

from prometheus_client import generate_latest
from prometheus_client.metrics_core import CounterMetricFamily, Metric

from dragoman_hookspecs import (
    AdmitDevice,
    AttachLink,
    CheckTakeover,
    Context,
    DetachLink,
    JsonObject,
    SweepLinks,
    VerifyLinks,
    hookimpl,
)
from dragoman_policy._node.admission import Admission
from dragoman_policy._node.enforcer import Enforcer
from dragoman_policy._node.kernel import KernelSupport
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
        self._admission: Admission

    @hookimpl
    def check_takeover(self, request: CheckTakeover) -> None:
        """Refuse unless the rules that running pods have can be loaded."""
        self._kernel.check_takeover(request.namespaces)

    @hookimpl
    def start(self) -> None:
        """Start watching policies."""
        self._enforcer = Enforcer(self._context, self._settings, self._kernel)
        self._admission = Admission(self._context, self._settings, self._enforcer)
        self._context.metrics(lambda: generate_latest(self).decode())
        self._enforcer.start()

    @hookimpl
    def stop(self) -> None:
        """End the watches. The rules stay."""
        self._enforcer.stop()

    @hookimpl
    def admit_device(self, request: AdmitDevice) -> None:
        """Refuse a selected device whose traffic no rule can filter, and a new claim that a policy leaves open."""
        if not request.was_prepared:
            self._admission.check_new_claim(request.record)
        self._admission.check_device(request.record)

    @hookimpl
    def plan_link(self, request: AttachLink) -> JsonObject:
        """Wait for a list of policies, and refuse a new pod that could get past its rules."""
        link = request.link
        policies = self._admission.policies(link.record)
        # A running pod keeps its links, and is better off with rules than without.
        if request.is_new:
            self._admission.check_link(link, policies)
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
