"""The API names of Dragoman's settings objects: NodeConfig, ClusterConfig and ConfigFragment.

The spec of a NodeConfig is ``Settings``.
"""

from dragoman_hookspecs import ObjectKind

API_VERSION = "dragoman.dev/v1alpha1"
NODE_CONFIG, CLUSTER_CONFIG = "NodeConfig", "ClusterConfig"
CONFIG_FRAGMENT = "ConfigFragment"
NODE_CONFIGS = ObjectKind(API_VERSION, NODE_CONFIG, "nodeconfigs")
CLUSTER_CONFIGS = ObjectKind(API_VERSION, CLUSTER_CONFIG, "clusterconfigs")

FRAGMENTS_POOL = "dragoman.dev/fragments"
"""The pool of the devices that ConfigFragments add and no other pool matches."""
SOURCE_ANNOTATION = "dragoman.dev/cluster-config"
"""On a NodeConfig: the ClusterConfig from which it was written."""
