"""The table of all hooks, for programs that load or test plugins. To read the hooks, start at ``manager``."""

from collections.abc import Mapping

from dragoman_hookspecs import (
    address_provider,
    commands,
    controller,
    lifecycle,
    link_plugin,
    manager,
    node_service,
    writer,
)
from dragoman_hookspecs._markers import PROJECT, Hook, hookimpl, hooks_in, hookspec

HOOKS: Mapping[str, Hook] = hooks_in(
    lifecycle, manager, link_plugin, address_provider, writer, node_service, controller, commands
)
"""All hooks by name, grouped by the kind of plugin."""

# pluggy's add_hookspecs() takes one namespace, so this module also has each specification under its name.
globals().update({name: hook.spec for name, hook in HOOKS.items()})

__all__ = ["HOOKS", "PROJECT", "Hook", "hookimpl", "hookspec"]
__all__ += list(HOOKS)
