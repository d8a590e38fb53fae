"""What was written for a release, or by it, still works. Files in ``released/`` never change."""
