"""What a plugin's command is built from.

The module ``options`` has the common flags, ``manifests`` reads Kubernetes objects from files, and ``terminal`` formats
the output. ``reader`` reads the ``kinds`` from a cluster, and ``workloads`` finds pod templates. Import only those you
need: the first two load click and PyYAML.
"""
