"""Optional features of the agent. The module ``agent`` of each package implements ``dragoman.app.builtin_hooks``."""
