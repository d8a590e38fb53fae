"""Controller that lists each namespace's allocated claims in a ConfigMap, and a command that prints those lists."""

from dataclasses import dataclass
from pathlib import Path

import click

from dragoman_hookspecs import (
    Commands,
    Context,
    Controller,
    JsonObject,
    RegisterCommands,
    RunController,
    api_path,
    hookimpl,
)
from dragoman_kit.commands import options
from dragoman_kit.controllers import Index, Informer, WorkQueue, run

NAME = "claim-index.example.com"
CLAIMS = "/apis/resource.k8s.io/v1/resourceclaims"
CONFIG_MAPS = api_path("/api/v1/configmaps", fields={"metadata.name": NAME})


@dataclass(frozen=True, slots=True, kw_only=True)
class IndexSettings:
    """``ignored_namespaces``: the namespaces that get no ConfigMap."""

    ignored_namespaces: tuple[str, ...] = ()


def _namespace(key: str) -> str:
    """Return the first part of an informer's key, ``namespace/name``."""
    return key.partition("/")[0]


class IndexController:
    """Watches the claims, and also its own ConfigMaps, so that it repairs them and finds those that it must delete."""

    def __init__(self, context: Context, settings: IndexSettings) -> None:
        self.context = context
        self.settings = settings

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Reconcile until stopped. After a failure the hook is called again, so all state is created here."""
        cluster = request.cluster

        def reconcile(namespace: str) -> None:
            wanted = {} if namespace in self.settings.ignored_namespaces else dict(by_namespace.get(namespace))
            present = config_maps.get(f"{namespace}/{NAME}")
            path = api_path("/api/v1/namespaces", namespace, "configmaps", NAME)
            if wanted and wanted != present:
                body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": NAME}, "data": wanted}
                cluster.apply(path, body)
                self.context.logger.info("listed %d claims in namespace %s", len(wanted), namespace)
            elif not wanted and present is not None:
                cluster.delete(path)

        def changed(key: str, _old: object, _new: object) -> None:
            queue.add(_namespace(key))

        queue = WorkQueue(reconcile, self.context.logger)
        by_namespace: Index[str, tuple[str, str]] = Index(lambda key, _: [_namespace(key)])
        claims = Informer(cluster, CLAIMS, transform=self.entry, on_change=changed, indexes=[by_namespace])
        config_maps = Informer(cluster, CONFIG_MAPS, transform=lambda body: body.get("data", {}), on_change=changed)
        request.ready(lambda: "" if claims.synced and config_maps.synced else "its caches are being filled")
        run(request.stopped, [claims, config_maps], [queue])

    def entry(self, claim: JsonObject) -> tuple[str, str] | None:
        """Return a claim's name and devices, or None if it has no device of this driver."""
        results = claim.get("status", {}).get("allocation", {}).get("devices", {}).get("results", [])
        devices = [f"{each['pool']}/{each['device']}" for each in results if each["driver"] == self.context.driver_name]
        return (claim["metadata"]["name"], " ".join(devices)) if devices else None


class IndexCommands:
    """Adds a subcommand to ``dragoman``."""

    def __init__(self, context: Context, settings: IndexSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register the command. It connects only when it is run."""

        @click.command("show-claim-index")
        @options.kubeconfig
        @options.context
        def show(kubeconfig: Path | None, context: str | None) -> None:
            """List the allocated claims of all namespaces, with their devices."""
            with request.connect(kubeconfig, context) as cluster:
                for config_map in cluster.list(CONFIG_MAPS):
                    for claim, devices in config_map.get("data", {}).items():
                        click.echo(f"{config_map['metadata']['namespace']}/{claim}: {devices}")

        request.add(show)


plugin = (
    Controller(settings_key="claimIndex", settings=IndexSettings, create=IndexController),
    Commands(settings_key="claimIndex", settings=IndexSettings, create=IndexCommands),
)
