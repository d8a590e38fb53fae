"""Device discovery, health, and the ResourceSlices built from them."""
