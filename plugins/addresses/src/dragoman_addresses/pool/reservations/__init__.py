"""A node's stable and fixed addresses, which outlast a pod in an AddressReservation (see ``model._reservations``).

- Taking a reservation: ``_stable``, which gets addresses from ``_choices``, or from ``_full_pool`` as a last resort.
- Special owners: ``_fixed_links``, ``_standbys``, KubeVirt's ``_guests`` and ``_ipam_claims``.
- Keeping, handing over and releasing it: ``_reservation_rules`` decides from the node's ``_leases`` and its
  ``_pool_watches``, and ``_reconciler`` writes.
"""
