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
    "connectivity",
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
    "sourceCheck",
)
"""Settings keys of the other plugins."""

COMMAND_FOLDERS: Mapping[str, str] = {
    "connectivity": "./plugins/connectivity",
    "explain": "./plugins/explain",
    "multus": "./plugins/multus",
    "policy": "./plugins/policy",
    "pools": "./plugins/pool-status",
    "sandbox": "./core/testkit[sandbox]",
}
"""Command to the folder of a checkout that provides it, with its extras."""
