"""Controller that keeps the EndpointSlices of headless Services which name a network, so cluster DNS resolves them."""

from dragoman_hookspecs import Commands, Context, Controller, NoSettings, RegisterChecks, RunController, hookimpl
lazy from dragoman_endpoints._checks import check_services, references
lazy from dragoman_endpoints._controller import run

__all__ = ["controller", "plugin"]


class _Plugin:
    def __init__(self, context: Context, settings: NoSettings) -> None:
        self._context = context

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Reconcile until stopped."""
        run(request, self._context)


class _Checks:
    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_checks(self, request: RegisterChecks) -> None:
        """Register the check of Services."""
        request.add("v1", "Service", check_services)
        request.add_references(references)


controller = Controller(settings_key="endpoints", create=_Plugin)
plugin = (controller, Commands(settings_key="endpoints", create=_Checks))
