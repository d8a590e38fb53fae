"""A real kubelet on the emulated cards of the lab."""
