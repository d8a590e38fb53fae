"""Write what roles, probes, closed Networks and the records of generated objects store to ``recorded/``."""

import json
import sys
from contextlib import ExitStack

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit import netns, objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.pods import Hold
from tests.compat.recorders import KINDS, OUTPUT, PLURALS, save_node
from tests.compat.recorders.node import start
from tests.e2e.setups import networks
from tests.e2e.workplace import workplace
from tests.objects.addresses import load_balancer
from tests.policy import packets
from tests.support.iproute import ip

MACHINE_MAC = "02:00:00:00:00:aa"
SETTINGS = {"deviceManagerConfigs": {}, "pluginConfigs": {"multus": {"namespaces": ["default"]}}}


def _item(app, *addresses, **fields):
    return {"namespace": "default", "podLabels": {"app": app}, "addresses": list(addresses), **fields}


MACVLAN = {"type": "macvlan", "parent": "data0"}
NETWORKS = {
    "lan": MACVLAN
    | {
        "ranges": ["192.0.2.200-192.0.2.250/24", "2001:db8::/64"],
        "failoverSeconds": 1,
        "fixed": [
            _item("dns", "192.0.2.53", "2001:db8::53"),
            _item("router", "192.0.2.54", forwarding=True),
            _item("taken", "192.0.2.55"),
        ],
    },
    "cut": MACVLAN
    | {"parent": "data1", "ranges": ["198.18.1.0/24"], "failoverSeconds": 2, "fixed": [_item("cut", "198.18.1.53")]},
    "san": MACVLAN | {"ranges": ["198.18.2.0/24"], "stable": True, "namespaces": ["default"]},
    "gated": {"type": "bridge", "parent": "gw0", "parameters": {"gatewayAddresses": ["198.18.3.1/24"]}},
    "sites": MACVLAN
    | {
        "groupBy": "kubernetes.io/hostname",
        "groups": [
            {"values": ["sandbox"], "ranges": ["198.18.4.0/24"]},
            {"values": ["other"], "ranges": ["198.18.5.0/24"]},
        ],
    },
    # It has no pod, because the recording kernel may lack VLAN links.
    "closed": MACVLAN | {"vlan": 100, "ranges": ["198.18.6.0/24"], "namespaces": ["red"]},
}
PODS = {
    "holder": ("lan", "dns"),
    "standby": ("lan", "dns"),
    "router": ("lan", "router"),
    "unconfirmed": ("cut", "cut"),
    "db-0": ("san", "db"),
    "gated": ("gated", "gated"),
    "remote": ("sites", "remote"),
}
"""The pods that run, each with its Network and its label ``app``."""
WAITING = {"taken": ("lan", "taken"), "db-1": ("san", "db")}
"""The machine has the address of the first. The second is prepared, and has no sandbox yet."""

prepare_environment()


def pod(name):
    network, app = (PODS | WAITING)[name]
    body = networks.pod(name, network)
    metadata = body["metadata"]
    metadata["labels"] = {"app": app}
    if app == "db":
        metadata["labels"]["statefulset.kubernetes.io/pod-name"] = name
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "db", "controller": True}
        metadata["ownerReferences"] = [owner]
    if app == "router":  # So it cannot stand by.
        body["spec"]["containers"][0]["securityContext"] = {"capabilities": {"add": ["NET_ADMIN"]}}
    return body


def definitions():
    """Yield two Multus definitions whose pools have the same addresses on one wire."""
    config = {"type": "macvlan", "master": "data0", "ipam": {"type": "host-local", "subnet": "198.18.7.0/24"}}
    for name in ("blue", "green"):
        yield {
            "apiVersion": "k8s.cni.cncf.io/v1",
            "kind": "NetworkAttachmentDefinition",
            "metadata": {"name": name, "namespace": "default"},
            "spec": {"config": json.dumps(config)},
        }


def furnish(machine):
    """Give the node its links. The machine has the address of ``taken``, and the gateway address of ``gated``."""
    kernel.create_uplinks(["data1"])
    far_end = f"address {MACHINE_MAC} netns {machine.netns.path}"
    ip(
        f"link add data0 up type veth peer name eth0 {far_end}",
        "link add gw0 up type bridge",
        f"link add data2 master gw0 up type veth peer name eth2 {far_end}",
    )
    with machine.entered():
        ip("link set eth0 up", "link set eth2 up")
        ip("address add 192.0.2.55/24 dev eth0", "address add 198.18.3.1/24 dev eth2")


def set_ready(harness, name, *, is_ready):
    body = harness.api.get("pods", name, "default")
    body["status"]["conditions"] = [{"type": "Ready", "status": str(is_ready)}]
    harness.api.update_status(body)


async def stored(harness, plural, *texts):
    for text in texts:
        await harness.until(lambda text=text: text in str(harness.api.list(plural)), f"{plural} have {text}", 300)


async def run_pods(harness):
    for name in PODS:
        harness.apply(pod(name))
        await harness.until(lambda name=name: harness.phase(name) == "Running", f"{name} runs", 300)
        set_ready(harness, name, is_ready=True)

    harness.node.pods.components.before_sandbox = hold = Hold()
    hold.hold("db-1")
    harness.apply(*map(pod, WAITING))
    await hold.arrived("db-1")
    await harness.until(lambda: MACHINE_MAC in str(harness.events("taken")), "the machine has answered")


async def pass_a_named_claim_on(harness):
    harness.apply(objects.claim("nic", objects.devices([objects.request("net", "san")])))
    harness.apply(objects.pod("first", claims={"nic": "nic"}))
    await harness.running("first")
    harness.apply(objects.pod("second", claims={"nic": "nic"}))
    await harness.until(lambda: harness.events("second", "DeviceNotAttached"), "the second pod waits")
    harness.delete_pod("first")
    await harness.running("second")


@pytest.mark.asyncio(loop_scope="session")
async def test_record():
    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS), **SETTINGS)
        with ExitStack() as stack:
            furnish(stack.enter_context(netns.pod()))
            await harness.start()
            start(stack, sys.executable, "-m", "dragoman", "--config", harness.node.settings_file, "controller")
            harness.apply(load_balancer("ingress", "192.0.2.200", "192.0.2.201", "192.0.2.210"), *definitions())
            harness.apply(*(networks.network(name, **spec) for name, spec in NETWORKS.items()))
            await stored(harness, "addresspools", "serviceAddresses", "otherNetworks")
            await run_pods(harness)
            await pass_a_named_claim_on(harness)

            ip("link set data1-wire down")
            await stored(harness, "resourceclaims", "unconfirmed", "lacksCarrier", "admittedPods", "conflicts")
            await harness.settled()
            await harness.agent.kill()

            # Without its agent, the holder does not release the reservation to its successor.
            set_ready(harness, "holder", is_ready=False)
            await stored(harness, "addressreservations", "successor")

            folder = OUTPUT / "network-roles"
            save_node(harness, folder, ("networks", *PLURALS, "resourceslices"))
            (folder / "standby.nft").write_text(
                packets.run(harness.node.pods.netns("standby"), "nft", "list", "ruleset")
            )
