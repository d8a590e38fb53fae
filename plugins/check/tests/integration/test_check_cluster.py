"""``config check --cluster`` finds in a cluster whatever new pods would be refused for."""

import json
import re

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from plugins.check.tests.integration.config_objects import config, config_map, network
from plugins.check.tests.integration.stored_objects import MORE_KINDS, check_cluster, named, store
from tests.objects import workloads
from tests.objects.addresses import address_pool

MACVLAN = objects.manager_is("macvlan")
ON_ETH1 = f'{MACVLAN} && device.attributes["{objects.DRIVER}"].parentIfName == "eth1"'
ADMIN = {"capabilities": {"add": ["NET_ADMIN"]}}
NETWORKS = "k8s.v1.cni.cncf.io/networks"


def own(kind, name, **fields):
    return named("dragoman.dev/v1alpha1", kind, name, **fields)


def template(name, *classes, **parameters):
    requests = [objects.request(f"net{index}", each) for index, each in enumerate(classes)]
    body = objects.template(name, objects.devices(requests, [objects.config(parameters)] if parameters else []))
    body["metadata"]["namespace"] = "default"
    return body


def stopped(name, claim="", security=None, annotations=None, **spec):
    """Return a Deployment that has no pod."""
    spec["containers"] = [{"name": "app", "image": "any", "securityContext": security or {}}]
    spec["resourceClaims"] = [{"name": "nic", "resourceClaimTemplateName": claim}] if claim else []
    pod = {"metadata": {"labels": {"app": name}, "annotations": annotations or {}}, "spec": spec}
    spec = {"replicas": 0, "selector": {"matchLabels": {"app": name}}, "template": pod}
    return named("apps/v1", "Deployment", name, "default", spec=spec)


def definition(name, **keys):
    text = json.dumps({"cniVersion": "1.0.0", "type": "macvlan", "master": "eth2"} | keys)
    return named("k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", name, "default", spec={"config": text})


def deny(name, classes):
    annotations = {"dragoman.dev/policy-for-class": classes}
    spec = {"podSelector": {}, "policyTypes": ["Ingress"]}
    return named("k8s.cni.cncf.io/v1beta1", "MultiNetworkPolicy", name, "default", annotations, spec=spec)


def report(node, reason):
    status = {"problems": [{"reason": reason, "message": "as the node has seen"}]}
    return own("NodeReport", node, spec={"nodeName": node, "driver": objects.DRIVER}, status=status)


def running(name, **container):
    pod = workloads.running_pod(name, "default", name, containers=[{"name": "app", "image": "any", **container}])
    link = {"target": {"link": "mv0"}}
    claim = workloads.attached_claim(pod, [], driver=objects.DRIVER, device_class="lan", config=[], data=link)
    return [pod, claim]


def misspelt():
    body = template("misspelt", "lan", mtu=1400)
    body["spec"]["spec"]["devices"]["config"][0]["opaque"]["driver"] = "net.dragoman.io"
    return body


def on_a_definitions_device():
    entry = network("", "eth2", name="private")["deviceManagerConfigs"]
    fragment = config("multus.default.private", {"deviceManagerConfigs": entry}, kind="ConfigFragment")
    attributes = {"deviceManager": "macvlan", "parentIfName": "eth2", "entry": "private"}
    device = {"name": "mv0", "attributes": {key: {"string": value} for key, value in attributes.items()}}
    spec = {"driver": objects.DRIVER, "pool": {"name": "a"}, "devices": [device]}
    published = named("resource.k8s.io/v1", "ResourceSlice", "a", spec=spec)
    return [fragment, published, objects.device_class("wide", MACVLAN), template("wide", "wide")]


CORRECT = [objects.device_class("lan", ON_ETH1), template("lan", "lan"), stopped("web", "lan"), *running("db")]
REFUSED = {
    "ResourceClaimTemplate default/untagged: .*vlan": [
        objects.device_class("tagged", ON_ETH1, {"vlan": 100}),
        template("untagged", "tagged", vlan=0),
    ],
    "ResourceClaimTemplate default/static: .*192.0.2.7": [
        address_pool("lan", "192.0.2.0/24"),
        objects.device_class("pooled", ON_ETH1, {"addressFrom": {"pool": "lan"}}),
        template("pooled", "pooled"),
        template("static", "lan", addresses=["192.0.2.7/24"]),
    ],
    "DeviceClass wide: .*Multus definition default/private": on_a_definitions_device(),
    "Deployment default/unserved: .*the pod is refused": [
        config_map({"pluginConfigs": {"multus": {"namespaces": ["other"], "coexist": False}}}),
        stopped("unserved", annotations={NETWORKS: "lan"}),
    ],
    "AddressPool open: spec.namespaces": [address_pool("open", "198.51.100.0/24", namespaces=[])],
    "ClusterConfig empty: .*parentIfNames": [
        config("empty", {"pools": [{"name": "a", "filter": {"parentIfNames": []}}]})
    ],
    "ResourceClaimTemplate default/mixed: .*vlan": [
        objects.device_class("dummy", objects.manager_is("dummy")),
        template("mixed", "lan", "dummy", vlan=100),
    ],
    "ResourceClaimTemplate default/misspelt: .*net.dragoman.io": [misspelt()],
    "Pod default/vpn: would not start again.*NET_ADMIN": [deny("all", "lan"), *running("vpn", securityContext=ADMIN)],
    "Deployment default/router: .*would wait.*NET_ADMIN": [deny("all", "lan"), stopped("router", "lan", ADMIN)],
    "MultiNetworkPolicy default/all: is not enforced on pod db": [deny("all", "lan")],
    "MultiNetworkPolicy default/typo: .*lan backup": [deny("typo", "lan backup")],
    "Deployment default/raw: .*would wait.*NET_RAW": [
        objects.device_class(
            "checked", ON_ETH1, {"linkPlugins": {"sourceCheck": {}}, "reportAs": {"name": "default/a"}}
        ),
        stopped("raw", annotations={NETWORKS: '[{"name": "a"}]'}),
    ],
    "Deployment default/guest: .*Kata": [
        named("node.k8s.io/v1", "RuntimeClass", "vm", handler="kata-qemu"),
        stopped("guest", "lan", runtimeClassName="vm"),
    ],
    "NetworkAttachmentDefinition default/roce: .*rdmaQoS": [
        definition(
            "roce", type=None, plugins=[{"type": "host-device", "device": "eth3"}, {"type": "rdma", "rdmaQoS": 7}]
        )
    ],
    "NodeReport a: RxQueueNotIsolated.*also reported by b": [report(node, "RxQueueNotIsolated") for node in "ab"],
    "NodeReport c: TrafficClassNotSet": [report("c", "TrafficClassNotSet")],
    "NodeConfig a: .*pluginConfigs.multus: has no effect here": [
        own("NodeConfig", "a", spec={"pluginConfigs": {"multus": {"namespaces": ["*"]}}})
    ],
}
"""What the output says, and the objects that it says so about."""


async def test_each_refusal_is_found_in_a_cluster_and_in_its_dump(tmp_path):
    bodies = [*CORRECT, *(body for group in REFUSED.values() for body in group)]
    async with ApiServer(extra=MORE_KINDS) as api:
        store(api, bodies)
        live = await check_cluster(api, tmp_path)
    dump = CliRunner().invoke(main, ["config", "check", "-"], json.dumps({"kind": "List", "items": bodies}))

    assert "\ncluster: AddressPool open: " in live.output
    for result in (live, dump):
        assert (result.exit_code, [line for line in REFUSED if not re.search(line, result.output)]) == (1, []), (
            result.output
        )
        assert "Deployment default/web" not in result.output


async def test_a_correct_cluster_passes_without_the_crds_of_other_projects(tmp_path):
    copy = own("NodeConfig", "a", annotations={"dragoman.dev/cluster-config": "old"}, spec={"unknown": 1})
    async with ApiServer() as api:
        store(api, [*(body for body in CORRECT if body["kind"] != "Deployment"), copy])
        result = await check_cluster(api, tmp_path)

    assert (result.exit_code, result.output) == (0, "4 checked, 0 faults\n")


async def test_a_kind_that_may_not_be_listed_fails_the_check(tmp_path):
    async with ApiServer() as api:
        api.faults.forbid("resourceclaimtemplates")
        result = await check_cluster(api, tmp_path)

    assert (result.exit_code, "you may not list them: resourceclaimtemplates" in result.output) == (1, True)


@pytest.mark.parametrize("plural", ["servicecidrs", "nodes"])
async def test_a_kind_that_is_only_compared_with_need_not_be_listed(tmp_path, plural):
    async with ApiServer() as api:
        api.faults.forbid(plural)
        result = await check_cluster(api, tmp_path)

    assert (result.exit_code, "you may not list servicecidrs" in result.output) == (0, plural == "servicecidrs")


async def test_a_note_on_a_changed_default_does_not_fail_the_strict_check(tmp_path):
    async with ApiServer() as api:
        store(api, [address_pool("own", "192.0.2.0/24")])
        result = await check_cluster(api, tmp_path)

    assert result.exit_code == 0
    assert re.search(r"Note: cluster: AddressPool own: from \S+ on, new pods probe", result.output)
