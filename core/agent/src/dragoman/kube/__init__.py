"""Everything that talks to the Kubernetes API server: the client, and on top of it slices, claims and events."""
