"""The earlier name of ``sandbox.demo._scene``."""

from dragoman_testkit.sandbox.demo._scene import Scene, host_links, lines
from dragoman_testkit.sandbox.pods import Hold

__all__ = ["Hold", "Scene", "host_links", "lines"]
