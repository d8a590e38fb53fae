"""Random histories of a service whose fixed address moves between pods. ``test_address_moves.py`` runs them.

A ``site`` has two nodes and a controller. Each ``service`` has a ``lan`` of its own, with a router whose cache is never
flushed, and a ``deployment`` that acts in any order that Kubernetes might. In each step, every ``history`` updates or
harms its service, while the site has an outage or ``kills`` its programs in the middle of the moves. The ``checker``
keeps asking a server in each pod, which replies with the pod's name. These rules must hold:

1. At most one pod answers for an address, except for one that was displaced behind a split and has not learnt of that.
2. A pod answers only while the reservation names it, unless the controller has displaced it.
3. In the end one pod answers, and the others are standbys. It is a ready one, if one has the address or stands by.
   With ``failoverSeconds``, it is also one that the LAN reaches, although no Node shows that another is dead.
4. The address stays with a pod that has not failed, whatever happens to its standbys or to the router. Without
   ``failoverSeconds``, a pod fails only if it is unready or has ended.
5. A pod keeps its MAC until its node reboots, and no other pod has it.
6. In the end a client behind the router reaches the holder.
7. A pod starts while a holder of another ReplicaSet runs, also if that is terminating.
"""
