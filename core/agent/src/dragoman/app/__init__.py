"""The two processes, agent and controller: wiring, start-up and shutdown."""
