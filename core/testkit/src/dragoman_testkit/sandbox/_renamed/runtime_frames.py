"""The earlier name of ``sandbox.runtime._frames``."""

from dragoman_testkit.sandbox.runtime._frames import BufferLimitReader as RoomyReader

__all__ = ["RoomyReader"]
