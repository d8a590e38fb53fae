"""The controller, which writes each Network's objects and status. It starts in ``_reconciler``."""
