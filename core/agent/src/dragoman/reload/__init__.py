"""Applies changed settings while the agent runs."""
