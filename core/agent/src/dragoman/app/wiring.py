"""Translates settings into the arguments of the agent's components."""

import os
from dataclasses import dataclass

from dragoman.aio import overdue
from dragoman.aio.clock import Clock
from dragoman.devices.scanner import ScanTimes
from dragoman.devices.slices.controller import SlicePublisher
from dragoman.kube.client.access import Access
from dragoman.kube.client.continuity import Continuity
from dragoman.kube.clients import KubeClients
from dragoman.kubelet.plugin import KubeletOptions
from dragoman.kubelet.podresources import PodResourcesClient
from dragoman.kubelet.registration import Retry
from dragoman.ledger.ledger import Ledger
from dragoman.linux.cdi import CdiFolder
from dragoman.linux.links import HostLinks
from dragoman.plugins import PluginSet, PluginStatus, contexts, known_managers, load
from dragoman.plugins.catalog import LONG_TIMEOUT, is_named
from dragoman.plugins.hooks import Hooks
from dragoman.plugins.sections import Sections
from dragoman.reconcile.shared.agent_parts import AgentParts
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.shared.ports import EventSink
from dragoman.reconcile.shared.status_queue import StatusQueue
from dragoman.settings import Settings
from dragoman_hookspecs import Context, HostPaths

REQUIRED_IMPORTS = "AGENT_REQUIRED_IMPORTS"
"""The variable in which the chart names the plugins that must work in the image. The settings may still turn them off.

It is no setting, because an image of the last release refuses an unknown key or ``DRAGOMAN_`` variable.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Clients:
    """The clients for the API server, the kubelet and the host."""

    settings: Settings
    clock: Clock
    kube: KubeClients
    slices: SlicePublisher
    links: HostLinks
    cdi: CdiFolder
    pod_resources: PodResourcesClient

    @classmethod
    def build(cls, settings: Settings, node: str, clock: Clock, continuity: Continuity | None = None) -> Clients:
        """Build the components without connecting anything."""
        access = Access(server=settings.kubernetes.server, kubeconfig=settings.kubernetes.kubeconfig)
        kube = KubeClients.build(access, driver=settings.driver_name, node=node, clock=clock, continuity=continuity)
        return cls(
            settings=settings,
            clock=clock,
            kube=kube,
            slices=SlicePublisher(kube.client, kube.versions, clock, driver=settings.driver_name, node=node),
            links=HostLinks(HostPaths(sys=settings.paths.sys, proc=settings.paths.proc)),
            cdi=CdiFolder(settings.paths.cdi_dir, settings.driver_name, settings.paths.state_dir),
            pod_resources=PodResourcesClient(settings.paths.kubelet_root / "pod-resources" / "kubelet.sock", clock),
        )

    async def close(self) -> None:
        """Close the connections to the API server. Pending writes are dropped; published slices stay."""
        await self.slices.aclose()
        await self.kube.client.aclose()

    def engine_context(
        self, ledger: Ledger, hooks: Hooks, node: str, events: EventSink, agent: AgentParts
    ) -> EngineContext:
        """Return the dependencies of a reconcile loop over this ledger."""
        return EngineContext(
            driver=self.settings.driver_name,
            pool=node,
            ledger=ledger,
            hooks=hooks,
            links=self.links,
            cdi=self.cdi,
            clock=self.clock,
            events=events,
            status=StatusQueue(self.kube.status, self.clock),
            claims=self.kube.claims,
            node_claims=self.kube.node_claims,
            pod_resources=self.pod_resources,
            agent=agent,
            state_dir=self.settings.paths.state_dir,
        )


def required_imports() -> list[str]:
    """Return the plugins that ``REQUIRED_IMPORTS`` names."""
    return os.environ.get(REQUIRED_IMPORTS, "").split()


def plugin_set(settings: Settings, node: str, with_sections: Sections | None = None) -> PluginSet:
    """Load the installed plugins, by default with the sections of the settings. Raises ``StartupRefused``."""
    base = Context(
        node_name=node,
        driver_name=settings.driver_name,
        state_dir=settings.paths.state_dir,
        cdi_dir=settings.paths.cdi_dir,
        kubelet_root=settings.paths.kubelet_root,
        host=HostPaths(sys=settings.paths.sys, proc=settings.paths.proc),
    )

    def timeout(plugin: PluginStatus) -> float:
        # A plugin that misses its timeout is loaded later, but the agent does not start without a required one.
        is_required = is_named(plugin, [*settings.required_plugins, *required_imports()])
        return LONG_TIMEOUT if is_required else overdue.next_timeout()

    return load(
        sections=with_sections or Sections.of(settings),
        context=contexts(base),
        required=settings.required_plugins,
        required_imports=required_imports(),
        blocked=settings.blocked_plugins,
        timeout=timeout,
        in_use=set(known_managers.load(settings.paths.state_dir).values()),
    )


def scan_times(settings: Settings) -> ScanTimes:
    """Return the scan intervals."""
    return ScanTimes(interval=settings.inventory.interval, settle=settings.inventory.settle)


def kubelet(settings: Settings, node: str) -> KubeletOptions:
    """Return the options of the kubelet plugin."""
    return KubeletOptions(
        driver=settings.driver_name,
        node=node,
        root=settings.paths.kubelet_root,
        pod_uid=settings.pod_uid,
        retry=Retry(
            interval=settings.dra_registration_retry_interval,
            timeout=settings.dra_registration_timeout,
            attempts=settings.dra_registration_max_attempts,
        ),
    )
