"""The settings layer from the node's NodeConfig."""
