"""Small working fakes of what the agent depends on, for tests of its internals."""
