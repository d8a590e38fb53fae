"""The control socket, through which the command line and a second agent reach this agent."""
