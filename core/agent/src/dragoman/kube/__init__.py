"""Everything that talks to the API server: credentials, discovery, slices, claims, claim status and events."""
