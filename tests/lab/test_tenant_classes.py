"""Hand-written classes and claims beside a Multus definition, in every combination, with tagged frames on a trunk.

The administrator offers VLANs 100 and 101, and the definition has 102. As in ``test_tenant_rules``, the managers
are called directly. ``e2e/test_definition_devices`` shows that other classes do not get the definition's device.
"""

import contextlib
import itertools
import json
import socket
import time

import pytest

import dragoman_bridge
import dragoman_ipvlan
import dragoman_macvlan
from dragoman.model.claims import parameters
from dragoman.model.claims.claim import OpaqueConfig
from dragoman_hookspecs import CheckConfig, InvalidConfig
from dragoman_kit.schema import decode
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._definition.generated import class_config
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.objects import DRIVER
from tests.cni.observe import sh
from tests.policy.frames import EXPERIMENT, word
from tests.policy.packets import inside

OFFERED, DEFINED, FOREIGN = (100, 101), 102, 103
TAGS = (*OFFERED, DEFINED, FOREIGN)
VALUES = [({}, {0}), ({"vlan": 100}, {100}), ({"vlanTrunk": [101]}, {0, 101}), ({"vlanTrunk": [FOREIGN]}, {0})]
RULES = [
    ({}, {0, *OFFERED}),
    ({"locked": ["vlan"]}, set()),
    ({"allowed": {"vlan": {"values": [101]}}}, {101}),
    ({"locked": ["*"], "allowed": {"vlan": {}, "vlanTrunk": {}}}, {0, *OFFERED}),
]
"""The two halves of a class, each with the VLANs that it grants on the administrator's device. 0 is untagged."""
CLAIMS = [
    {},
    *({"vlan": vlan} for vlan in (0, 101, DEFINED)),
    *({"vlanTrunk": [vlans]} for vlans in (101, f"{DEFINED}-{FOREIGN}")),
    {"preserveDefaultVlan": True},
    {"vlan": FOREIGN, "reportAs": {"name": "default/lan"}},
]


def cable(switch, *, has_bridge):
    """Connect ``trunk0`` to a switch, on which VLAN N arrives at the link ``vN``."""
    sh(f"ip link add trunk0 up type veth peer name v0 netns {switch}")
    vlan_links = [f"ip link add v{tag} link v0 up type vlan id {tag}" for tag in TAGS]
    sh(" && ".join(["ip link set v0 up", *vlan_links]), switch)
    if has_bridge:
        sh("ip link add br0 up type bridge vlan_filtering 1 && ip link set trunk0 master br0")
        sh(f"bridge vlan add dev trunk0 vid {TAGS[0]}-{TAGS[-1]}")


def offer(plugin, folder):
    """Return a manager with both devices, and the parameters of the definition's class."""
    if plugin.type == "bridge":
        config = {"bridge": "br0", "vlan": DEFINED}
        own = {"ifName": "br0"}
    else:
        config = {"master": f"trunk0.{DEFINED}"}
        own = {"parentIfName": "trunk0", "shared": True, "count": 2}
    spec = {"config": json.dumps({"type": plugin.type, **config})}
    settings = MultusSettings(namespaces=("default",), trunks={"trunk0": (DEFINED,)})
    network = evaluate({"metadata": {"namespace": "default", "name": "lan"}, "spec": spec}, settings, DRIVER).network
    ((key, generated),) = network.link.settings[plugin.type].items()
    entries = [{"name": "own", "vlans": list(OFFERED), **own}, *generated]
    return Bench.of(plugin, decode(plugin.settings, {key: entries}), folder, 120), class_config(network)


def classes(bench, definition_parameters):
    """Yield each class with a device that it may get, and the VLANs that its pods may reach there."""
    own, shared = sorted(bench.scan().devices, key=lambda device: device.attributes["entry"])
    yield definition_parameters, shared, {DEFINED}
    for (values, of_values), (rules, of_rules) in itertools.product(VALUES, RULES):
        yield values | rules, own, of_values | of_rules


def accepted(plugin, bench, device, of_class, of_claim):
    """Return the allocation, or None if the agent would refuse the claim."""
    kind = parameters.Kind.of(plugin.type, plugin.applies, plugin.parameters, in_place=False)
    configs = [
        OpaqueConfig(source="FromClass", requests=(), driver=DRIVER, parameters=of_class | {"podIfName": "net1"}),
        OpaqueConfig(source="FromClaim", requests=(), driver=DRIVER, parameters=of_claim),
    ]
    try:
        _, merged = parameters.effective(configs, DRIVER, "net", kind)
    except InvalidConfig:
        return None
    allocation = allocate(device, merged)
    return None if bench.manager.check_config(CheckConfig(device=device, allocation=allocation)) else allocation


def reached(bench, allocation, switch, tags):
    """Return the VLANs in which a pod's frames arrive: one without a tag, and one with each of ``tags``."""
    with netns.pod() as pod, contextlib.ExitStack() as stack:
        record = bench.attach(bench.prepare(allocation), pod.netns)
        stack.callback(lambda: bench.free(bench.detach(record, pod.netns)))
        with inside(switch):
            listener = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(EXPERIMENT)))
        with inside(pod.netns.path):
            sender = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_RAW))
            sender.bind(("net1", 0))
        deadline = time.monotonic() + 60
        while not arrivals(sender, listener, ()):
            assert time.monotonic() < deadline, "the link carries nothing"
        return arrivals(sender, listener, tags)


def arrivals(sender, listener, tags):
    head = b"\xff" * 6 + sender.getsockname()[4]
    for tag in (b"", *(word(0x8100) + word(vlan) for vlan in tags)):
        sender.send(head + tag + word(EXPERIMENT) + bytes(46))
    vlans = set()
    listener.settimeout(0.3)
    with contextlib.suppress(TimeoutError):
        while True:
            _, (link, *_) = listener.recvfrom(99)
            vlans.add(int(link.removeprefix("v")))
    return vlans


@pytest.mark.parametrize(
    ("plugin", "tags"),
    [
        pytest.param(dragoman_bridge.plugin, (1, *TAGS), id="bridge"),
        # Only a bridge filters the tags that a pod adds itself.
        pytest.param(dragoman_macvlan.plugin, (), id="macvlan", marks=pytest.mark.extended),
        pytest.param(dragoman_ipvlan.plugin, (), id="ipvlan", marks=pytest.mark.extended),
    ],
)
def test_no_class_or_claim_reaches_a_vlan_that_it_was_not_granted(plugin, tags, tmp_path):
    measured = {}
    breaches = []
    with netns.private_host(), netns.pod() as switch:
        cable(switch.netns.path, has_bridge=plugin.type == "bridge")
        bench, definition_parameters = offer(plugin, tmp_path)
        for (of_class, device, granted), of_claim in itertools.product(classes(bench, definition_parameters), CLAIMS):
            if allocation := accepted(plugin, bench, device, of_class, of_claim):
                key = repr(allocation)  # many combinations merge to the same parameters
                if key not in measured:
                    measured[key] = reached(bench, allocation, switch.netns.path, tags)
                if outside := measured[key] - granted:
                    breaches.append(f"class {of_class} with claim {of_claim} reaches {outside} on {device.name}")
    assert breaches == []
    assert set().union(*measured.values()) == {0, *OFFERED, DEFINED}
    assert (set(OFFERED) in measured.values()) is bool(tags), "a granted trunk carries its tag"
