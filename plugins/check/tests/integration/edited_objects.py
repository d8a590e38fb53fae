"""An object of each kind that users write, and another value for each field of its spec."""

from dragoman_kit.commands import kinds

OWN = "dragoman.dev/v1alpha1"
DRA = "resource.k8s.io/v1"
DRIVER = "net.dragoman.dev"

_NO_NODE = {"matchLabels": {"rack": "none"}}
_CONFIG = [{"opaque": {"driver": DRIVER, "parameters": {"mtu": 1400}}}]
# The API server adds a mode, a count and an operator, respells the amount, and drops the empty list.
_EXACTLY = {
    "deviceClassName": "lan",
    "selectors": [],
    "tolerations": [{"key": "a"}],
    "capacity": {"requests": {"bandwidth": "1000M"}},
}
_DEVICES = {"requests": [{"name": "net", "exactly": _EXACTLY}]}
_MACVLAN = '{"cniVersion": "1.0.0", "type": "macvlan", "master": "eth1"}'


def _entry(parent):
    return {"deviceManagerConfigs": {"macvlan": {"ifaces": [{"name": "more", "parentIfName": parent, "count": 1}]}}}


SPECS = {
    "AddressPool": (OWN, {"ranges": [{"cidr": "192.0.2.0/24"}]}),
    "ClusterConfig": (OWN, {"nodeSelector": _NO_NODE, "spec": {}}),
    "ConfigFragment": (OWN, {"nodeSelector": _NO_NODE, "spec": _entry("eth5")}),
    "NodeConfig": (OWN, {}),
    "ResourcePoolStatusRequest": (f"resource.{OWN}", {"driver": DRIVER}),
    "DeviceClass": (DRA, {}),
    "ResourceClaim": (DRA, {"devices": _DEVICES}),
    "ResourceClaimTemplate": (DRA, {"spec": {"devices": _DEVICES}}),
    "DeviceTaintRule": (DRA, {"deviceSelector": {"pool": "a"}, "taint": {"key": "a", "effect": "NoSchedule"}}),
    "NetworkAttachmentDefinition": (kinds.NETWORK_DEFINITIONS.api_version, {"config": _MACVLAN}),
    "MultiNetworkPolicy": (kinds.NETWORK_POLICIES.api_version, {"podSelector": {}}),
}
EDITS = {
    "AddressPool": {
        "ranges": [{"cidr": "198.51.100.0/24"}],
        "routes": [{"destination": "203.0.113.0/24"}],
        "namespaces": ["shop"],
        "namespaceSelector": {"matchLabels": {"team": "shop"}},
        "groupBy": "rack",
        "fixed": [{"namespace": "shop", "addresses": ["192.0.2.50"]}],
        "detectConflicts": True,
        "network": "other",
        "allowOverlap": True,
        "stable": True,
        "whereabouts": {},
    },
    "ClusterConfig": {"nodeSelector": {"matchLabels": {"rack": "other"}}, "spec": _entry("eth6")},
    "ConfigFragment": {"nodeSelector": {"matchLabels": {"rack": "other"}}, "spec": _entry("eth6")},
    "NodeConfig": {
        **_entry("eth6"),
        "driverName": "net.example.com",
        "draRegistrationRetryInterval": 3,
        "draRegistrationTimeout": 40,
        "draRegistrationMaxAttempts": 3,
        "pluginConfigs": {"rdma": {"enabled": False}},
        "pools": [],
        "interleaveDevices": True,
        "singleCdiSpec": True,
        "inventory": {"interval": 90},
        "limits": {"start": 90},
        "logging": {"level": "debug"},
        "monitoring": {"trafficCounters": False},
        "health": {"interval": 20},
        "orphans": {"graceTime": 900},
    },
    "ResourcePoolStatusRequest": {
        "driver": "gpu.example.com",
        "poolName": "a",
        "limit": 5,
        "defaultPartitionTypeAttribute": "example.com/type",
    },
    "DeviceClass": {
        "selectors": [{"cel": {"expression": "true"}}],
        "config": _CONFIG,
        "extendedResourceName": "example.com/nic",
    },
    "ResourceClaim": {"devices": _DEVICES | {"config": _CONFIG}},
    "ResourceClaimTemplate": {"metadata": {"labels": {"a": "b"}}, "spec": {"devices": _DEVICES | {"config": _CONFIG}}},
    "DeviceTaintRule": {"deviceSelector": {}, "taint": {"key": "a", "effect": "NoExecute"}},
    "NetworkAttachmentDefinition": {"config": _MACVLAN.replace("eth1", "eth2")},
    "MultiNetworkPolicy": {
        "podSelector": {"matchLabels": {"app": "db"}},
        "policyTypes": ["Egress"],
        "ingress": [{}],
        "egress": [{}],
    },
}


def written(kind, **edits):
    version, spec = SPECS[kind]
    if "groupBy" in edits:  # It is valid only with a group.
        edits["ranges"] = [spec["ranges"][0] | {"group": ["a"]}]
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "lan"}, "spec": spec | edits}
