"""Prometheus metrics, and the probes of the agent's pod."""
