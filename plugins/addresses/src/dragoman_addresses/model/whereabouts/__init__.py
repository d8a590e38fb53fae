"""The objects of the IPAM plugin whereabouts, for a pool that shares its ranges with it during a migration.

``_records`` decides what to write there: a node for its pods, and the controller for stable addresses. ``_ip_pools``
reads and watches IPPools, and ``_overlapping`` writes OverlappingRangeIPReservations.
"""
