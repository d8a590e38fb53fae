"""Lets the kubelet take a pod's exclusive CPUs and memory from the NUMA node of its VFs."""

from __future__ import annotations

from dragoman_hookspecs import Commands, NodeService
from dragoman_numa._plugin import NumaCommands, NumaService
from dragoman_numa._settings import NumaSettings

__all__ = ["plugin"]

plugin = (
    NodeService(settings_key="numa", settings=NumaSettings, create=NumaService),
    Commands(settings_key="numaCommands", create=lambda *_: NumaCommands()),
)
