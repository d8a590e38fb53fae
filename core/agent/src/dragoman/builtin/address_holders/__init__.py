"""Finds out who else has the addresses of a connectivity probe, which may not send ARP itself."""
