"""What a real API server and Helm make of a wrong Network. The policy's verdicts are those of the controller."""

import json
import re
import sys
import textwrap
from functools import cache
from importlib.metadata import entry_points
from typing import Any

import pytest
import yaml

from dragoman.cli import descriptors
from dragoman.controller import checks
from dragoman.settings.installed import Installed
from dragoman_hookspecs import InvalidConfig, Parameters
from dragoman_kit import schema
from dragoman_kit.pools.spec import PoolSpec
from dragoman_network.spec import ENTRY_LISTS, MAX_ITEMS, NetworkSpec
from dragoman_network.translate import translate
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.nodes.node import fresh
from tests.cluster.harness.programs import helm
from tests.cluster.harness.session import require_root
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

LAN = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/24"]}
VFS = {"type": "sriov", "parent": "", "selectors": [{"drivers": ["ice"]}]}
BINDING = "ValidatingAdmissionPolicyBinding/dragoman-network-spec"
SAMPLES = [None, "", 0, 1, "1", 1500.0, True, "Off", [], {}, "eth1", "192.0.2.1", "192.0.2.0/24", "10G", {"a": 1}]
RACK = {"values": ["a"], "parent": "eth2", "ranges": ["198.51.100.0/24"]}
FIXED = {"fixed": [{"namespace": "infra", "addresses": ["192.0.2.53"]}]}
GOOD = [
    FIXED | {"failoverSeconds": 1},
    {"fixed": [FIXED["fixed"][0] | {"failoverSeconds": 3}]},
    FIXED | {"failoverSeconds": "3600"},
    {"parent": "", "ranges": [], "gateways": ["198.51.100.1"], "groupBy": "rack", "groups": [RACK]},
    {"vlan": "100", "mtu": "1400", "stable": "Yes", "dhcp": 0, "podIfName": ""},
    {"mtu": None, "vfCount": None, "entryList": ""},
    {"ranges": ["192.0.2.200 - 192.0.2.250/24", "2001:DB8::10-2001:db8::ff/64"], "gateways": ["192.0.2.1", "fe80::1"]},
    {"ranges": ["192.0.2.0/024"], "gateways": ["192.0.2.1"]},
    {"ranges": ["::ffff:192.0.2.0/120"]},
    {"ranges": [], "dhcp": "on"},
    {"exclude": ["192.0.2.9-192.0.2.10", "192.0.2.7 - 192.0.2.7", "192.0.2.64/26", "192.0.2.1"]},
    {"routes": [{"destination": "Default", "gateway": "192.0.2.1", "metric": "5", "table": None}]},
    {"routes": [{"destination": "10.0.0.1"}]},
    {"nodeSelector": {"matchExpressions": [{"key": "rack", "operator": "exists"}]}},
    {"parameters": {"rateLimit": {"egress": "10Gbit"}, "interfaceSysctlIPv4": {"arp_filter": True}}},
    {"allowed": {"mac": {}, "mtu": {"max": "1500"}}, "addressPool": {"network": "blue"}, "entry": {"mode": "Bridge"}},
    VFS | {"vfCount": "8", "entry": {"indexes": ["0-3", 5]}, "parameters": {"trust": "off", "maxTxRate": "1G"}},
    {"type": "tap", "entryList": "ports", "entry": {"mtu": "any"}, "parameters": {"owner": 107}},
    {"type": "vxlan", "entry": {"vni": 7}},
    {"type": "macvtap"},
]
BAD = {
    "spec.namespace: is not a known key; did you mean namespace": {"namespace": ["red"]},
    "spec.colour: is not a known key; known are type, parent": {"colour": None},
    "did you mean ranges? | spec.mtu: must be": {"rangs": [], "mtu": 10},
    "spec.routes.via: is not a known key": {"routes": [{"destination": "10.0.0.0/8", "via": "192.0.2.1"}]},
    "spec.routes.destination: is missing": {"routes": [{"gateway": "192.0.2.1"}]},
    "spec.nodeSelector.rack: is not a known key": {"nodeSelector": {"rack": "a"}},
    "spec.entry.mdoe: is not a known key": {"entry": {"mdoe": "bridge"}},
    "spec.entry.mode: must be": {"entry": {"mode": "l3"}},
    "spec.selectors.driver: is not a known key; did you mean drivers?": VFS | {"selectors": [{"driver": ["ice"]}]},
    "spec.addressPool.netwrk: is not a known key": {"addressPool": {"netwrk": "blue"}},
    "spec.allowed.mtu.maximum: is not a known key": {"allowed": {"mtu": {"maximum": 1500}}},
    "spec.parameters.trust: is not a known key": {"parameters": {"trust": True}},
    "spec.parameters.rateLimit.rate: is not a known key": {"parameters": {"rateLimit": {"rate": "1M"}}},
    "spec.parameters.linkPlugins.sourceCheck.x: ": {"parameters": {"linkPlugins": {"sourceCheck": {"x": 1}}}},
    "spec.parameters.mac: must be a unicast MAC": {"parameters": {"mac": "nonsense"}},
    "spec.parameters.vlan: write spec.vlan instead": {"parameters": {"vlan": 7}},
    "not 192.0.2.0/33": {"ranges": ["192.0.2.0/33"]},
    "not 192.0.2.0": {"ranges": ["192.0.2.0"]},
    "such as 192.0.2.200-192.0.2.250/24, not 192.0.2.2-192.0.2.9": {"ranges": ["192.0.2.2-192.0.2.9"]},
    "not 192.0.2.2-192.0.3.9/24": {"ranges": ["192.0.2.2-192.0.3.9/24"]},
    "spec.ranges: 192.0.2.7/24 has host bits; its whole subnet is 192.0.2.0/24": {"ranges": ["192.0.2.7/24"]},
    "spec.ranges: is empty": {"ranges": []},
    "spec.ranges: an IPv4 range cannot be combined with dhcp": {"dhcp": True},
    "not 192.0.2.2-99": {"exclude": ["192.0.2.2-99"]},
    "not 192.0.2.10-192.0.2.9": {"exclude": ["192.0.2.10-192.0.2.9"]},
    "spec.gateways: must be an IP address, not 192.0.2.256": {"gateways": ["192.0.2.256"]},
    "spec.gateways: 192.0.3.1 is in none of the ranges": {"gateways": ["192.0.3.1"]},
    "spec.routes.destination: must be default or": {"routes": [{"destination": "0.0.0.0"}]},
    "spec.routes.gateway: must be an IP address": {"routes": [{"destination": "10.0.0.0/8", "gateway": "a%s\nb"}]},
    "spec.ranges: can have at most 64 items, not 65": {"ranges": [f"10.0.{index}.0/24" for index in range(65)]},
    "spec.exclude: can have at most": {"exclude": ["192.0.2.1"] * (MAX_ITEMS["exclude"] + 1)},
    "spec.namespaces: is empty": {"namespaces": []},
    "spec.namespaces: has no value": {"namespaces": None},
    "spec.namespaces: must be the name of a namespace, not Red": {"namespaces": ["Red"]},
    "spec.type: must be one of": {"type": ""},
    "spec.type: is not known; did you mean macvlan?": {"type": "Macvlan"},
    "did you mean bridge?": {"type": "brigde"},
    "did you mean sriov?": {"type": "sr-iov"},
    "spec.parent: is required": {"parent": ""},
    "spec.parent: takes no wildcards": {"parent": "eth*"},
    "spec.selectors: cannot be combined with parent": {"selectors": [{"defaultRoute": True}]},
    "spec.vlan: cannot be 0": {"vlan": 0},
    "to 4094, not 4095": {"vlan": "4095"},
    "spec.vlan: is required": {"type": "vlan"},
    "spec.mtu: must be an integer from 68": {"mtu": 10},
    "spec.groupBy: is required": {"groups": [RACK]},
    "spec.groups.vlan: is not a known key": {"groupBy": "rack", "groups": [RACK | {"vlan": 7}]},
    "spec.stable: cannot be combined": {"groupBy": "rack", "groups": [RACK], "stable": True},
    "spec.failoverSeconds: needs fixed": {"failoverSeconds": 3},
    "spec.failoverSeconds: must be between 1 and 3600": FIXED | {"failoverSeconds": 0},
    "for no failover, remove the key": FIXED | {"failoverSeconds": "3601"},
    "spec.failoverSeconds: Invalid value": FIXED | {"failoverSeconds": [3]},
    "spec.vfCount: needs type: sriov": {"vfCount": 4},
    "spec.podIfName: every pod has eth0": {"podIfName": "eth0"},
}


def network(spec, name="lan"):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def refusal(api, body):
    try:
        api.request("POST", api.path("Network"), body, query={"dryRun": "All"})
    except ApiError as error:
        return str(error)
    return ""


@cache
def installed():
    return Installed(descriptors=descriptors.installed(entry_points(group="dragoman.plugins")))


def is_valid(body):
    try:
        translation = translate(body, "net.dragoman.dev")
    except InvalidConfig:
        return False
    of_settings = any(checks.check_settings(installed(), link.fragment) for link in translation.links)
    return not of_settings and not checks.check_class(installed(), translation.spec.type, translation.parameters)


def variants(hint, depth=0):
    """Yield values of many kinds for a type: at its top, and at each key or item below it."""
    yield from SAMPLES
    if depth < 3:
        for key in schema.keys(hint):
            yield from (
                {key: each} for inner in schema.annotations_at(hint, (key,))[:1] for each in variants(inner, depth + 1)
            )
        if (items := schema.annotations_at(hint, (0,))) and hint is not Any:
            yield from ([each] for each in variants(items[0], depth + 1))


def documented_networks():
    root = helm.DEPLOY.parent
    texts = [path.read_text() for path in helm.DEPLOY.glob("examples/**/*.yaml")]
    for page in (root / "README.md", *root.glob("docs/**/*.md"), *root.glob("plugins/*/README.md")):
        texts += map(textwrap.dedent, re.findall(r"(?ms)^ *```yaml\n(.*?)^ *```$", page.read_text()))
    documents = (each for text in texts if "kind: Network\n" in text for each in yaml.safe_load_all(text))
    return [each for each in documents if each and each.get("kind") == "Network"]


@pytest.fixture(scope="module")
def server():
    """An API server with the chart's CRDs and policy, and the Network ``old``, which is from before the policy."""
    require_root()
    with fresh(("etcd", "kube-apiserver")) as node:
        templates = (f"--show-only=templates/{name}.yaml" for name in ("crds", "network-admission"))
        manifests = helm.objects(helm.template({}, *templates))
        binding = manifests.pop(BINDING)
        # kubectl, like Argo CD, copies each object into an annotation, whose size is limited.
        (node.disk / "chart.yaml").write_text(yaml.dump_all(manifests.values(), Dumper=yaml.CSafeDumper))
        node.kubectl("apply", f"--filename={node.disk / 'chart.yaml'}")
        until(lambda: not refusal(node.api, network(LAN)), "the kind is served")
        mistakes = {"rangs": [], "exclude": ["192.0.2.2-99", "192.0.2.5"], "vlan": 0, "entry": {"mdoe": "bridge"}}
        namespaces = ["Red", *(f"team-{index}" for index in range(MAX_ITEMS["namespaces"] + 1))]
        node.api.create(network(LAN | mistakes | {"namespaces": namespaces}, "old"))
        node.api.apply(binding)
        until(lambda: refusal(node.api, network(LAN | {"rangs": []})), "the policy is in force")
        yield node


def test_what_the_controller_refuses_is_refused_with_its_key(server):
    bodies = {expected: network(LAN | edit) for expected, edit in BAD.items()}
    refusals = {expected: refusal(server.api, body) for expected, body in bodies.items()}
    assert {expected: text for expected, text in refusals.items() if expected not in text} == {}
    assert [expected for expected, body in bodies.items() if is_valid(body)] == []


def test_valid_spellings_and_the_manuals_examples_pass(server):
    spellings, documented = [network(LAN | edit) for edit in GOOD], documented_networks()
    assert len(documented) > 10
    assert [(body, text) for body in spellings + documented if (text := refusal(server.api, body))] == []
    assert [body for body in spellings if not is_valid(body)] == []


@pytest.mark.extended
def test_no_value_of_any_key_is_refused_if_the_controller_accepts_it(server):
    specs = [LAN | edit for edit in variants(NetworkSpec) if isinstance(edit, dict)]
    specs += [LAN | {"addressPool": each} for each in variants(PoolSpec)]
    specs += [LAN | {"parameters": each} for each in variants(Parameters)]
    for manager in (each for each in installed().descriptors if each.settings_key in ENTRY_LISTS):
        base = LAN | {"type": manager.settings_key} | ({"vlan": 7} if manager.settings_key == "vlan" else {})
        (entry,) = schema.annotations_at(manager.settings, (ENTRY_LISTS[manager.settings_key], 0))
        specs += [base | {"entry": each} for each in variants(entry)]
        specs += [base | {"parameters": each} for each in variants(manager.parameters or Any)]

    valid = list(filter(is_valid, map(network, specs)))
    assert len(valid) > 300
    refused = [
        (body["spec"], text) for body in valid if "ValidatingAdmissionPolicy" in (text := refusal(server.api, body))
    ]
    assert not refused, "\n".join(map(str, refused))


def test_a_stored_invalid_network_takes_every_edit_that_adds_no_mistake(server):
    api = server.api
    namespaces = api.get("Network", "old")["spec"]["namespaces"]
    for mistake in ({"rnages": []}, {"exclude": ["192.0.2.2-99", "192.0.2.300"]}, {"namespaces": [*namespaces, "a"]}):
        with pytest.raises(ApiError, match=f"spec.{next(iter(mistake))}: "):
            api.patch("Network", "old", {"spec": mistake})

    for remaining in (namespaces[:-1], namespaces[:2], ["Red"], []):
        api.patch("Network", "old", {"spec": {"namespaces": remaining}})
    api.patch("Network", "old", {"spec": {"mtu": 1400, "exclude": ["192.0.2.7", "192.0.2.2-99"], "rangs": None}})
    api.patch("Network", "old", {"status": {"nodes": 0}}, "status")
    assert api.get("Network", "old")["spec"]["entry"] == {"mdoe": "bridge"}

    api.patch("Network", "old", {"metadata": {"finalizers": ["example.com/hold"]}})
    api.delete("Network", "old")
    api.patch("Network", "old", {"metadata": {"finalizers": None}})
    assert api.get("Network", "old") is None


def test_kubectl_cannot_open_a_network_with_a_list_that_is_commented_out(server):
    file = server.disk / "network.json"

    def apply(namespaces):
        spec = LAN | {"allowed": {"mtu": {"max": 1500}}, "namespaces": namespaces}
        file.write_text(json.dumps(network(spec, "red")))
        server.kubectl("apply", f"--filename={file}")

    apply(["red"])
    with pytest.raises(Failed, match=r"spec\.namespaces: has no value"):
        apply(None)
    server.api.delete("Network", "red")


def test_helm_fails_soon_for_a_mistake_that_only_the_controller_finds_and_waits_for_nodes(server):
    def install(name, spec, timeout):
        chart = server.disk / name
        (chart / "templates").mkdir(parents=True)
        (chart / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": name, "version": "1.0.0"}))
        (chart / "templates" / "network.yaml").write_text(json.dumps(network(spec, name)))
        with pytest.raises(Failed) as failure:
            run_helm(server, "install", name, str(chart), "--namespace=default", "--wait", f"--timeout={timeout}")
        return str(failure.value)

    env = {"KUBECONFIG": str(server.disk / "admin.kubeconfig"), "DRAGOMAN_PATHS__STATE_DIR": str(server.disk / "state")}
    command = [sys.executable, "-m", "dragoman", "controller", "--no-leader-elect"]
    log = server.disk / "logs" / "controller.log"
    server.parts["controller"] = Part("controller", command, log=log, ready=lambda: True, env=env)
    server.parts["controller"].start(server.spaces)

    failure = install("overlap", LAN | {"ranges": ["192.0.2.0/24", "192.0.2.128/25"]}, "5m")
    assert "Failed" in failure
    assert "deadline exceeded" not in failure
    assert "deadline exceeded" in install("waiting", LAN, "3s")


def test_no_expression_is_long():
    """One of 28,000 characters takes the API server as long to check as the rest of the policy."""
    policy = yaml.safe_load((helm.DEPLOY / "chart/files/network-checks.yaml").read_text())
    assert [each["name"] for each in policy["variables"] if len(each["expression"]) > 12_000] == []
