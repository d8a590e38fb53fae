"""Code that several built-ins use."""
