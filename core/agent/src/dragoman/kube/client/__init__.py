"""The connection to the API server: access, requests, watches and their errors."""
