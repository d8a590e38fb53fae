"""What the reconcile loop does for the addresses of a link, beyond having them assigned."""
