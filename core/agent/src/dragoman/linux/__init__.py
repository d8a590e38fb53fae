"""Adapters for the host: kernel links and CDI spec files."""
