"""The earlier name of ``sandbox.runtime._nri``."""

from dragoman_testkit.sandbox.runtime._nri import CALLS, FATAL, NriOptions, RemotePlugin
from dragoman_testkit.sandbox.runtime._nri import InvalidPluginName as Misnamed
from dragoman_testkit.sandbox.runtime._nri import NriServer as NriEnd

__all__ = ["CALLS", "FATAL", "Misnamed", "NriEnd", "NriOptions", "RemotePlugin"]
