"""``dragoman policy check``, and what the plugin adds to ``config check``, ``explain``, ``status`` and ``gather``."""
