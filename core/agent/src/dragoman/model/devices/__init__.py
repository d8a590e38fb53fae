"""The devices of a node, and which of them are published in which pool."""
