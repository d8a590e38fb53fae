"""Collects the agent's state, and answers ``dragoman status`` and ``dragoman agent status``."""
