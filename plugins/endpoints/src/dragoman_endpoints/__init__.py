"""Controller that keeps the EndpointSlices of headless Services which name a network, so cluster DNS resolves them."""

from __future__ import annotations

from dragoman_hookspecs import Context, Controller, NoSettings, RunController, hookimpl

__all__ = ["plugin"]


class _Plugin:
    def __init__(self, context: Context, settings: NoSettings) -> None:
        self._context = context

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Reconcile until stopped."""
        from dragoman_endpoints._controller import run  # noqa: PLC0415 - node agents never need it

        run(request, self._context)


plugin = Controller(settings_key="endpoints", create=_Plugin)
