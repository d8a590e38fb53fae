"""The agent's process: wiring, start-up and shutdown."""
