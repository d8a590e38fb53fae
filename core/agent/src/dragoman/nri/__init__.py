"""The NRI plugin: mux and ttrpc without I/O, the session, and reconnecting."""
