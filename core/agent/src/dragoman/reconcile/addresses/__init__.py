"""What only links with addresses need: assignment, probes for conflicts, roles, routers and the log of addresses.

This package does not import the loop, which enters it at these points:

- A prepare calls ``static_addresses.check``, and for each device ``assignment.assign``,
  ``routers.with_cluster_networks`` and ``assignment.after_setup``.
- The worker probes after a prepare, and attaches, through ``taken_addresses``. It updates ``address_log`` at each step.
- An attach calls the functions of ``attaching``.

Beside the loop, the engine runs ``roles``, ``holder_watcher`` and ``migration_targets``.
"""
