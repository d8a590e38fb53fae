"""The controller that turns each Network into a ConfigFragment, an AddressPool and a DeviceClass.

- ``spec`` reads a Network, with the help of ``_fields``.
- ``translate`` returns its objects, with the steps in ``_translation``.
- ``_state`` reads stored objects, and says whether pods can use a Network.
- ``_controller`` writes the objects and the status.
- ``_commands`` serves the command line.
- ``_pods`` and ``_closed_vlans`` are the only parts that run on the nodes.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field

from dragoman_hookspecs import (
    HOST_ONLY,
    Commands,
    Consequence,
    Context,
    Controller,
    InvalidConfig,
    LinkPlugin,
    NodeService,
    NoSettings,
    PreviewChange,
    RegisterBundle,
    RegisterChecks,
    RegisterExplainers,
    RunController,
    hookimpl,
)
from dragoman_hookspecs.values import Seconds
from dragoman_kit import entries
from dragoman_kit.networks import NETWORK_ENTRY
from dragoman_network import _closed_vlans, _pods
lazy from dragoman_network._commands import _bundle, _checks, _describe, _explain, _limits, _overview, _preview
lazy from dragoman_network._controller import _reconciler


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkSettings:
    """The controller of Networks."""

    grace_seconds: Seconds = field(default=5, metadata=HOST_ONLY)
    """How long an outdated fragment or pool waits for allocations, and half of how long a new class waits for nodes."""

    def __post_init__(self) -> None:
        if not 0.1 <= self.grace_seconds <= 86400:
            raise InvalidConfig.at("graceSeconds", f"must be between 0.1 and 86400, not {self.grace_seconds}")


class _Controller:
    def __init__(self, context: Context, settings: NetworkSettings) -> None:
        self._context = context
        self._settings = settings

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Reconcile Networks until stopped."""
        _reconciler.run(request, self._context, self._settings.grace_seconds)


class _Commands:
    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_checks(self, request: RegisterChecks) -> None:
        """Register the checks of Networks, and of the pods and quotas that use them."""
        _checks.register(request)
        _limits.register(request)

    @hookimpl
    def register_bundle(self, request: RegisterBundle) -> None:
        """Add the Networks to the support bundle."""
        request.add("networks", _bundle.networks)

    @hookimpl
    def register_explainers(self, request: RegisterExplainers) -> None:
        """Register the causes for ``dragoman explain``, and the rows of ``dragoman status``."""
        request.add(_explain.explain)
        request.add_status(_overview.explain_status)
        request.add_status(_limits.old_kubelets)
        request.add_network(_describe.describe)


def _predict(request: PreviewChange) -> Iterable[Consequence]:
    return _preview.preview(request)


plugin = (
    Commands(settings_key="networkCommands", create=_Commands),
    Controller(settings_key="network", settings=NetworkSettings, create=_Controller, preview=_predict),
    LinkPlugin(
        type="closedVlans",
        settings_key="closedVlans",
        create=lambda context, _: _closed_vlans.ClosedVlans(context),
        drops_closed_vlans=True,
        concurrent=4,
    ),
    NodeService(
        settings_key="networkPods",
        create=lambda *_: _pods.PodAddresses(),
        device_attribute=entries.ATTRIBUTE,
        attribute_pattern=NETWORK_ENTRY.pattern,
    ),
)
