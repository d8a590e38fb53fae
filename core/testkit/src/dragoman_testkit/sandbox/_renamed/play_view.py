"""The earlier name of ``sandbox.command._view``."""

from dragoman_testkit.sandbox.command._view import Row, View, render

__all__ = ["Row", "View", "render"]
