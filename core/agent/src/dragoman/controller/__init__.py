"""The controller's process, which hosts the cluster controllers of the installed plugins."""
