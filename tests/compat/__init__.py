"""What was written for release 0.1.0, or by it, still works. Files in ``released/`` never change."""
