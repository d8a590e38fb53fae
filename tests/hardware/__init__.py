"""The contract suite on a real card, in the host's own network namespace. See ``docs/reference/compatibility.md``."""
