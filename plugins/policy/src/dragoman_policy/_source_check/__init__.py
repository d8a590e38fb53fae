"""The link plugin ``sourceCheck``, which lets a pod send only with its own MAC and addresses.

``plugin`` has the hooks. ``plan`` chooses where a link is checked, and ``rules`` compiles the nftables rules.
``link_check`` keeps them up to date as the link's addresses change. The manual is docs/operate/tenants.md.
"""
