"""The agent's only way to call plugins: each hook runs on the plugin's own threads, with a timeout and checked results.

``facade`` has a typed method per hook. ``lifecycle`` starts, stops and recreates plugins. ``calls`` runs one call on
``workers``, ``results`` validates what it returns, and ``watches`` runs the long-lived hooks.
"""

from dragoman.plugins.hooks.calls import PluginError, PluginTimeout
from dragoman.plugins.hooks.facade import Hooks, ManagerInfo, PluginMissing
from dragoman.plugins.hooks.lifecycle import Applied
from dragoman.plugins.hooks.records import LazyRecords

__all__ = ["Applied", "Hooks", "LazyRecords", "ManagerInfo", "PluginError", "PluginMissing", "PluginTimeout"]
