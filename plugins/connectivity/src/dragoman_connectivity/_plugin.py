"""The plugin that adds ``dragoman connectivity``.

The agent imports this module too, so the command is imported only when it is registered.
"""

from __future__ import annotations

from dragoman_hookspecs import Commands, Context, NoSettings, RegisterCommands, RegisterExplainers, hookimpl


class ConnectivityCommands:
    """Adds the command, and has ``explain`` point to it."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman connectivity``."""
        from dragoman_connectivity._command import command  # noqa: PLC0415 - not in the agent

        request.add(command(request.connect))

    @hookimpl
    def register_explainers(self, request: RegisterExplainers) -> None:
        """Have ``explain`` suggest the command for a pod that runs."""
        from dragoman_connectivity._explainer import suggest_test  # noqa: PLC0415 - not in the agent

        request.add(suggest_test)


plugin = Commands(settings_key="connectivity", create=ConnectivityCommands)
