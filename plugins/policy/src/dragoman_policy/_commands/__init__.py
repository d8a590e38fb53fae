"""``dragoman policy check``, and what the plugin adds to ``config check`` and ``gather``."""
