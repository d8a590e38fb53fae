"""A released path. New code uses ``dragoman_kit.hardware.queues``."""

from dragoman_kit.hardware.queues import Lease, RxQueue, can_lease, lease, netns_id, rx_queues

__all__ = ["Lease", "RxQueue", "can_lease", "lease", "netns_id", "rx_queues"]
