"""What Networks add to ``config check``, ``config diff``, ``explain``, ``status`` and ``gather``."""
