"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod import Leases
from dragoman_kit.pod._dhcp.lease_file import LeasedLink
from dragoman_kit.pod._dhcp.renewal import ACQUIRE_SECONDS

__all__ = ["ACQUIRE_SECONDS", "LeasedLink", "Leases"]
