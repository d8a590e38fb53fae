"""The node agent's process: loads the settings, builds the components, and starts and stops them."""
