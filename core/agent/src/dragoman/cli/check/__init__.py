"""``dragoman config check``: finds errors in settings and manifests without a cluster."""
