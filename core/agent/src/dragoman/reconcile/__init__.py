"""The reconcile loop. Start at ``decide`` (what happens next) and ``worker`` (the loop itself)."""
