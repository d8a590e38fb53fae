"""What all parts of the reconcile loop share. Nothing here imports another part of it.

``context`` holds the ledger, the plugins and the shared state: ``reallocated``, ``runtime_calls`` and ``status_queue``.
``ports`` has the interfaces to the outside world, and ``agent_parts`` those to the rest of the agent.
"""
