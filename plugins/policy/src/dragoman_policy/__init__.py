"""Enforces MultiNetworkPolicy on the extra links of pods.

- ``_node`` is a link plugin in each agent. It loads nftables rules into the network namespaces of selected pods.
- ``_controller`` finds the addresses of each rule's peers, and publishes them for the nodes in PeerSet objects.
- ``_source_check`` is a second link plugin, which lets a pod send only from its own MAC and addresses.
- ``_commands`` has ``dragoman policy check`` and the additions to other commands.

The modules beside these packages are shared by them.
"""
