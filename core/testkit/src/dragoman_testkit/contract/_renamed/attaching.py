"""The earlier name of ``contract._attach``."""

from dragoman_testkit.contract._attach import AttachTests as Attaching

__all__ = ["Attaching"]
