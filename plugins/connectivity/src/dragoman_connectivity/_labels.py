"""The labels and annotations through which the command and the plugin's service in the agent talk."""

from typing import Final

HOLDERS: Final = "dragoman.dev/address-holders"
"""A pod label that makes the agent ask the network who else has the pod's addresses.

The agent reports the answers in an event, in an annotation of the same name.
"""
CILIUM: Final = "dragoman.dev/cilium-links"
"""Another annotation of that event: the host links under the pod's link that have Cilium's programs, with VLAN or 0."""
BY_BROADCAST: Final = "dragoman.dev/resolve-by-broadcast"
"""A pod label that, together with ``HOLDERS``, makes the agent set the pod to confirm its neighbours by broadcast."""
