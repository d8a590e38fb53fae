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
lazy from dragoman_cluster_config._preview import preview
lazy from dragoman_cluster_config.controller import Reconciler


class ClusterConfigPlugin:
    """The plugin object, which runs the reconciler in ``dragoman controller``."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        self._logger = context.logger

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Reconcile until stopped."""
        request.ready(lambda: "it is being loaded")
        Reconciler(request, self._logger).run()


def _preview_change(request: PreviewChange) -> Iterable[PlannedNodeConfig | Consequence]:
    return preview(request)


plugin = Controller(settings_key="clusterConfig", create=ClusterConfigPlugin, preview=_preview_change)
