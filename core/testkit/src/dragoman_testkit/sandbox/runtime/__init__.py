"""A fake container runtime with real network namespaces, real NRI messages and CDI devices that must resolve."""

from dragoman_testkit.sandbox.runtime._adjust import env_adjustment
from dragoman_testkit.sandbox.runtime._container import CreateContainerError, FakeContainer, RunContainerError
from dragoman_testkit.sandbox.runtime._fake import FakeRuntime, FakeSandbox, SandboxError
from dragoman_testkit.sandbox.runtime._netns import PodNetwork, enter_network, unshare_network
from dragoman_testkit.sandbox.runtime._nri import NriOptions, NriServer

__all__ = [
    "CreateContainerError",
    "FakeContainer",
    "FakeRuntime",
    "FakeSandbox",
    "NriOptions",
    "NriServer",
    "PodNetwork",
    "RunContainerError",
    "SandboxError",
    "enter_network",
    "env_adjustment",
    "unshare_network",
]
