"""The size limit and the error of a pool's two optional summaries (*views*) in a ResourcePoolStatusRequest's status."""

from typing import Final

MAX_ENTRIES: Final = 32
"""The maximum number of entries in ``partitionSummary`` and in ``shareableSummary.capacity``."""


class NoView(Exception):
    """A summary cannot be computed. The message becomes ``validationError``."""
