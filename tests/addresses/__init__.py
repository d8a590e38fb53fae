"""Address pools against the embedded API server, and their benchmark."""
