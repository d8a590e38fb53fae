"""What the command does before a probe runs, against the embedded API server. The rest needs real nodes."""

import asyncio
import json

import pytest
from click.testing import CliRunner

from dragoman.kube.blocking_client import connected
from dragoman.kube.client.access import Access
from dragoman_connectivity._command import command
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource

DRIVER = "net.dragoman.dev"
KINDS = [
    Resource(group="dragoman.dev", version="v1alpha1", kind="NodeReport", plural="nodereports"),
    Resource(group="dragoman.dev", version="v1alpha1", kind="ConfigFragment", plural="configfragments"),
    Resource(group="batch", version="v1", kind="Job", plural="jobs", namespaced=True),
    Resource(group="apps", version="v1", kind="DaemonSet", plural="daemonsets", namespaced=True),
    Resource(group="dragoman.dev", version="v1alpha1", kind="AddressPool", plural="addresspools"),
    Resource(group="dragoman.dev", version="v1alpha1", kind="Network", plural="networks", namespaced=False),
    Resource(
        group="k8s.cni.cncf.io",
        version="v1",
        kind="NetworkAttachmentDefinition",
        plural="network-attachment-definitions",
        namespaced=True,
    ),
]


def manifest(version, kind, name, metadata=(), **body):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, **dict(metadata)}, **body}


def device_class(name, parent="eth1", **parameters):
    selector = {"cel": {"expression": f'device.attributes["{DRIVER}"].parentIfName == "{parent}"'}}
    spec = {"selectors": [selector], "config": [{"opaque": {"driver": DRIVER, "parameters": parameters}}]}
    return manifest("resource.k8s.io/v1", "DeviceClass", name, spec=spec)


def definition(name, **annotations):
    metadata = {"namespace": "default", "annotations": annotations}
    return manifest("k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", name, metadata, spec={"config": "{}"})


def add_node(server, name, parent="eth1", ready="True", **device):
    status = {"conditions": [{"type": "Ready", "status": ready}]}
    server.update_status(server.create(manifest("v1", "Node", name, {"labels": {"name": name}})) | {"status": status})
    devices = [{"name": "mv", "attributes": {"parentIfName": {"string": parent}}, **device}]
    pool = {"name": name, "generation": 1, "resourceSliceCount": 1}
    spec = {"driver": DRIVER, "nodeName": name, "pool": pool, "devices": devices}
    server.create(manifest("resource.k8s.io/v1", "ResourceSlice", name, spec=spec))


def add_pool(server, name, free):
    spec = {"ranges": [{"cidr": "192.0.2.0/24"}, {"cidr": "2001:db8::/64"}]}
    made = server.create(manifest("dragoman.dev/v1alpha1", "AddressPool", name, spec=spec))
    server.update_status(made | {"status": {"free": free}})


@pytest.fixture
async def server():
    async with ApiServer(extra=KINDS) as made:
        for name, parent in (("node-1", "eth1"), ("node-2", "eth1"), ("node-3", "eth2")):
            add_node(made, name, parent)
        add_pool(made, "storage", 200)
        made.create(device_class("storage", addressFrom={"pool": "storage"}))
        container = {"image": "example.com/dragoman:7", "env": [{"name": "DRAGOMAN_DRIVER_NAME", "value": DRIVER}]}
        pod = {"containers": [container], "tolerations": [{"key": "storage", "operator": "Exists"}]}
        metadata = {"namespace": "dragoman", "labels": {"app.kubernetes.io/component": "agent"}}
        made.create(manifest("apps/v1", "DaemonSet", "agent", metadata, spec={"template": {"spec": pod}}))
        yield made


async def run(server, *words):
    made = command(lambda *_: connected(Access(server=server.url), manager="tests"))
    return await asyncio.to_thread(CliRunner().invoke, made, words)


async def test_the_sandbox_is_told_apart_from_a_cluster():
    async with ApiServer() as sandbox:
        assert "needs a real cluster" in str((await run(sandbox, "shared")).exception)


async def test_a_dry_run_says_what_the_test_takes_and_creates_nothing(server):
    result = await run(server, "storage", "--dry-run")
    assert (result.exit_code, result.stdout) == (0, "")
    assert "on 2 nodes takes 2 devices and 4 addresses" in result.stderr
    assert (server.list("pods"), server.list("jobs")) == ([], [])


@pytest.mark.variation
@pytest.mark.parametrize(
    ("words", "message"),
    [
        (["storge"], "default/storge and no Network storge and no DeviceClass storge; did you mean storage?"),
        (["other/storage"], "there is no NetworkAttachmentDefinition other/storage"),
        (["zoned", "-n", "other"], "no DeviceClass zoned; did you mean default/zoned?"),
        (["typo"], "no node offers default/typo: its status is 'Ready; no node has the link eht1"),
        (["nowhere"], "no node with its devices has the label name=node-3"),
        (["storage", "--node=node-3"], "storage is not offered by node-3, but by node-1 and node-2"),
        (["storage", "--driver=other.example.com"], "no node offers storage"),
        (["static"], "static gives every pod 192.0.2.7/24"),
        (["pinned"], "default/pinned has static addresses"),
        (["net-attach-def/storage"], "there is no NetworkAttachmentDefinition default/storage"),
        (["storage", "--node=node-1,node-3"], "storage is not offered by node-3,"),
        (["full"], "each of 2 nodes, but full has 1 free"),
        (["refused"], "does not serve the definition default/refused: Refused: no master"),
        (["zoned", "--node=node-1"], "default/zoned is not offered by node-1, but by node-2"),
        (["zoned"], "does not attach default/zoned to pods in namespace default"),
    ],
)
async def test_a_network_that_cannot_be_tested_is_refused_before_anything_is_created(server, words, message):
    add_pool(server, "full", 1)
    for each in (
        device_class("full", addressFrom={"pool": "full"}),
        device_class("static", addresses=["192.0.2.7/24"]),
        definition("pinned") | {"spec": {"config": '{"type": "macvlan", "ipam": {"type": "static"}}'}},
        device_class("multus.default.pinned"),
        definition("refused", **{"multus.dragoman.dev/status": "Refused: no master"}),
        definition("zoned", **{"k8s.v1.cni.cncf.io/nodeSelector": "name=node-2"}),
        device_class("multus.default.zoned"),
        definition("nowhere", **{"k8s.v1.cni.cncf.io/nodeSelector": "name=node-3"}),
        device_class("multus.default.nowhere"),
        definition("typo", **{"multus.dragoman.dev/status": "Ready; no node has the link eht1"}),
        device_class("multus.default.typo", "eht1"),
    ):
        server.create(each)
    assert message in str((await run(server, *words)).exception)
    assert (server.list("pods"), server.list("jobs")) == ([], [])


@pytest.mark.parametrize(
    ("words", "tested"),
    [
        ("storage", "default/storage"),
        ("net-attach-def storage", "default/storage"),
        ("networkattachmentdefinition.k8s.cni.cncf.io/storage", "default/storage"),
        ("DeviceClass storage", "storage"),
        ("deviceclass.resource.k8s.io/storage", "storage"),
    ],
)
async def test_a_network_can_be_named_as_for_kubectl(server, words, tested):
    server.create(definition("storage"))
    server.create(device_class("multus.default.storage"))
    assert f"Testing {tested} on" in (await run(server, *words.split(), "--dry-run")).stderr


def add_network(server, name, reason="Ready", message="", **parameters):
    made = server.create(manifest("dragoman.dev/v1alpha1", "Network", name, spec={}))
    server.update_status(made | {"status": {"conditions": [{"type": "Ready", "reason": reason, "message": message}]}})
    if reason != "InvalidSpec":
        generated = device_class(name, **parameters)
        generated["metadata"]["annotations"] = {"network.dragoman.dev/network": name}
        server.create(generated)


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("lan", "Testing lan on 2 nodes"),
        ("network lan", "Testing lan on 2 nodes"),
        ("network/old", "Testing network/old on 2 nodes"),
        ("network/lna", "there is no Network lna; did you mean lan?"),
        ("network/storage", "there is no Network storage"),
        ("typo", "network typo is not ready: no node has eht1"),
        ("invalid", "network invalid is not ready: spec.vlan: too large"),
        ("team", "network team is not for namespace default; test it with -n shop"),
        ("blue", "not for namespace default; its namespaces are: those with the labels team=blue"),
    ],
)
async def test_a_network_is_known_by_its_name_and_a_namespace_may_be_called_network(server, words, expected):
    add_network(server, "lan")
    add_network(server, "typo", "NotOffered", "no node has eht1")
    add_network(server, "invalid", "InvalidSpec", "spec.vlan: too large")
    add_network(server, "team", namespaces=["shop"])
    add_network(server, "blue", namespaceSelector={"matchLabels": {"team": "blue"}})
    server.create(manifest("v1", "Namespace", "network"))
    server.create(definition("old") | {"metadata": {"name": "old", "namespace": "network"}})
    server.create(device_class("multus.network.old"))

    result = await run(server, *words.split(), "--dry-run")
    assert expected in f"{result.stderr}{result.exception}"


async def test_two_networks_are_not_taken_for_a_namespace_and_a_name(server):
    result = await run(server, "default", "storage")
    assert (result.exit_code, "name one network" in result.stderr) == (2, True)


@pytest.mark.parametrize(("words", "namespace"), [([], "shop"), (["-n", "default"], "default")])
async def test_the_probes_run_in_the_definitions_namespace_unless_another_is_named(server, words, namespace):
    server.create(manifest("v1", "Namespace", "shop"))
    server.create(definition("lan") | {"metadata": {"name": "lan", "namespace": "shop"}})
    server.create(device_class("multus.shop.lan"))
    assert f"in namespace {namespace}." in (await run(server, "shop/lan", "--dry-run", *words)).stderr


@pytest.mark.parametrize(
    ("path", "message"),
    [
        ("v1/resourceslices", "you may not list resourceslices in the cluster"),
        ("deviceclasses/storage", "you may not get deviceclasses in the cluster"),
        ("v1/daemonsets", "or name the agent's image with --image"),
    ],
)
async def test_a_missing_right_is_named(server, path, message):
    server.faults.forbid(path)
    assert message in str((await run(server, "storage")).exception)


async def test_a_new_definition_is_waited_for(server):
    server.create(definition("new"))
    running = asyncio.create_task(run(server, "new", "--dry-run"))
    await server.until(lambda: any("multus.default.new" in path for _, path in server.requests), 20)
    server.create(device_class("multus.default.new"))
    assert "Testing default/new on 2 nodes" in (await running).stderr


@pytest.mark.parametrize(("may_read", "cause"), [(True, "eth1 has no carrier"), (False, "on eth1 are unhealthy")])
async def test_unhealthy_devices_are_a_fault_with_the_cause_that_the_node_reports(server, may_read, cause):
    add_node(server, "node-4", taints=[{"key": f"{DRIVER}/unhealthy", "effect": "NoSchedule"}])
    spec = {"driver": DRIVER, "nodeName": "node-4"}
    causes = [{"cause": "eth1 has no carrier", "devices": ["mv"]}, {"cause": "eth7 is down", "devices": ["other"]}]
    made = server.create(manifest("dragoman.dev/v1alpha1", "NodeReport", "node-4", spec=spec))
    server.update_status(made | {"status": {"unhealthy": causes}})
    if not may_read:
        server.faults.forbid("nodereports")
    result = await run(server, "storage", "--node=node-4")
    assert (result.exit_code, cause in result.stdout.splitlines()[0]) == (3, True)


def add_refused_network(server, refused_vlan):
    """Add a Network in VLAN 7 on node-4 and node-5. node-5 refuses its fragment of one VLAN, and keeps the device."""
    entry, of_network = "network-shared-vlans-macvlan-0123456789", {"network.dragoman.dev/network": "lan"}
    generated = device_class("lan", vlan=7)
    generated["metadata"]["annotations"] = of_network
    generated["spec"]["selectors"] = [
        {"cel": {"expression": f'device.attributes["{DRIVER}"].?entry.orValue("") == "{entry}"'}}
    ]
    server.create(generated)

    spec = {"spec": {"deviceManagerConfigs": {"macvlan": {"ifaces": [{"name": entry, "parentIfName": "eth4"}]}}}}
    for vlan in (7, 8):
        metadata = {"annotations": of_network | {"network.dragoman.dev/vlan": str(vlan)}}
        server.create(
            manifest("dragoman.dev/v1alpha1", "ConfigFragment", f"network.lan.{vlan:010}", metadata, spec=spec)
        )

    refusal = {"cause": "its VLAN is used by network blue", "entries": [f"network.lan.{refused_vlan:010}"]}
    for node, withheld in (("node-4", []), ("node-5", [refusal])):
        add_node(server, node, attributes={"parentIfName": {"string": "eth4"}, "entry": {"string": entry}})
        report = manifest("dragoman.dev/v1alpha1", "NodeReport", node, spec={"driver": DRIVER, "nodeName": node})
        server.update_status(server.create(report) | {"status": {"withheld": withheld}})


async def test_a_node_that_refuses_a_network_is_skipped_although_it_has_the_device(server):
    add_refused_network(server, refused_vlan=7)
    skipped, announcement, _ = (await run(server, "lan", "--dry-run")).stderr.splitlines()
    assert skipped == "Skipping node-5, where no pod of lan would start: its VLAN is used by network blue."
    assert announcement.startswith("Testing lan on 1 node ")

    error = str((await run(server, "lan", "--node=node-5")).exception)
    assert error == "lan is not offered by node-5, but by node-4; on node node-5, its VLAN is used by network blue"


@pytest.mark.parametrize(("refused_vlan", "forbidden"), [(8, ""), (7, "configfragments"), (7, "nodereports")])
async def test_no_node_is_skipped_for_another_version_or_without_an_optional_right(server, refused_vlan, forbidden):
    add_refused_network(server, refused_vlan)
    if forbidden:
        server.faults.forbid(forbidden)
    assert (await run(server, "lan", "--dry-run")).stderr.startswith("Testing lan on 2 nodes")


async def test_a_parent_below_the_networks_mtu_is_a_fault(server):
    add_node(server, "node-4", attributes={"parentIfName": {"string": "eth4"}, "parentMtu": {"int": 1400}})
    server.create(device_class("pinned", "eth4", mtu=1500))
    result = await run(server, "pinned")
    assert result.exit_code == 3
    assert result.stdout.startswith("MtuTooSmall: the MTU of eth4 on node-4 is 1400, below the network's 1500.")


async def test_nodes_whose_probes_do_not_run_are_reported_with_the_reasons_and_the_job_is_deleted(server):
    add_node(server, "node-4", ready="Unknown")
    running = asyncio.create_task(run(server, "storage", "-o", "json"))
    await server.until(lambda: len(server.list("pods")) == 2 or running.done(), 20)
    (job,), pods = server.list("jobs"), sorted(server.list("pods"), key=lambda each: each["metadata"]["name"])
    states = [
        {"waiting": {"reason": "ImagePullBackOff", "message": "no such image"}},
        {"terminated": {"exitCode": 1, "message": "ModuleNotFoundError: No module named 'dragoman_connectivity'\n"}},
    ]
    for pod, state in zip(pods, states, strict=True):
        assert pod["spec"]["containers"][0]["image"] == "example.com/dragoman:7"
        assert pod["spec"]["securityContext"]["runAsUser"] > 0
        assert pod["metadata"]["labels"]["sidecar.istio.io/inject"] == "false"
        assert pod["metadata"]["annotations"]["linkerd.io/inject"] == "disabled"
        assert pod["spec"]["tolerations"] == [{"key": "storage", "operator": "Exists"}]
        assert pod["metadata"]["ownerReferences"][0]["uid"] == job["metadata"]["uid"]
        server.update_status(pod | {"status": {"containerStatuses": [{"name": "probe", "state": state}]}})
    result = await running
    report = json.loads(result.stdout)
    assert (result.exit_code, report["findings"]) == (4, [])
    reasons = ["no such image", "lacks the plugin", "not ready"]
    assert [reason in node["problem"] for reason, node in zip(reasons, report["nodes"], strict=True)] == [True] * 3
    assert all(each["metadata"].get("deletionTimestamp") for each in server.list("jobs"))
