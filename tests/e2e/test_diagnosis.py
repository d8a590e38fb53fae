"""Each cause for which no node offers a network is named alike, in whichever form the network is written."""

import asyncio
import json
import subprocess
import sys
import time

import pytest
from click.testing import CliRunner

from dragoman.kube.blocking_client import connected
from dragoman.kube.client.access import Access
from dragoman_connectivity._command import command as connectivity
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

CAUSES = {
    "typo": ({"parent": "eht1"}, ["eht1", "did you mean eth1"]),
    "vlan": ({"parent": "eth1.100"}, ["eth1.100", "there is only eth1"]),
    "manager": ({"type": "ipvlan", "parent": "spare0"}, ["ipvlan", "disabled"]),
    "mtu": ({"mtu": 9000}, ["9000", "eth1", "1500"]),
    "dead": ({"parent": "dead0"}, ["dead0", "no carrier"]),
    "selector": ({"rack": "none"}, ["nodeSelector", "matches no node"]),
}
"""How each network differs from one that works, and the words that name the cause."""


def named(api_version, kind, name, spec, **metadata):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}


def pod(name, limits=None, **metadata):
    container = {"name": "app", "image": "busybox", "resources": {"limits": limits or {}}}
    return named("v1", "Pod", name, {"containers": [container]}, **metadata)


def as_network(name, type="macvlan", parent="eth1", mtu=None, rack=None):  # noqa: A002 - the field's name
    spec = {"type": type, "parent": parent, "podIfName": "net1", "mtu": mtu}
    spec["nodeSelector"] = rack and {"matchLabels": {"rack": rack}}
    yield named("dragoman.dev/v1alpha1", "Network", name, {key: value for key, value in spec.items() if value})
    yield pod(name, {f"deviceclass.resource.kubernetes.io/{name}": 1})


def as_definition(name, type="macvlan", parent="eth1", mtu=None, rack=None):  # noqa: A002 - the field's name
    config = {"cniVersion": "1.0.0", "type": type, "master": parent} | ({"mtu": mtu} if mtu else {})
    annotations = {"k8s.v1.cni.cncf.io/nodeSelector": f"rack={rack}"} if rack else {}
    spec = {"config": json.dumps(config)}
    yield named("k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", name, spec, annotations=annotations)
    yield pod(name, annotations={"k8s.v1.cni.cncf.io/networks": name})


def as_fragment(name, type="macvlan", parent="eth1", mtu=None, rack=None):  # noqa: A002 - the field's name
    settings = {"deviceManagerConfigs": {type: {"ifaces": [{"name": name, "parentIfName": parent, "count": 1}]}}}
    nodes = {"nodeSelector": {"matchLabels": {"rack": rack}}} if rack else {}
    yield named("dragoman.dev/v1alpha1", "ConfigFragment", name, {"spec": settings, **nodes})

    expression = f'device.attributes["{DRIVER}"].?entry.orValue("") == "{name}"'
    config = [{"opaque": {"driver": DRIVER, "parameters": {"mtu": mtu} if mtu else {}}}]
    spec = {"selectors": [{"cel": {"expression": expression}}], "config": config}
    yield named("resource.k8s.io/v1", "DeviceClass", name, spec)
    yield pod(name, {f"deviceclass.resource.kubernetes.io/{name}": 1})


FORMS = {"network": as_network, "definition": as_definition, "fragment": as_fragment}
COMMANDS = ("explain", "status --cluster", "config check --cluster")
JOBS = Resource(group="batch", version="v1", kind="Job", plural="jobs", namespaced=True)
READ_BY_CONNECTIVITY = ("nodes", "slices", "classes", "configfragments", "nodereports")


def dragoman(node, *words):
    command = [sys.executable, "-m", "dragoman", "--config", str(node.options.config), *words]
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout


def statements(node, command):
    """Return what a command says, with one item for each finding."""
    if command != "status --cluster":
        return dragoman(node, *command.split()).splitlines()
    view = json.loads(dragoman(node, *command.split(), "-o", "json"))  # The table has only the first problems.
    return [*(problem["message"] for problem in view["problems"]), *view["notes"]]


async def connectivity_statements(bodies):
    """Return what ``connectivity`` says of each Network. It refuses the sandbox, so it gets a copy of the objects."""
    async with ApiServer(extra=(*EXTRA_KINDS, JOBS)) as api:
        for body in bodies:
            metadata = {key: body["metadata"].get(key) or {} for key in ("name", "labels", "annotations")}
            created = api.create(body | {"metadata": metadata})
            if "status" in body:
                api.update_status(created | {"status": body["status"]})

        command = connectivity(lambda *_: connected(Access(server=api.url), manager="tests"))
        lines = []
        for name in (f"network-{cause}" for cause in CAUSES):
            result = await asyncio.to_thread(CliRunner().invoke, command, [name])
            lines.append(f"{name}: {result.stdout} {result.exception}")
        return lines


def unnamed(lines, forms=tuple(FORMS)):
    """Return the cells of the table for which no line has both the network and its cause."""
    return [
        (form, cause)
        for form in forms
        for cause, (_, words) in CAUSES.items()
        if not any(all(word in line for word in (f"{form}-{cause}", *words)) for line in lines)
    ]


def test_all_commands_name_the_same_cause_in_all_forms():
    with terminal("Ctrl-C") as node:
        node.until(node.devices)
        links = "; ".join(f"ip link add {name} up type veth peer name {name}-wire" for name in ("dead0", "spare0"))
        assert not dragoman(node, "sandbox", "host", "--", "sh", "-ec", f"{links}; ip link set spare0-wire up")
        (own,) = (each["metadata"]["name"] for each in node.items("nodes"))
        without_ipvlan = {"deviceManagerConfigs": {"ipvlan": {"enabled": False}}}
        node.apply(named("dragoman.dev/v1alpha1", "NodeConfig", own, without_ipvlan))
        for form, write in FORMS.items():
            node.apply(*(body for cause, (spec, _) in CAUSES.items() for body in write(f"{form}-{cause}", **spec)))

        # Asking is costly, so wait until the node and the controllers have had their say.
        node.until(lambda: json.dumps(node.items("nodereports")).count("PrepareFailed") >= 2)
        node.until(
            lambda: not [cell for cell in unnamed(node.run("get", "networks").splitlines()) if "network" in cell]
        )
        for command in COMMANDS:
            deadline = time.monotonic() + 90
            while missing := unnamed(lines := statements(node, command)):
                assert time.monotonic() < deadline, (command, missing, lines)
            assert not [line for line in lines if "which no device has" in line]
        with_status = [body for kind in (*READ_BY_CONNECTIVITY, "networks") for body in node.items(kind)]

    # A user who may not read the Network gets the same cause.
    for bodies in (with_status, [body for body in with_status if body["kind"] != "Network"]):
        lines = asyncio.run(connectivity_statements(bodies), loop_factory=asyncio.new_event_loop)
        assert not unnamed(lines, ["network"]), lines
