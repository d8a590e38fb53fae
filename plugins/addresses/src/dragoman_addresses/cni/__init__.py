"""The provider for ``addressFrom: {cni: NAME}``: addresses from any CNI IPAM plugin that the node's settings name."""
