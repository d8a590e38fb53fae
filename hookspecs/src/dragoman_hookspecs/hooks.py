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

RESERVED_NAMES = frozenset(
    {
        *("start", "stop", "apply_settings", "register_commands", "run_controller"),
        *("discover_devices", "watch_devices", "watch_health", "check_config", "plan_device", "setup_device"),
        *("attach_device", "detach_device", "free_device", "recover_devices", "device_metadata", "container_edits"),
        *("verify_devices", "check_link", "admit_device", "plan_link", "before_attach", "after_attach"),
        *("describe_claim", "before_detach", "after_detach", "verify_links", "sweep_links", "check_takeover"),
        *("recover_addresses", "assign_addresses", "release_addresses", "attach_addresses", "detach_addresses"),
        *("check_standby", "write_metadata", "remove_metadata", "prune_metadata", "report_pod"),
        *("register_checks", "register_bundle", "register_explainers"),
    }
)
"""The names that a plugin may not give to a method without ``@hookimpl``, if they are hooks of its kind.

A new hook stays out of this set, because an existing plugin may have a helper method of that name.
"""

# pluggy's add_hookspecs() takes one namespace, so this module also has each specification under its name.
globals().update({name: hook.spec for name, hook in HOOKS.items()})

__all__ = ["HOOKS", "PROJECT", "RESERVED_NAMES", "Hook", "hookimpl", "hookspec"]
__all__ += list(HOOKS)
