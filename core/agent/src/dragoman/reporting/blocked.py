"""Explains the setting ``blockedPlugins``: what stops working for each entry, and which entries have no effect."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from packaging.utils import canonicalize_name

from dragoman.builtin_registry import ALL, is_blocked
from dragoman.model.installed import Installed
from dragoman.model.spelling import letters, near_miss
from dragoman.plugins import PluginState, PluginStatus, entrypoints
from dragoman.plugins.catalog import is_named

EFFECTS = {
    "builtin.address_holders": "connectivity tests do not find lost broadcasts, or hosts with a probe's address",
    "builtin.claim_problems": "status and metrics omit failed prepares, waiting pods and ignored parameters",
    "builtin.device_nodes": "pods are not warned of unused device nodes and overwritten variables",
    "builtin.events": "the agent writes no events on pods, claims and the node, so explain and connectivity know less",
    "builtin.fragments": "ConfigFragments are ignored, and Multus networks that need them get no devices",
    "builtin.health": "unhealthy devices are not tainted, and neither the kubelet nor status learns of them",
    "builtin.listings": (
        "the agent does not answer devices, allocations, plugins and config show, "
        "and an upgrade is not checked for lost plugins or changed paths"
    ),
    "builtin.monitoring": "there are no metrics, and the probes of the agent's pod fail",
    "builtin.node_config": "the node's NodeConfig, and any ClusterConfig behind it, is ignored and gets no status",
    "builtin.node_status": "the node's problems do not reach status --cluster, explain, its events or its NodeConfig",
    "builtin.vf_count": "VFs are not counted, so one node with too few can keep a pod with many from all nodes",
    "builtin.numa_check": "a pod whose exclusive CPUs and NIC are on different NUMA nodes gets no event",
    "builtin.preflight": "wrong mounts, and a runtime that starts containers without their devices, are not reported",
    "builtin.release": "the command allocations release does not work",
    "builtin.status": (
        "the command status does not work on the node, DevicesNotOffered is not reported, "
        "and a new agent cannot compare its problems with this one's"
    ),
    "builtin.upgrade": "this agent takes the node over unchecked, and does not give it back if it cannot serve",
    "builtin.verify": "the command allocations --verify does not work",
}
"""What stops working without each built-in."""

# These were released as built-ins and are now part of the core, so blockedPlugins still accepts them.
_IN_CORE = {
    "builtin-api-access": "the plugins' access to the API server",
    "builtin-cluster-networks": "the lookup of the networks for keepClusterRoutes",
    "builtin-ledger-check": "the check of the ledger",
    "builtin-pod-reports": "the report of a pod's networks",
    "builtin-reload": "the reload of settings",
}
_COMMANDS = ("builtin-check", "builtin-controller", "builtin-gather", "builtin-plugin-commands", "builtin-uninstall")
"""The built-ins that have only commands."""


def blocked_builtins(blocked: Collection[str]) -> Iterator[PluginStatus]:
    """Yield a row of ``dragoman plugins`` for each built-in that is kept out of the agent."""
    for name, effect in EFFECTS.items():
        if is_blocked(name, blocked):
            reason = f"it is listed in blockedPlugins, so {effect}"
            yield PluginStatus(name=name, state=PluginState.BLOCKED, distribution="dragoman", reason=reason)


def block_effects(blocked: Collection[str]) -> Iterator[str]:
    """Yield a sentence for each blocked built-in and installed plugin. Reads the packages' metadata."""
    if not blocked:
        return
    for status in blocked_builtins(blocked):
        yield f"plugin {status.name}: {status.reason}"
    for entry in entrypoints.in_name_order(entrypoints.installed()):
        if is_named(entrypoints.inspect(entry), blocked):
            yield f"plugin {entry.name}: {entrypoints.blocked_reason(entry)}"


def ineffective_blocks(blocked: Collection[str], installed: Installed) -> Iterator[str]:
    """Yield a warning for each entry that blocks nothing on this machine."""
    effective = {ALL, *map(canonicalize_name, EFFECTS), *installed.by_name}
    for name in blocked:
        if canonicalize_name(name) not in effective:
            yield f"blockedPlugins: {name!r} has no effect; {_advice(name, installed)}"


def _advice(name: str, installed: Installed) -> str:
    if part := _IN_CORE.get(canonicalize_name(name)):
        return f"remove it: {part} is part of the core and is always on"
    if canonicalize_name(name) in _COMMANDS:
        return "it has only commands, which cannot be blocked"

    # ``ALL`` is the entry that blocks all built-ins, and also the prefix of their names. The user may have left it out.
    in_agent = list(EFFECTS)
    if meant := near_miss(name, [*installed.by_name, *in_agent, ALL]) or near_miss(ALL + name, in_agent):
        return f"did you mean {meant}?"
    if letters(name).startswith(ALL):
        return f"use one of {', '.join(in_agent)}"
    return "it is not installed here"
