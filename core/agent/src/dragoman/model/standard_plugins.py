"""Names of the plugins that ship with Dragoman, for misspellings and advice where one is not installed.

Written by tools/docs.py. Do not edit.
"""

from collections.abc import Mapping

MANAGER_TYPES: Mapping[str, str] = {
    "bond": "bond",
    "bridge": "bridge",
    "dummy": "dummy",
    "ipvlan": "ipvlan",
    "macvlan": "macvlan",
    "netdev": "netdev",
    "nodeTag": "nodeTag",
    "rxQueue": "rxQueue",
    "sriov": "sr-iov",
    "vlan": "vlan",
}
"""Settings key to manager type."""

PLUGIN_KEYS = (
    "addressController",
    "addressPools",
    "clusterConfig",
    "cniIpam",
    "endpoints",
    "explain",
    "metadata",
    "multus",
    "multusCommands",
    "multusStatus",
    "nodeAccess",
    "policy",
    "policyController",
    "poolStatus",
    "pools",
    "sandbox",
)
"""Settings keys of the other plugins."""

COMMAND_PACKAGES: Mapping[str, str] = {
    "explain": "dragoman-explain",
    "multus": "dragoman-multus",
    "policy": "dragoman-policy",
    "pools": "dragoman-pool-status",
    "sandbox": "dragoman-testkit[sandbox]",
}
"""Command to the package that provides it."""
