"""The link plugin that enforces policies on a node: it keeps nftables tables in the pod for each selected link.

``plugin`` has the hooks, and ``enforcer`` the background work. ``link`` updates one link: ``decide`` and ``rollout``
choose when, ``ruleset`` and ``base_chains`` build the rules, and ``link_filter`` loads them.
"""
