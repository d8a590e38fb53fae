"""The controller's entry point: connects the caches to the reconcilers of definitions and templates, and runs them."""

from dragoman_hookspecs import Context, RunController
from dragoman_kit import controllers
from dragoman_multus._controller.networks import Networks
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._controller.templates import Templates
from dragoman_multus._controller.watches import Watches


def run(request: RunController, context: Context, settings: MultusSettings) -> None:
    """Run until stopped. While no controller runs, pods start if their template exists, and the others wait."""
    cluster = controllers.RepairLimiter(request.cluster)
    watches = Watches(cluster, context, settings)
    networks = Networks(cluster, context, settings, watches)
    templates = Templates(cluster, context, settings, watches, networks)

    def unready() -> str:
        waiting = next((informer for informer in watches.required if not informer.synced), None)
        return f"waiting for {waiting.paths[0]}: {waiting.refusal or 'not listed yet'}" if waiting else ""

    request.ready(unready)
    controllers.run(request.stopped, watches.informers, (*networks.queues, *templates.queues))
