"""Helpers for asyncio and threads: clock, timeouts, locks, background tasks."""
