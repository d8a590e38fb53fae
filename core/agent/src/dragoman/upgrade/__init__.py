"""Lets a new agent take the node only if it serves as well as the old one, and gives it back otherwise."""
