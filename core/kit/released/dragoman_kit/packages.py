"""Kept for plugins that were written against an earlier release."""


def spare(name: str) -> None:
    """Do nothing. Import the package as usual, inside a function if it should load late."""
