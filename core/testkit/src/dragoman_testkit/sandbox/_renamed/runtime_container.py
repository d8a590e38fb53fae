"""The earlier name of ``sandbox.runtime._container``."""

from dragoman_testkit.sandbox.runtime._container import CreateContainerError, FakeContainer, RunContainerError

__all__ = ["CreateContainerError", "FakeContainer", "RunContainerError"]
