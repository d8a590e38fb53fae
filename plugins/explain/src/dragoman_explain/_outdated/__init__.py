"""Finds running pods with another subnet, gateway, VLAN, parent or MTU than new pods of their network get.

A link keeps what it got, and its claim's status records that. ``survey`` works out what the same claim would get on the
same node today: from the class's parameters, the AddressPool, and the devices that the class selects there. A Multus
definition and a node's settings need no case of their own, because they reach pods through those three.

``obstacles`` finds what would keep a recreated pod from starting. ``findings`` words both for ``explain``
and ``status``.
"""
