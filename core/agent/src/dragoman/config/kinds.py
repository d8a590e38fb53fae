"""The NodeConfig and ClusterConfig kinds. The spec of a NodeConfig is ``Settings``."""

from dragoman_hookspecs import ObjectKind

API_VERSION = "dragoman.dev/v1alpha1"
NODE_CONFIG, CLUSTER_CONFIG = "NodeConfig", "ClusterConfig"
NODE_CONFIGS = ObjectKind(API_VERSION, NODE_CONFIG, "nodeconfigs")
CLUSTER_CONFIGS = ObjectKind(API_VERSION, CLUSTER_CONFIG, "clusterconfigs")
