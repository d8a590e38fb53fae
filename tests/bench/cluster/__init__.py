"""Benchmarks on a real node or API server."""
