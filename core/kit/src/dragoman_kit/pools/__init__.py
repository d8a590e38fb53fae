"""What the address provider, and a controller that generates AddressPools, must read in the same way.

``spec`` validates a pool, and ``fixed`` its fixed addresses. ``ipset`` calculates with its addresses, and ``overlap``
compares pools. ``versions`` ties a Network's pool to its class. ``replicas`` recognizes the pods that keep addresses.
``kinds`` says whether an assigned address is fixed, stable or ordinary.
"""
