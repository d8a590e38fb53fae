"""What the loop's steps do for a link in a pod, whether or not it has addresses.

``link_steps`` calls the link plugins. ``pod_forwarding``, ``carrier_wait`` and ``tag_filters`` (closed VLANs) each add
one safeguard to an attach. ``returning`` decides whether a link is new to its pod.
"""
