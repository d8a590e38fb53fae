"""The NodeConfig and ClusterConfig kinds. The spec of a NodeConfig is ``Settings``."""

API_VERSION = "dragoman.dev/v1alpha1"
NODE_CONFIG, CLUSTER_CONFIG = "NodeConfig", "ClusterConfig"
