"""Writes the node's problems to events, its NodeReport and the status of its NodeConfig.

Each agent owns one NodeReport, which is deleted with its Node. ``status --cluster`` and ``explain`` read it. The
report's heartbeat shows whether the agent runs, and costs the API server a write for each node. An agent in a pod
therefore writes it only every 300 s, because the pod's state shows a dead agent sooner. An agent on the host has no
such witness, and writes every 10 s.
"""
