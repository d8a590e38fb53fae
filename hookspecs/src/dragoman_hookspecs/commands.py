"""Hooks of a command plugin.

A ``Commands`` plugin needs one of these. Each hook only registers functions, which the ``dragoman`` program calls
later.
"""

from __future__ import annotations

from dragoman_hookspecs import requests as req
from dragoman_hookspecs._explainers import RegisterExplainers
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.descriptors import Commands, Descriptor


@hook_of(Descriptor)
def register_commands(request: req.RegisterCommands) -> None:
    """Add commands to the ``dragoman`` program.

    When: the program starts.
    How often: once.
    May already be true: another plugin has a command of that name. The second is rejected, and both plugins are named.
    Never: do slow work during registration.
    Raises: any error leaves the command out and is shown by ``dragoman plugins``.
    """


@hook_of(Commands)
def register_checks(request: req.RegisterChecks) -> None:
    """Add checks of the plugin's own kinds to ``dragoman config check``.

    When: ``dragoman config check`` starts, on any machine that has the plugin.
    How often: once.
    May already be true: another plugin checks the same kind. Both checks run.
    Never: let a check change the objects, or read a cluster or a node.
    Raises: any error leaves the plugin's checks out, with a warning. An error in a check fails the command.
    """


@hook_of(Commands)
def register_bundle(request: req.RegisterBundle) -> None:
    """Add files to the support bundle of ``dragoman gather --cluster``.

    When: that command starts, on any machine that has the plugin.
    How often: once.
    May already be true: the bundle has a file of that name. The second is left out, with a warning.
    Never: collect Secrets, or a pod's environment, commands or annotations as a whole.
    Raises: any error leaves the plugin's files out, with a warning.
    """


@hook_of(Commands)
def register_explainers(request: RegisterExplainers) -> None:
    """Add causes, advice and facts to ``dragoman explain``, and networks and findings to ``dragoman status``.

    When: either command starts, on any machine that has the plugin.
    How often: once.
    May already be true: another plugin explains the same subject. All causes are shown, in the order of plugin names.
    Never: guess a cause from objects that could not be read, or advise changing a generated object.
    Raises: any error leaves the plugin's explainers out, with a warning. An error in an explainer becomes a note.
    """
