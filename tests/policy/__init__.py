"""Network policy on real packets, compared with a reference implementation."""
