"""Sample settings and Kubernetes objects for the sandbox and its demo, as a user would write them in YAML."""

from collections.abc import Mapping, Sequence
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_testkit import objects

UPLINKS = ("uplink0", "uplink1")
ANY = "any"
"""Name of the class of all devices."""


def settings(link_kind: str) -> JsonObject:
    """Return the agent's settings, with three device pools.

    They have dummy links, macvlan links of the first uplink, and shares of the second.
    """
    exclusive, shared = UPLINKS
    dummy: JsonObject = {"count": 4} | ({"linkKind": link_kind} if link_kind != "dummy" else {})
    return {
        "deviceManagerConfigs": {
            "dummy": dummy,
            "macvlan": {
                "ifaces": [
                    {"parentIfName": exclusive, "count": 2},
                    {"parentIfName": shared, "count": 4, "shared": True},
                ]
            },
        },
        "pools": [
            {"name": "lab", "filter": {"deviceManagers": ["dummy"]}},
            {"name": "uplink", "filter": {"parentIfNames": [exclusive]}},
            {"name": "shared", "filter": {"parentIfNames": [shared]}},
        ],
        "logging": {"level": "debug"},
    }


def device_class(pool: str, parameters: Mapping[str, Any] | None = None) -> JsonObject:
    """Return a class named after a pool, which selects its devices. ``any`` selects all devices."""
    selector = "" if pool == ANY else f'device.attributes["{objects.DRIVER}"].pool == "{pool}"'
    return objects.device_class(pool, selector, parameters or None)


def template(name: str, pool: str, parameters: Mapping[str, Any]) -> JsonObject:
    """Return a template for claims of one device, request ``net``."""
    return objects.template(name, objects.devices([objects.request("net", pool)], [objects.config(parameters, "net")]))


def pod(name: str, template_name: str, command: Sequence[str] = ()) -> JsonObject:
    """Return a pod with one container that uses one claim, ``nic``, made from a template."""
    body = objects.pod(name, templates={"nic": template_name})
    if command:
        body["spec"]["containers"][0]["command"] = list(command)
    return body
