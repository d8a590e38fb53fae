"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod._packets import BROADCAST, PacketSocket, checksum, receive

__all__ = ["BROADCAST", "PacketSocket", "checksum", "receive"]
