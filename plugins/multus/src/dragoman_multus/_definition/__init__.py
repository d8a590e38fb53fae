"""Translates a NetworkAttachmentDefinition. Nothing here reads a cluster or a node.

``translate`` follows the CNI configuration as a runtime would: one of the ``main_plugins`` gives the link, ``ipam`` its
addresses, and each ``chained`` plugin changes the result. That result is a typed ``Network``, with a note for each key
that loses its effect. ``generated`` turns it into a DeviceClass that holds the parameters, a ConfigFragment that has
nodes offer the device, and an AddressPool. ``sharing`` first moves VLANs to the one device of their bridge or trunk.
The SR-IOV operator's objects, from which definitions and their resources come, are read by ``sriov_networks`` and
``extended_resources``.
"""
