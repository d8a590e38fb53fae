"""Compares the ledger of a starting agent with the node's claims and pods, before any address is assigned.

A ledger can be intact and still out of date, for example after the state folder was restored from a backup. The agent
would then assign addresses that running pods have. Start at ``runner`` and ``check``.

The check needs the API server. Until it has run, an old ledger has these effects:

- A copy from between a prepare and its attach: the pod keeps its link, but can get the false events
  ``StartedWithoutDevice`` and ``DeviceNotAttached``, and the host can have a duplicate of the link.
- A copy from the middle of an attach: if the CDI specs are lost too, that looks like a crash, so the link is taken out
  of its running pod and attached again.
- A copy from before a change of network policies: running pods keep their rules, but a new pod gets the old ones.
"""
