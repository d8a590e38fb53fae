"""The earlier name of ``sandbox.command._requests``."""

from dragoman_testkit.sandbox.command._requests import Requests

__all__ = ["Requests"]
