"""What the Helm chart would install for Networks. ``dragoman sandbox`` finds it through an entry point."""

KINDS = (
    {
        "group": "dragoman.dev",
        "version": "v1alpha1",
        "kind": "Network",
        "plural": "networks",
        "namespaced": False,
        "status": True,
        "short_names": ("dnet",),
    },
)
SETTINGS = {"pluginConfigs": {"network": {"graceSeconds": 0.5}}}
