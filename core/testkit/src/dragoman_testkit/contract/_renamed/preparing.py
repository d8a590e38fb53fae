"""The earlier name of ``contract._prepare``."""

from dragoman_testkit.contract._prepare import PrepareTests as Preparing

__all__ = ["Preparing"]
