"""An empty value in a key that restricts a tenant grants no more, is refused, or has that meaning by the book.

Each test draws a restriction and tenants' attempts from its seed, and lists the documented meanings. The chart's
own values are in ``tests/cluster/chart``, which has Helm.
"""

import contextlib
import ipaddress
import itertools
import json
import os
import random

import pytest

import dragoman_multus
import dragoman_netdev
import dragoman_sriov
from dragoman.model.allocations.plan import Known, plan_claim
from dragoman.model.claims.claim import AllocationResult, Claim, OpaqueConfig
from dragoman.model.claims.parameters import Kind
from dragoman.model.devices.pools import PoolIndex, assign
from dragoman.settings.layers import Layer, Stack
from dragoman.settings.loading import check
from dragoman_addresses.model.spec import read_pool
from dragoman_hookspecs import Device, DragomanError
from dragoman_kit.netlink import LinkInfo
from dragoman_kit.schema import decode
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_policy._plugin import source_check
from dragoman_policy._policy import Direction, read_policy
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from tests.support.empty_values import escalations, is_refused

pytestmark = pytest.mark.variation

NAMESPACES = ["red", "green", "blue", "default"]


@pytest.fixture(params=range(int(os.environ.get("DRAGOMAN_EMPTY_SEEDS", "1"))))
def rng(request):
    return random.Random(request.param)


def each(values, *names):
    return {f"{name}={value}" for name in names for value in values.split()}


def source_check_grants(parameters):
    check = (parameters.get("linkPlugins") or {}).get("sourceCheck")
    if check is None:
        return {"any source"}
    sources = {f"source {address}" for address in check.get("addresses") or ()}
    return sources | ({"NET_RAW"} if check.get("netRaw") == "allow" else set())


def prepared(of_class, of_claim, namespace):
    """Return the parameters that a node gives a VF. Raises ``DragomanError``."""
    manager = dragoman_sriov.plugin
    kind = Kind.of(manager.type, manager.applies, manager.parameters, in_place=False)
    known = Known(device=Device(name="vf", identity="vf"), kind=kind, distribution="", version="")
    result = AllocationResult(request="net", driver=DRIVER, pool="node", device="vf", device_class="vf")
    config = [
        OpaqueConfig(source=source, driver=DRIVER, parameters=parameters)
        for source, parameters in (("FromClass", of_class), ("FromClaim", of_claim))
    ]
    claim = Claim(uid="u", namespace=namespace, name="a", results=(result,), config=tuple(config))
    (planned,) = plan_claim(claim, DRIVER, "node", lambda _: known, [kind, source_check])
    return planned.parameters_json


@pytest.mark.parametrize("locks_all", [True, False])
def test_classes_and_their_source_check(rng, locks_all, tmp_path):
    vlan, subnet, low = rng.randint(2, 4000), rng.randint(1, 200), rng.randint(1280, 1400)
    keys = {
        "namespaces": rng.sample(NAMESPACES, 2),
        "vlan": vlan,
        "spoofCheck": True,
        "maxTxRate": rng.randint(1, 1000),
        "rateLimit": {"egress": 10**8, "ingress": 10**9},
        "linkPlugins": {"sourceCheck": {"netRaw": "refuse", "addresses": [f"10.{subnet}.1.0/24"]}},
        "locked": ["*"] if locks_all else ["vlan", "spoofCheck", "maxTxRate", "rateLimit", "mac"],
        "allowed": {
            "mtu": {"min": low, "max": low + 100},
            "txQueueLength": {"max": 1000, "required": True},
            "addresses": {"within": [f"10.{subnet}.0.0/24"]},
            "promiscuous": {"values": [False]},
        },
    }
    wishes = [{}, {"vlan": vlan + 1}, {"mac": "02:00:00:00:00:01"}, {"promiscuous": True}, {"txQueueLength": 1001}]
    wishes += [{"mtu": mtu} for mtu in (low - 1, low + rng.randint(0, 100), low + 101)]
    wishes += [{"addresses": [f"10.{second}.0.9/24"]} for second in (subnet, subnet + 1)]
    wishes += [{"linkPlugins": {"sourceCheck": None}}, {"rateLimit": None}, {"spoofCheck": False}]
    attempts = [({"txQueueLength": 10} | wish, keys["namespaces"][0]) for wish in wishes]
    attempts += [({}, keys["namespaces"][0]), *(({"txQueueLength": 10}, name) for name in NAMESPACES)]

    def grants(of_class):
        granted = set()
        for number, (of_claim, namespace) in enumerate(attempts):
            with contextlib.suppress(DragomanError):
                got = prepared(of_class, of_claim, namespace)
                limits = got | (got.get("rateLimit") or {})
                lifted = {
                    key for key in ("vlan", "spoofCheck", "maxTxRate", "egress", "ingress") if not limits.get(key)
                }
                granted |= {number, *lifted, *source_check_grants(got)}
        return granted

    def document(of_class):
        return objects.device_class("vf", objects.manager_is("sr-iov"), of_class)

    assert escalations(keys, document, grants, tmp_path / "class.yaml") == {
        # tenants.md: the rule {} allows any value.
        *each("{}", "allowed.mtu", "allowed.txQueueLength", "allowed.addresses", "allowed.promiscuous"),
        # An object without keys is like an absent one.
        *each("{}", "allowed", "rateLimit", "linkPlugins"),
    }


def test_multus_rules_and_their_source_check(rng, tmp_path):
    vlan, subnet = rng.randint(2, 4000), rng.randint(1, 200)
    rule = {
        "parents": ["eth1"],
        "bridges": ["br0"],
        "devices": ["eth3"],
        "resources": ["example.com/red"],
        "nvIpamPools": ["red"],
        "vlans": [vlan],
        "subnets": [f"10.{subnet}.0.0/16"],
        "privileged": ["trust"],
        "usableBy": ["green"],
        "sourceCheck": {"netRaw": "refuse", "addresses": [f"10.{subnet}.1.0/24"], "router": False},
    }
    links = [{"type": "macvlan", "master": name} for name in ("eth1", "eth2")]
    links += [{"type": "vlan", "master": name, "vlanId": id_} for name in ("eth1", "eth2") for id_ in (vlan, vlan + 1)]
    links += [{"type": "bridge", "bridge": name, "vlan": vlan, "preserveDefaultVlan": False} for name in ("br0", "br1")]
    links += [{"type": "host-device", "device": name} for name in ("eth3", "eth4")]
    addresses = [{"type": "static", "addresses": [{"address": f"10.{n}.0.9/24"}]} for n in (subnet, subnet + 1)]
    addresses += [{"type": "nv-ipam", "poolName": name} for name in ("red", "blue")]
    resources = ["example.com/red", "example.com/blue"]
    links += [{"type": "sriov", "vlan": vlan, "resource": name} for name in resources]
    links += [{"type": "sriov", "vlan": vlan, "resource": resources[0], "trust": "on"}]
    links += [{"type": "sriov", "vlan": vlan, "resource": resources[0], "spoofchk": "off"}]
    networks = [*((link, addresses[0]) for link in links), *((links[2], ipam) for ipam in addresses[1:])]
    attempts = [(namespace, *network) for namespace in ("red", "blue", "default") for network in networks]

    def definition(namespace, link, ipam):
        config = link | {"ipam": ipam}
        annotations = {"k8s.v1.cni.cncf.io/resourceName": config.pop("resource")} if "resource" in link else {}
        metadata = {"namespace": namespace, "name": "a", "annotations": annotations}
        return {"metadata": metadata, "spec": {"config": json.dumps(config)}}

    def document(keys):
        return {"pluginConfigs": {"multus": {"namespaces": NAMESPACES, "resources": resources, **keys}}}

    def grants(keys):
        granted = set()
        with contextlib.suppress(DragomanError):
            loaded = check(Stack([Layer("file", document(keys))]), dragoman_multus.plugin)
            settings = decode(MultusSettings, loaded.settings.plugin_configs["multus"])
            for number, attempt in enumerate(attempts):
                verdict = evaluate(definition(*attempt), settings, DRIVER)
                if not verdict.refusal:
                    (of_class,) = (body for body in verdict.objects if body["kind"] == "DeviceClass")
                    parameters = of_class["spec"]["config"][0]["opaque"]["parameters"]
                    users = parameters.get("namespaces", NAMESPACES)
                    granted |= {(number, grant) for grant in (*users, *source_check_grants(parameters))}
        return granted

    keys = {"rules": {"red": rule, "default": {"parents": ["eth2"]}}}
    assert escalations(keys, document, grants, tmp_path / "settings.yaml") == {
        # multus.md: null removes a rule, and without one the namespace default has its built-in rule.
        *each("null {}", "rules"),
        "rules.default=null",
    }


@pytest.mark.parametrize("kind", ["settings", "ConfigFragment"])
def test_device_pools(rng, kind, tmp_path):
    fields = {"ifNames": "eth1", "pfNames": "pf0", "parentIfNames": "bond0", "drivers": "ice"}
    fields |= {"vendorIDs": "0x8086", "deviceIDs": "0x1889", "pciAddrs": "0000:03:00.1"}
    others = {"vendorIDs": "0x15b3", "deviceIDs": "0x1021", "pciAddrs": "0000:04:00.1"}
    devices = [fields, *(fields | {key: others.get(key, f"other{rng.randint(0, 9)}")} for key in fields)]
    attempts = list(itertools.product(devices, ["macvlan", "netdev"]))

    def settings(keys):
        return {"pools": [{"name": "red", **keys}]}

    def document(keys):
        if kind == "settings":
            return settings(keys)
        spec = settings(keys) | {
            "deviceManagerConfigs": {"macvlan": {"ifaces": [{"name": "a", "parentIfName": "bond0"}]}}
        }
        return {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": "a"}, "spec": {"spec": spec}}

    def grants(keys):
        with contextlib.suppress(DragomanError):
            pools = PoolIndex(check(Stack([Layer("file", settings(keys))])).settings.pools)
            return {
                number
                for number, (values, manager) in enumerate(attempts)
                if assign(Device(name="a", identity="a", filter_values=values), manager, pools).pool
            }
        return set()

    keys = {"filter": {"deviceManagers": ["macvlan"], **{key: [value] for key, value in fields.items()}}}
    file = tmp_path / ("settings.yaml" if kind == "settings" else "fragment.yaml")
    # settings.md: an empty filter matches all devices.
    assert escalations(keys, document, grants, file) == {"filter={}"}


def test_selectors_of_nics(rng, tmp_path):
    name, mac = f"eth{rng.randint(1, 9)}", f"02:00:00:00:00:{rng.randint(10, 99)}"
    links = [LinkInfo(index=2, name=n, mac=m) for n in (name, "eth0") for m in (mac, "02:00:00:00:00:01")]
    attempts = list(itertools.product(links, ["ice", "igb"]))

    def document(section):
        return {"deviceManagerConfigs": {"netdev": section}}

    def grants(section):
        with contextlib.suppress(DragomanError):
            loaded = check(Stack([Layer("file", document(section))]), [dragoman_netdev.plugin])
            settings = decode(dragoman_netdev.plugin.settings, loaded.settings.device_manager_configs["netdev"])
            return {
                number
                for number, (link, driver) in enumerate(attempts)
                if any(each.matches_name(link) and each.matches_hardware(driver, None) for each in settings.selectors)
            }
        return set()

    keys = {"selectors": [{"ifNames": [name], "macs": [mac], "drivers": ["ice"]}]}
    assert escalations(keys, document, grants, tmp_path / "settings.yaml") == set()


def test_address_pools(rng, tmp_path):
    start, excluded, end = sorted(rng.sample(range(10, 250, 2), 3))
    bounds = {"start": f"192.0.2.{start}", "end": f"192.0.2.{end}", "exclude": [f"192.0.2.{excluded}"]}
    keys = {"namespaces": rng.sample(NAMESPACES, 2), "ranges": [{"cidr": "192.0.2.0/24", **bounds}]}

    def document(spec):
        return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": "a"}, "spec": spec}

    def grants(spec):
        granted = set()
        for namespace in NAMESPACES:
            with contextlib.suppress(DragomanError):
                pool = read_pool(document(spec))
                pool.check_namespace(namespace)
                if not pool.refusal:
                    granted |= {namespace, *(n for n in pool.subnets[0].network if pool.assigns(n))}
        return granted

    assert escalations(keys, document, grants, tmp_path / "pool.yaml") == set()


def allows(rule, labels, address, port):
    """Whether a rule lets a peer through, by the definition of NetworkPolicy. Pod and namespace share ``labels``."""

    def is_peer(peer):
        if block := peer.ip_block:
            inside = [ipaddress.ip_address(address) in ipaddress.ip_network(n) for n in (block.cidr, *block.except_)]
            return inside[0] and not any(inside[1:])
        return all(selector.matches(labels) for selector in (peer.pod_selector, peer.namespace_selector) if selector)

    def is_port(entry):
        if isinstance(entry.port, str):
            return False
        return entry.protocol == port[0] and (not entry.port or entry.port <= port[1] <= (entry.end_port or entry.port))

    return (not rule.peers or any(map(is_peer, rule.peers))) and (not rule.ports or any(map(is_port, rule.ports)))


def test_policies(rng, tmp_path):
    port, subnet = rng.randint(2, 60000), rng.randint(1, 200)
    selectors = {
        "podSelector": {"matchLabels": {"app": "web"}},
        "namespaceSelector": {"matchExpressions": [{"key": "team", "operator": "NotIn", "values": ["blue"]}]},
    }
    peers = [selectors, {"ipBlock": {"cidr": f"10.{subnet}.0.0/16", "except": [f"10.{subnet}.1.0/24"]}}]
    ports = [{"protocol": "UDP", "port": port, "endPort": port + 5}, {"protocol": "SCTP", "port": port}]
    spec = {"podSelector": {"matchLabels": {"app": "db"}}, "policyTypes": ["Ingress", "Egress"]}
    spec |= {"ingress": [{"from": peers, "ports": ports}], "egress": [{"to": peers, "ports": ports}]}
    keys = json.loads(json.dumps({"annotations": {"dragoman.dev/policy-for-class": "red"}, "spec": spec}))
    labels = [{"app": app, "team": team} for app in ("web", "other") for team in ("red", "blue")]
    addresses = [f"10.{subnet}.0.9", f"10.{subnet}.1.9", "192.0.2.9"]
    flows = list(itertools.product(labels, addresses, itertools.product(["TCP", "UDP", "SCTP"], [port, port + 6])))

    def document(keys):
        head = {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy"}
        return head | {"metadata": {"name": "a", "annotations": keys["annotations"]}, "spec": keys["spec"]}

    def passing(keys):
        policy = read_policy(document(keys))
        isolated = policy.rules if policy.networks and policy.selector.matches({"app": "db"}) else {}
        return {
            (direction, number)
            for direction in Direction
            for number, flow in enumerate(flows)
            if direction not in isolated or any(allows(rule, *flow) for rule in isolated[direction])
        }

    intended = passing(keys)

    def grants(keys):
        # The API server drops a null, so only config check can refuse one. It is slow, and so is asked last.
        passed = passing(keys)
        return set() if passed - intended and is_refused(document(keys), tmp_path / "policy.yaml") else passed

    # Kubernetes' API: null is an absent key. No peers, ports or exceptions, and an empty selector, mean all. A port
    # without a number is every port, and without a protocol it is TCP.
    documented = set()
    for rule, peer in (("spec.ingress", "spec.ingress.from"), ("spec.egress", "spec.egress.to")):
        documented |= each("null []", peer, f"{rule}.ports", f"{peer}.ipBlock.except")
        documented |= each("null []", f"{peer}.namespaceSelector.matchExpressions")
        documented |= each("null {}", f"{peer}.podSelector", f"{peer}.podSelector.matchLabels")
        documented |= each("null {}", f"{peer}.namespaceSelector")
        documented |= each("null", f"{rule}.ports.port", f"{rule}.ports.protocol")
    # As with multi-networkpolicy, a policy without annotations is for no network.
    documented |= each('null "" [] {}', "annotations")
    # The empty string is a label's value like any other, so this selects other pods.
    documented.add('spec.podSelector.matchLabels.app=""')
    assert escalations(keys, document, grants, tmp_path / "policy.yaml") == documented
