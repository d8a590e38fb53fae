"""The Kubernetes releases whose code can be built. Each has a folder in ``upstream/``."""

RELEASES = ("1.37", "1.38")
DEFAULT = "1.37"
"""What CI checks. Building a second release would double its time."""
