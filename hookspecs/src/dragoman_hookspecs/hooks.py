"""The hook specifications, in one module for each kind of plugin. ``docs/extend/hooks.md`` is generated from them.

Hooks are ordinary blocking methods that run on the plugin's own threads. An implementation may leave out ``request``.
Every call has a timeout. While a timed-out call is still running, other calls for its device fail at once, except
detach and free, which wait for it.

The plans and states that hooks return must be JSON, because they are stored in the ledger. An exception that is not
from ``dragoman_hookspecs.errors`` is reported as a bug in the plugin.
"""

from __future__ import annotations

from collections.abc import Mapping

from dragoman_hookspecs import (
    address_provider,
    commands,
    controller,
    lifecycle,
    link_plugin,
    manager,
    writer,
)
from dragoman_hookspecs._markers import PROJECT, Hook, hookimpl, hooks_in, hookspec
from dragoman_hookspecs.address_provider import (
    assign_addresses,
    attach_addresses,
    check_addresses,
    check_standby,
    detach_addresses,
    recover_addresses,
    release_addresses,
)
from dragoman_hookspecs.commands import register_bundle, register_checks, register_commands, register_explainers
from dragoman_hookspecs.controller import run_controller
from dragoman_hookspecs.lifecycle import apply_settings, start, stop
from dragoman_hookspecs.link_plugin import (
    admit_device,
    after_attach,
    after_detach,
    before_attach,
    before_detach,
    check_link,
    check_takeover,
    describe_claim,
    plan_link,
    sweep_links,
    verify_links,
)
from dragoman_hookspecs.manager import (
    attach_device,
    check_config,
    container_edits,
    detach_device,
    device_metadata,
    discover_devices,
    free_device,
    plan_device,
    recover_devices,
    setup_device,
    verify_devices,
    watch_devices,
    watch_health,
)
from dragoman_hookspecs.writer import prune_metadata, remove_metadata, report_pod, write_metadata

__all__ = [
    "HOOKS",
    "PROJECT",
    "RESERVED_NAMES",
    "Hook",
    "admit_device",
    "after_attach",
    "after_detach",
    "apply_settings",
    "assign_addresses",
    "attach_addresses",
    "attach_device",
    "before_attach",
    "before_detach",
    "check_addresses",
    "check_config",
    "check_link",
    "check_standby",
    "check_takeover",
    "container_edits",
    "describe_claim",
    "detach_addresses",
    "detach_device",
    "device_metadata",
    "discover_devices",
    "free_device",
    "hookimpl",
    "hookspec",
    "plan_device",
    "plan_link",
    "prune_metadata",
    "recover_addresses",
    "recover_devices",
    "register_bundle",
    "register_checks",
    "register_commands",
    "register_explainers",
    "release_addresses",
    "remove_metadata",
    "report_pod",
    "run_controller",
    "setup_device",
    "start",
    "stop",
    "sweep_links",
    "verify_devices",
    "verify_links",
    "watch_devices",
    "watch_health",
    "write_metadata",
]

HOOKS: Mapping[str, Hook] = hooks_in(lifecycle, manager, link_plugin, address_provider, writer, controller, commands)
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
