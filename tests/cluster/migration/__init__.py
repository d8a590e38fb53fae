"""The migration from real Multus and whereabouts."""
