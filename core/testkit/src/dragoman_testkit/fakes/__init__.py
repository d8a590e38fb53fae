"""Small working fakes of the agent's dependencies, each behind a Protocol or a real socket.

Import the module you need: some need the agent (extra ``sandbox``), others need nothing.
"""
