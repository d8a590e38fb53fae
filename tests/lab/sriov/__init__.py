"""The SR-IOV manager on igb cards."""
