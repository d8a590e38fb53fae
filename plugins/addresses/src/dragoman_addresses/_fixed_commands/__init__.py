"""Adds fixed addresses to ``dragoman config check``, ``config diff``, ``explain`` and ``status``."""
