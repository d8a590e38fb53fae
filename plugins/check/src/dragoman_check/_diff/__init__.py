"""``dragoman config diff``: what a change of settings would do to a cluster. Nothing here writes.

1. ``proposal`` lays the given objects over the cluster's, and ``release`` finds the files and environment in both.
   ``fields`` and ``workloads`` compare them. Whatever differs there counts, even if no later step finds an effect.
2. ``controllers`` asks each installed controller what it would write in turn, such as NodeConfigs. Each sees the
   objects that ``generated`` derives from the given ones.
3. ``nodes`` groups the nodes that have the same layers, and merges those as the agent does. ``changes`` compares them.
4. ``devices`` follows each published device into the new settings, and ``usage`` finds the classes and pods concerned.
   ``mtus`` compares the parameter ``mtu`` with the devices' parents.

``forecast`` runs these steps, ``report`` has the result, and ``command`` the options and exit codes.
"""
