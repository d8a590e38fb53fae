"""Shows how many devices are free in each DRA pool: through ``dragoman pools``, and ResourcePoolStatusRequests.

This module is imported whenever plugins are loaded, so heavy imports are deferred.
"""

from dataclasses import dataclass

from dragoman_hookspecs import (
    Commands,
    Context,
    Controller,
    InvalidConfig,
    NoSettings,
    RegisterCommands,
    RunController,
    hookimpl,
)
from dragoman_hookspecs.values import Seconds
from dragoman_pool_status.command import command
lazy from dragoman_pool_status.controller import PoolStatusController


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolStatusSettings:
    """The controller that answers pool status requests."""

    grace_seconds: Seconds = 30
    """How long the cluster's own controller may take to answer before this one does."""

    def __post_init__(self) -> None:
        if self.grace_seconds < 0:
            raise InvalidConfig.at("graceSeconds", f"must be 0 or more, not {self.grace_seconds:g}")


class PoolCommands:
    """Adds the command ``dragoman pools``."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman pools``."""
        request.add(command(request.connect))


class PoolController:
    """Answers requests for the status of pools."""

    def __init__(self, context: Context, settings: PoolStatusSettings) -> None:
        self._logger = context.logger
        self._grace = settings.grace_seconds

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Answer until stopped."""
        # The import is slow, so the readiness check is registered first, and finds the controller here once it exists.
        started: list[PoolStatusController] = []
        request.ready(lambda: started[0].unready() if started else "it is being loaded")
        controller = PoolStatusController(request.cluster, self._logger, grace=self._grace)
        started.append(controller)
        request.metrics(controller.metrics)
        controller.run(request.stopped)


plugin = (
    Commands(settings_key="pools", create=PoolCommands),
    Controller(settings_key="poolStatus", settings=PoolStatusSettings, create=PoolController),
)
