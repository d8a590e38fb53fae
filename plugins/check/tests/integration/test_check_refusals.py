"""``config check`` warns of what a node or the controller would refuse, if both sides are in its input."""

import json

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from plugins.check.tests.integration.config_objects import helm_release
from plugins.check.tests.integration.manifests import device_class, entry, pod, template

pytestmark = pytest.mark.variation
MAC = "02:00:00:00:00:11"


def check(*objects):
    return CliRunner().invoke(main, ["config", "check", "-"], input=yaml.safe_dump_all(objects))


def assert_warning(objects, words):
    result = check(*objects)
    assert result.exit_code == 0, result.output
    warnings = [line for line in result.stderr.splitlines() if line.startswith("Warning:")]
    assert [words in warning for warning in warnings] == [True] * bool(words), warnings


def in_namespace(namespace, body):
    return body | {"metadata": body["metadata"] | {"namespace": namespace}} if namespace else body


def address_pool(name="lan", **spec):
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": name}}
    return head | {"spec": {"ranges": [{"cidr": "192.0.2.0/24"}]} | spec}


def via(gateway):
    return {"routes": [{"destination": "203.0.113.0/24", "gateway": gateway}]}


FROM_LAN = {"addressFrom": {"pool": "lan"}}
OUTSIDE = "198.51.100.1 is in no subnet"


@pytest.mark.parametrize(
    ("pool", "of_class", "of_claim", "words"),
    [
        (address_pool(), FROM_LAN | via("198.51.100.1"), {}, OUTSIDE),
        (address_pool(), FROM_LAN, via("198.51.100.1"), OUTSIDE),
        (address_pool(), via("198.51.100.1"), FROM_LAN, OUTSIDE),
        (address_pool(), FROM_LAN, via("192.0.2.1"), ""),
        (address_pool(), FROM_LAN | {"addresses": ["198.51.100.2/24"]}, via("198.51.100.1"), ""),
        (address_pool(routes=[{"destination": "198.51.100.0/24"}]), FROM_LAN, via("198.51.100.1"), ""),
        (address_pool("other"), FROM_LAN | via("198.51.100.1"), {}, ""),
        (address_pool(namespaces=["db"]), FROM_LAN, {}, "does not allow namespace web"),
        (address_pool(namespaces=["web"]), FROM_LAN, {}, ""),
    ],
)
def test_parameters_are_checked_with_the_addresses_of_their_pool(pool, of_class, of_claim, words):
    assert_warning([pool, device_class(entry(**of_class)), in_namespace("web", template(entry(**of_claim)))], words)


def test_pools_that_overlap_are_an_error_that_mentions_other_clusters():
    result = check(address_pool("east"), address_pool("west"))
    assert (result.exit_code, "once for each cluster" in result.stdout) == (1, True)


def definition(namespace, master="eth1"):
    config = json.dumps({"cniVersion": "1.0.0", "type": "macvlan", "master": master})
    head = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition", "metadata": {"name": "blue"}}
    return in_namespace(namespace, head | {"spec": {"config": config}})


def annotated(namespace, networks):
    metadata = {"name": "app", "annotations": {"k8s.v1.cni.cncf.io/networks": networks}}
    spec = {"containers": [{"name": "app", "image": "i"}]}
    return in_namespace(namespace, {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})


TEAMS = {"namespaces": ["a", "b"], "rules": {"a": {"parents": ["eth1"]}}}


@pytest.mark.parametrize(
    ("clusters", "body", "words"),
    [
        ([TEAMS], annotated("c", "default/blue"), "does not cover namespace c, so only Multus"),
        ([TEAMS | {"coexist": False}], annotated("c", "default/blue"), "the pod is refused"),
        ([TEAMS | {"leftToMultus": ["blue"]}], annotated("c", "default/blue"), ""),
        ([TEAMS, {"namespaces": ["*"]}], annotated("c", "default/blue"), ""),
        ([TEAMS], annotated("", "default/blue"), ""),
        ([TEAMS], annotated("b", "a/blue"), "namespace b may not use network a/blue"),
        ([TEAMS], annotated("a", "blue"), ""),
        ([TEAMS], definition("a", "eth2"), "namespace a may not use parent eth2"),
        ([TEAMS], definition("b"), "namespace b may not define networks"),
        ([TEAMS, {"rules": {"b": {"parents": ["*"]}}}], definition("b"), ""),
        ([TEAMS], definition("a"), ""),
        ([TEAMS], definition("", "eth2"), ""),
        ([], definition("b"), ""),
    ],
)
def test_the_controllers_settings_decide_on_multus_networks(clusters, body, words):
    assert_warning([*(helm_release({"multus": multus}) for multus in clusters), body], words)


@pytest.mark.parametrize(
    ("clusters", "body", "words"),
    [
        ([TEAMS], definition("", "eth2"), "definitions without a namespace (blue)"),
        ([TEAMS], annotated("", "blue"), "pods without a namespace (those that use blue)"),
        ([TEAMS | {"leftToMultus": ["blue"]}], definition(""), ""),
        ([TEAMS], definition("a"), ""),
        ([], definition(""), ""),
    ],
)
def test_a_note_names_what_the_rules_were_not_applied_to(clusters, body, words):
    result = check(*(helm_release({"multus": multus}) for multus in clusters), body)
    advised = [line for line in result.stderr.splitlines() if "kustomize build" in line]
    assert [line.startswith("Note:") and words in line for line in advised] == [True] * bool(words)


def deployment(of_pod, replicas, strategy):
    pods = {"metadata": of_pod["metadata"], "spec": of_pod["spec"]}
    spec = {"replicas": replicas, "strategy": {"type": strategy}, "template": pods}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "app"}, "spec": spec}


@pytest.mark.parametrize("of_pod", [pod("a"), annotated("", json.dumps([{"name": "blue", "mac": MAC}]))])
@pytest.mark.parametrize(
    ("replicas", "strategy", "words"),
    [
        (2, "Recreate", "all replicas have the MAC"),
        (2, "RollingUpdate", "all replicas have the MAC"),
        (1, "RollingUpdate", "type to Recreate"),
        (1, "Recreate", ""),
    ],
)
def test_recreate_is_advised_only_if_it_makes_a_mac_unique(of_pod, replicas, strategy, words):
    assert_warning([device_class(entry(mac=MAC)), template(), deployment(of_pod, replicas, strategy)], words)


IOT = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.200-192.0.2.250/24"]}
STATIC, REQUESTED = {"addresses": ["192.0.2.50/24"]}, {"requestedAddresses": ["192.0.2.210"]}


@pytest.mark.parametrize(
    ("network", "parameters", "strategy", "words"),
    [
        ({}, STATIC, "RollingUpdate", "waits for the static address 192.0.2.50"),
        ({}, REQUESTED, "RollingUpdate", "waits for the requested address 192.0.2.210"),
        ({}, STATIC, "Recreate", ""),
        ({"parameters": {"detectConflicts": False}}, STATIC, "RollingUpdate", ""),
        (None, STATIC, "RollingUpdate", ""),
        (None, STATIC | {"detectConflicts": True}, "RollingUpdate", "type to Recreate"),
    ],
)
def test_an_update_is_named_if_its_new_pod_waits_for_the_old_ones_address(network, parameters, strategy, words):
    source = device_class()
    if network is not None:
        spec = IOT | network | {"allowed": {"addresses": {}, "requestedAddresses": {}}}
        source = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "net"}, "spec": spec}
    assert_warning([source, template(entry(**parameters)), deployment(pod("a"), 1, strategy)], words)


def test_a_template_in_another_namespace_is_not_blamed_on_its_class():
    objects = [device_class(), in_namespace("db", template(name="net")), in_namespace("web", pod("net"))]
    assert_warning(objects, "of namespace web, but among those of db")
