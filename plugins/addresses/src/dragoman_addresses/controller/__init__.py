"""The address controller: keeps the status of AddressPools, frees abandoned addresses, and reports duplicates.

Nodes assign addresses without it. ``loop`` lists its parts, which share the informers of ``_watches``. The package
``model`` explains blocks and reservations.
"""
