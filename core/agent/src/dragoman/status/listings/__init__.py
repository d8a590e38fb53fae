"""Answers the commands that list devices, allocations, plugins and settings."""
