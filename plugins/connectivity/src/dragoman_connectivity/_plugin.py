"""The plugin that adds ``dragoman connectivity``, and a service in the agent that helps its probe pods.

The agent imports this module too, so the command is imported only when it is registered.
"""

from dragoman_connectivity._labels import HOLDERS
from dragoman_hookspecs import (
    Commands,
    Context,
    NodeService,
    NoSettings,
    Observation,
    ObservePod,
    RegisterCommands,
    RegisterExplainers,
    hookimpl,
)
lazy from dragoman_connectivity._address_holders import observe
lazy from dragoman_connectivity._command import command
lazy from dragoman_connectivity._explainer import suggest_test


class ConnectivityCommands:
    """Adds the command, and has ``explain`` point to it."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman connectivity``."""
        request.add(command(request.connect))

    @hookimpl
    def register_explainers(self, request: RegisterExplainers) -> None:
        """Have ``explain`` suggest the command for a pod that runs."""
        request.add(suggest_test)


class ProbeService:
    """Does for a probe pod what takes the agent's privileges."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        self._context = context

    @hookimpl
    def observe_pod(self, request: ObservePod) -> Observation:
        """Find the other hosts that have the pod's addresses."""
        return observe(self._context, request)


plugin = (
    Commands(settings_key="connectivity", create=ConnectivityCommands),
    # While one call asks the network, the other can set the sysctls of a new pod.
    NodeService(settings_key="connectivityProbes", create=ProbeService, pod_label=HOLDERS, concurrent=2),
)
