"""Other projects that run beside Dragoman, real or imitated."""
