"""Lets a new agent take the node only if it serves as well as the old one, and gives it back otherwise.

In an upgrade or rollback, two agents run on a node for a while, and one of them serves:

1. The new agent starts beside the old one, and checks that it could serve (``candidate``). It must see the same
   folders, namespaces and runtime, have its rights, accept the settings, load the plugins in use, and be able to keep
   the pods' protections. A problem that both agents have does not stop it, unless a path differs (``baseline``).
2. The old agent finishes its running operations, and hands over the ledger (``coordinator``). Prepare calls wait until
   the new agent has recovered the devices. The metrics port moves too.
3. The old agent stands by: it stays ready, and forwards the calls that still reach it (``services``).
4. If the new agent does not serve within 120 s, or has a new problem for 10 s, it exits (``takeover``), and the old one
   serves again. The next attempt waits 30 s, and that pause doubles up to 30 minutes (``attempts``).
5. Otherwise Kubernetes deletes the old pod after ``minReadySeconds``, and goes on to the next node (``standby``).
"""
