"""The controller that turns each Network into a ConfigFragment, an AddressPool and a DeviceClass.

``spec`` reads a Network, and ``translate`` returns its objects. ``_status`` says whether pods can use it. None of the
three reads a cluster; ``_controller`` applies them to the caches in ``_watches``.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from dragoman_hookspecs import HOST_ONLY, Context, Controller, InvalidConfig, RunController, hookimpl
from dragoman_hookspecs.values import Seconds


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
        from dragoman_network import _controller  # noqa: PLC0415 - node agents never need it

        _controller.run(request, self._context, self._settings.grace_seconds)


plugin = Controller(settings_key="network", settings=NetworkSettings, create=_Controller)
