"""The CNI provider: addresses from any IPAM plugin that the settings name."""
