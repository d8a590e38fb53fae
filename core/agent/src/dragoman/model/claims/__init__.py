"""A claim as the driver sees it: its parameters, its pods and its status."""
