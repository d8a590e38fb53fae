"""Reads the objects of VLAN Networks, and gives them pods."""

import uuid

from dragoman_kit import generated
from dragoman_kit.networks import VLAN_ANNOTATION
from dragoman_network._state._stored import Stored, by_key
from dragoman_testkit import objects
from plugins.network.tests.integration.world import DRIVER

TAGGED = {"type": "macvlan", "parent": "eth1", "vlan": 7}


def selected(world, name="lan"):
    return Stored(name, by_key(world.find("deviceclasses", name))).entries


def ranks(world, name="lan"):
    """Return the rank of each of a Network's fragments, by its VLAN."""
    own = (body for body in world.api.list("configfragments") if f".{name}." in body["metadata"]["name"])
    keys = (VLAN_ANNOTATION, generated.PRECEDENCE_ANNOTATION)
    return dict([generated.annotation(body, key) for key in keys] for body in own)


def start_pod(world, name, network, vlan):
    request = {"name": "net", "exactly": {"deviceClassName": network}}
    head = {"apiVersion": generated.DRA_VERSION, "kind": "ResourceClaim", "metadata": {"name": name}}
    device = {"driver": DRIVER, "pool": "node", "device": "link", "shareID": str(uuid.uuid4())}
    config = {"source": "FromClass"} | objects.config({"vlan": vlan}, "net")
    data = {"advertised": {"attributes": {"entry": {"string": selected(world, network)[0]}}}}
    allocation = {"devices": {"results": [{"request": "net"} | device], "config": [config]}}
    claim = world.api.create(head | {"spec": {"devices": {"requests": [request]}}}, "a")
    world.api.update_status(claim | {"status": {"allocation": allocation, "devices": [device | {"data": data}]}})
