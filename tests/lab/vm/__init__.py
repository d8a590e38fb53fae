"""Build and boot the virtual machine of the lab. Everything here runs on the host."""
