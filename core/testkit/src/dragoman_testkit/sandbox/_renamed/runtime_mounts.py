"""The earlier name of ``sandbox.runtime._mounts``."""

from dragoman_testkit.sandbox.runtime._mounts import inside

__all__ = ["inside"]
