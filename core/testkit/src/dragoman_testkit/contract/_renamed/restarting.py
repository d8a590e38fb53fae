"""The earlier name of ``contract._restart``."""

from dragoman_testkit.contract._restart import RestartTests as Restarting

__all__ = ["Restarting"]
