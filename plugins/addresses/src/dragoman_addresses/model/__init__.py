"""The stored objects, and the rules that nodes, the controller and the commands share.

- Objects: AddressPool (``spec``), AddressBlock (``blocks``), and AddressReservation (``_reservations``) with its
  annotations (``_failover``, ``_first_use``). ``whereabouts`` has the objects of that IPAM plugin.
- What is read of Kubernetes' objects: ``claims``, ``_pod``, ``_pods``, ``_readiness`` and ``_workloads``.
- Who gets which address: stable ones (``_identity``, ``_matching``), fixed ones (``_fixed``, ``_jobs``,
  ``_standby_rules``), static ones (``_static``), and those of pools on one wire (``_shared_wires``).
- What is wrong: why a pod waits (``_diagnosis``, ``_stalled_updates``), lacks its fixed address
  (``_missed_addresses``), or has a duplicate (``_conflicts``, ``_wiring``).
"""
