"""Names of the plugins that ship with Dragoman, used only to word advice when one is not installed."""

from collections.abc import Mapping

MANAGER_TYPES: Mapping[str, str] = {
    "dummy": "dummy",
    "ipvlan": "ipvlan",
    "macvlan": "macvlan",
    "netdev": "netdev",
    "rxQueue": "rxQueue",
    "sriov": "sr-iov",
    "vlan": "vlan",
}
"""Settings key to manager type."""

COMMAND_PACKAGES: Mapping[str, str] = {
    "explain": "dragoman-explain",
    "pools": "dragoman-pool-status",
    "sandbox": "dragoman-testkit[sandbox]",
}
"""Command to the package that provides it."""
