"""The old name of ``dragoman_allocator.batch.timeout``, kept because it was released."""

from dragoman_allocator.batch.timeout import SECONDS, until

__all__ = ["SECONDS", "until"]
