"""Controller that turns each ClusterConfig into the NodeConfigs of the nodes that it selects."""

from collections.abc import Iterable

from dragoman_hookspecs import (
    Consequence,
    Context,
    Controller,
    NoSettings,
    PlannedNodeConfig,
    PreviewChange,
    RunController,
    hookimpl,
)


class ClusterConfigPlugin:
    """The plugin object, which runs the reconciler in ``dragoman controller``."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        self._logger = context.logger

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Reconcile until stopped."""
        request.ready(lambda: "it is being loaded")
        from dragoman_cluster_config.controller import Reconciler  # noqa: PLC0415 - node agents never need it

        Reconciler(request, self._logger).run()


def _preview_change(request: PreviewChange) -> Iterable[PlannedNodeConfig | Consequence]:
    from dragoman_cluster_config._preview import preview  # noqa: PLC0415 - as above

    return preview(request)


plugin = Controller(settings_key="clusterConfig", create=ClusterConfigPlugin, preview=_preview_change)
