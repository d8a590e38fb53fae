"""Writes Kubernetes events."""
