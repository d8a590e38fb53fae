"""The earlier name of ``sandbox.runtime._netns``."""

from dragoman_testkit.sandbox.runtime._netns import PodNetwork, enter_network, unshare_network

__all__ = ["PodNetwork", "enter_network", "unshare_network"]
