"""Device discovery, and the ResourceSlices built from it."""
