"""A network across the nodes, with addresses from a pool."""

import ipaddress

RANGE = "198.18.0.0/24"
VALUES = {
    "settings": {
        "deviceManagerConfigs": {"macvlan": {"ifaces": [{"parentIfName": "uplink0", "count": 4}]}},
        "pools": [{"name": "lan", "filter": {"parentIfNames": ["uplink0"]}}],
    },
    "deviceClasses": {"lan": {"pool": "lan", "parameters": {"podIfName": "net1", "addressFrom": {"pool": "lan"}}}},
    "agent.minReadySeconds": 0,
    "uninstall.enabled": False,
}


def address(case, pod):
    return ipaddress.ip_interface(case.exec(pod, "ip", "-o", "-4", "address", "show", "net1").split()[3]).ip


def ping(case, pod, target):
    case.exec(pod, "ping", "-c", "1", "-W", "30", "-I", "net1", str(target))
