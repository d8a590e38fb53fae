"""A released path. New code uses ``dragoman_kit.host.tags``."""

from dragoman_kit.host.tags import device_name, digest, fitting_name, is_staging_name, owner, staging_name, tag

__all__ = ["device_name", "digest", "fitting_name", "is_staging_name", "owner", "staging_name", "tag"]
