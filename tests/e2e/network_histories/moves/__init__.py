"""Random histories of a service whose fixed address moves between pods. ``test_address_moves.py`` runs them.

A ``site`` has two nodes, a controller and a machine on the LAN. In each step, every ``history`` updates or harms its
``service``, while the site has an outage or ``kills`` its programs in the middle of the moves. The ``checker`` keeps
asking a server in each pod, which replies with the pod's name. It tests these rules:

1. At most one pod answers for an address.
2. A pod answers only while the reservation names it, unless the controller has displaced it.
3. In the end one pod answers, and the others are standbys. With ``failoverSeconds`` it is a ready one, if there is any.
4. The address stays with a pod that has not failed.
5. A pod keeps its MAC, and no other pod has it.
"""
