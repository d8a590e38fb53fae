"""Parses and formats API timestamps, under the names of earlier releases. New code uses ``dragoman_kit.timestamps``."""

from __future__ import annotations

from dragoman_kit.timestamps import format_time, parse_time

seconds_of = parse_time


def text_of(seconds: float) -> str:
    """Format a time as the API does."""
    return format_time(seconds)
