"""The earlier name of ``sandbox.runtime._adjust``."""

from dragoman_testkit.sandbox.runtime._adjust import env_adjustment as adding
from dragoman_testkit.sandbox.runtime._adjust import variables

__all__ = ["adding", "variables"]
