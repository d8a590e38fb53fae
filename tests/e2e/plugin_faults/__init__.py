"""A third-party plugin of any kind that fails at one point, and the table of what must happen then."""
