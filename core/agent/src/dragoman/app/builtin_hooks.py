"""The hooks through which built-ins extend the running agent. All are called on the event loop.

A built-in's ``agent`` module implements the first four hooks. The object that its ``extend_agent`` returns has the
others. Only the core calls hooks. For calls between built-ins, see ``dragoman.status.peers``.

During an upgrade a node has two agents. The *active* one holds the node lock and serves, and the other is *passive*.
"""

# mypy: disable-error-code="empty-body"

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from typing import Protocol

from dragoman.aio.tasks import Background
from dragoman.builtin_registry import hookspec
from dragoman.control.server import Handler
from dragoman.devices.publication import Unneeded
from dragoman.kube.client.rest import KubeClient
from dragoman.kubelet import rpc
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.claim import Claim, ClaimRef
from dragoman.model.claims.status import Event
from dragoman.model.errors import Failure
from dragoman.model.problems import Problem
from dragoman.model.services import Claims, Sandboxes
from dragoman.reload.settings_extension import SettingsExtension
from dragoman.settings import Settings
from dragoman.settings.installed import Installed
from dragoman.settings.last_good import LocalLayers
from dragoman.upgrade.coordinator import LockRequester
from dragoman_hookspecs import Device, DragomanError, JsonObject, Taint


class Takeover(LockRequester, Protocol):
    """Decides when a new agent asks for the node, and supervises its start."""

    async def run(self) -> None:
        """Await ``Handover.take``. An error ends this agent, and the old one serves on."""


@hookspec
async def node_configs(settings: Settings, client: KubeClient) -> list[JsonObject | None]:
    """Return the NodeConfigs to try at start: the newest first, and last the one that the previous run applied."""


@hookspec
def settings_extension(settings: Settings, installed: Installed) -> SettingsExtension | None:
    """Return the extension to start with. It adds entries to the managers' settings, as ConfigFragments do."""


@hookspec
def extend_agent(agent: object) -> object:
    """Return an object with hooks.

    ``agent`` is the ``Components``. Its ``kubelet``, ``nri``, ``handover`` and ``control`` do not exist yet.
    """


@hookspec
async def start_failed(local: LocalLayers, error: DragomanError) -> None:
    """The process is about to exit with this error."""


# --- while the components are built; the first answer wins where only one can ----------------------------------------


@hookspec
def control_methods() -> Mapping[str, Handler]:
    """Return methods for the control socket."""


@hookspec
def kubelet_services(stopping: asyncio.Event) -> Mapping[str, rpc.Handler]:
    """Return gRPC services for the DRA socket, by the name that the registration lists. Streams end at ``stopping``."""


@hookspec
def wrap_claims(claims: Claims) -> Claims:
    """Wrap the service that the kubelet calls."""


@hookspec
def wrap_sandboxes(sandboxes: Sandboxes) -> Sandboxes:
    """Wrap the service that the runtime calls."""


@hookspec
def takeover() -> Takeover:
    """Replace the default, which asks the old agent for the node at once."""


# --- the life cycle, in order ----------------------------------------------------------------------------------------


@hookspec
def starting(tasks: Background) -> None:
    """The API client is connected. ``tasks`` run until shutdown begins, whether the agent is active or not."""


@hookspec
def activating(tasks: Background) -> None:
    """The devices are recovered. ``tasks`` run until the agent turns passive."""


@hookspec
async def before_serving(tasks: Background) -> None:
    """The devices are scanned and the runtime is connected, if it answers. The kubelet waits for this hook."""


@hookspec
def serving() -> None:
    """The agent serves the kubelet."""


@hookspec
def deactivating() -> None:
    """The agent turns passive, for a handover or at shutdown."""


@hookspec
async def closing() -> None:
    """The node lock is released, and the API client is about to close."""


# --- notifications ---------------------------------------------------------------------------------------------------


@hookspec
def settings_changed() -> None:
    """A reload has ended, whether it was accepted or not."""


@hookspec
def devices_changed() -> None:
    """The inventory, the ledger's rows or a device's health has changed."""


@hookspec
def devices_lost(lost: Mapping[str, str]) -> None:
    """These are all devices that are missing from their running pods, each with the reason."""


@hookspec
def devices_attached_late(devices: Iterable[str]) -> None:
    """Containers that were refused for lack of these devices can start now."""


@hookspec
def prepare_ended(ref: ClaimRef, claim: Claim | None, failure: Failure | None) -> None:
    """The kubelet is about to get this result. ``claim`` is None if it could not be read."""


@hookspec
def claim_reconciled(uid: str) -> None:
    """The reconcile loop has finished one pass over the claim."""


@hookspec
def unprepare_started(ref: ClaimRef) -> None:
    """The kubelet has asked to unprepare the claim."""


@hookspec
def emit_event(event: Event) -> None:
    """Write a Kubernetes event in the background."""


@hookspec
def problems_reported(problems: Sequence[Problem]) -> None:
    """These problems are new in ``Components.problems``."""


# --- queries, answered from memory -----------------------------------------------------------------------------------


@hookspec
def device_taints() -> Mapping[str, Taint]:
    """Return the taints to publish, by device."""


@hookspec
def amend_devices(published: Mapping[str, Device], rows: Sequence[AllocationRow]) -> Mapping[str, Device | Unneeded]:
    """Return replacements, by name, for devices that are about to be published. They must fit the API's limits."""


@hookspec
def own_problem() -> Problem | None:
    """Return what is wrong with the built-in itself."""
