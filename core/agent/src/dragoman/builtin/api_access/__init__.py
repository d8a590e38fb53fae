"""Gives address providers access to the API server."""
