"""The plugin that serves Multus's NetworkAttachmentDefinitions and pod annotations with Dragoman's devices.

Two translations are the base, and neither reads a cluster: ``_definition`` turns a NetworkAttachmentDefinition into a
class, a fragment and a pool, and ``_pod`` turns a pod's annotation into a claim. ``_controller`` applies them to a live
cluster, and ``_migration`` to manifests. ``_checks`` and ``_explain`` repeat them to show mistakes, so all four agree.
Only ``_status``, ``_node_tags`` and ``_vf_counter`` run in the agent.

This module is imported whenever plugins are loaded, so heavy imports are deferred.
"""

from collections.abc import Iterable

from dragoman_hookspecs import (
    Commands,
    Consequence,
    Context,
    Controller,
    NoSettings,
    PreviewChange,
    RegisterBundle,
    RegisterChecks,
    RegisterCommands,
    RegisterExplainers,
    RunController,
    hookimpl,
)
from dragoman_multus import _node_tags, _status
from dragoman_multus._controller.settings import MultusSettings
lazy from dragoman_multus import _checks, _explain
lazy from dragoman_multus._bundle import definitions
lazy from dragoman_multus._command import command
lazy from dragoman_multus._controller import loop
lazy from dragoman_multus._controller.preview import preview


class _Commands:
    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman multus``."""
        request.add(command(request.connect))

    @hookimpl
    def register_checks(self, request: RegisterChecks) -> None:
        """Register the checks of definitions, and of the annotation of pods and workloads."""
        _checks.register(request)

    @hookimpl
    def register_bundle(self, request: RegisterBundle) -> None:
        """Add the NetworkAttachmentDefinitions to the support bundle."""
        request.add("network-attachment-definitions", definitions)

    @hookimpl
    def register_explainers(self, request: RegisterExplainers) -> None:
        """Register what ``explain`` and ``status`` show about annotations and definitions."""
        _explain.register(request)


class _Controller:
    def __init__(self, context: Context, settings: MultusSettings) -> None:
        self._context = context
        self._settings = settings

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Run the controller until it is stopped. Without ``namespaces`` it has no API rights, and only waits."""
        if self._settings.namespaces is None:
            request.stopped.wait()
            return
        loop.run(request, self._context, self._settings)


def _preview(request: PreviewChange) -> Iterable[Consequence]:
    return preview(request)


plugin = (
    Commands(settings_key="multusCommands", create=_Commands),
    Controller(settings_key="multus", settings=MultusSettings, create=_Controller, preview=_preview),
    _status.writer,
    _node_tags.manager,
)
