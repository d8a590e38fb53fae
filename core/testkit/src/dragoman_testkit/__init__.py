"""Contract suite for device managers, fakes, and a local sandbox node."""
