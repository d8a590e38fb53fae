"""``dragoman explain``: why a claim or pod is stuck, or what would be allocated for it.

``_answer`` takes a question through the packages in this order. They pass on the records of ``_model``.

1. ``_input`` reads the subjects, and the objects of a cluster or of files.
2. ``_waiting`` repeats the scheduler's work, and writes a report for each subject.
3. ``_causes`` adds what nodes and plugins know, and puts the main cause first.
4. ``_running`` adds the links of a pod that has started. ``_outdated`` compares them with a new pod's.
5. ``_output`` renders the reports.

This module is imported whenever plugins are loaded, so heavy imports are deferred.
"""

from collections.abc import Iterable

from dragoman_explain.command import command
from dragoman_hookspecs import (
    Cause,
    Commands,
    Context,
    ExplainStatus,
    NoSettings,
    Problem,
    RegisterChecks,
    RegisterCommands,
    RegisterExplainers,
    hookimpl,
)
lazy from dragoman_explain import _fragments
lazy from dragoman_explain._outdated import findings


class _Plugin:
    """Adds the command, and its findings to ``dragoman status``."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman explain``."""
        services = request.connect, request.check_parameters, request.explainers, request.managers
        request.add(command(*services, request.network_explainers))

    @hookimpl
    def register_checks(self, request: RegisterChecks) -> None:
        """Register the comparison of fragments with the nodes."""
        _fragments.register_check(request)

    @hookimpl
    def register_explainers(self, request: RegisterExplainers) -> None:
        """Register the search for pods whose network has changed, and for fragments that no node can offer."""
        request.add_status(_outdated_pods)
        request.add_status(_fragments_without_links)


def _outdated_pods(request: ExplainStatus) -> Iterable[Problem | Cause]:
    if request.is_local:
        return ()
    return findings.problems(request)


def _fragments_without_links(request: ExplainStatus) -> Iterable[Problem | Cause]:
    return _fragments.problems(request)


plugin = Commands(settings_key="explain", create=_Plugin)
