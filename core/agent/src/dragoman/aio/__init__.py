"""Helpers for asyncio and threads: clock, backoff, timeouts, locks, background tasks."""
