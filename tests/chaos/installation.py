"""The chart's values for the workload."""

from typing import TYPE_CHECKING, Any

from tests.chaos.checker import NAMESPACE
from tests.cluster.harness.nodes.node import LENDERS, UPLINKS

if TYPE_CHECKING:
    from tests.cluster.harness.nodes.cluster import Cluster


GRACE = 120
"""Seconds that a deleted Node keeps its addresses: longer than any fault leaves its pods running."""


def values(cluster: Cluster) -> dict[str, Any]:
    """Offer hardly more devices than the workload needs, so that a freed one goes to the next pod."""
    exclusive, shared = UPLINKS
    filters = {
        "lab": {"deviceManagers": ["dummy"]},
        "uplink": {"parentIfNames": [exclusive]},
        "shared": {"parentIfNames": [shared]},
        "borrowed": {"deviceManagers": ["netdev"]},
    }
    parents = [{"parentIfName": exclusive, "count": 3}, {"parentIfName": shared, "count": 6, "shared": True}]
    return {
        "settings": {
            "deviceManagerConfigs": {
                "dummy": {"count": 2, "linkKind": cluster.nodes[0].link_kind()},
                "macvlan": {"ifaces": parents},
                "netdev": {"selectors": [{"ifNames": list(LENDERS)}]},
            },
            "pools": [{"name": name, "filter": each} for name, each in filters.items()],
            "pluginConfigs": {"addressPools": {"idleSeconds": 5}},
        },
        "deviceClasses": {name: {"pool": name} for name in filters},
    }


def of_a_run() -> dict[str, Any]:
    """Return the further values of a chaos run."""
    return {
        "agent.minReadySeconds": 0,
        "multus": {"namespaces": [NAMESPACE], "coexist": False, "rules": {NAMESPACE: {"parents": [UPLINKS[0]]}}},
        "plugins.policy.enforce": True,
        "settings.orphans.graceTime": 10,
        "settings.pluginConfigs.addressController.graceSeconds": GRACE,
    }
