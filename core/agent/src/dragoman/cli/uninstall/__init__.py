"""``dragoman uninstall``: removes what agents leave behind."""
