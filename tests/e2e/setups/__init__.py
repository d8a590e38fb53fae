"""What several test modules set up in a sandbox, by subject."""
