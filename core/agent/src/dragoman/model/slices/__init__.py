"""ResourceSlices within the limits of the API."""
