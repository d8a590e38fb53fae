"""One active agent per node, and how it hands over to a new one."""
