"""The entries that ConfigFragments add to the settings of the device managers."""
