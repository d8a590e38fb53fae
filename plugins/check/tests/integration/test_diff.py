"""``config diff`` against a cluster with the chart's objects. tests/e2e compares its answers with a real agent."""

import asyncio
import json
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from core.agent.tests.cli.large_cluster import DRIVER, cluster, put
from dragoman.cli.main import main
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from plugins.check.tests.integration.config_objects import (
    BACKUP,
    KINDS,
    config,
    config_map,
    helm_release,
    network,
    rendered,
)
from plugins.check.tests.integration.edited_objects import EDITS, written

STORAGE = network("storage", "eth1")
RACK = {"matchLabels": {"rack": "1"}}
MORE_KINDS = [
    Resource(group="apps", version="v1", plural="deployments", kind="Deployment"),
    Resource(group="k8s.cni.cncf.io", version="v1beta1", plural="multi-networkpolicies", kind="MultiNetworkPolicy"),
    Resource(group="resource.k8s.io", plural="devicetaintrules", kind="DeviceTaintRule", namespaced=False),
    Resource(
        group="resource.dragoman.dev",
        version="v1alpha1",
        plural="resourcepoolstatusrequests",
        kind="ResourcePoolStatusRequest",
        namespaced=False,
    ),
]


def dra(kind, name, **fields):
    return {"apiVersion": "resource.k8s.io/v1", "kind": kind, "metadata": {"name": name}, **fields}


def agents(**variables):
    env = [{"name": f"DRAGOMAN_{name}", "value": value} for name, value in {"DRIVER_NAME": DRIVER, **variables}.items()]
    return rendered("DaemonSet", "agent", spec={"template": {"spec": {"containers": [{"name": "agent", "env": env}]}}})


def opaque(**parameters):
    return {"opaque": {"driver": DRIVER, "parameters": parameters}}


def storage_class():
    selector = {"cel": {"expression": f'device.attributes["{DRIVER}"].pool == "storage"'}}
    body = dra("DeviceClass", "storage", spec={"selectors": [selector]})
    body["metadata"]["labels"] = rendered("DeviceClass", "class")["metadata"]["labels"]
    return body


def node(name, rack):
    """Yield a node with one device of ``STORAGE``, and the claim of the pod that has it."""
    yield {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {"rack": rack}}}
    attributes = {"deviceManager": "macvlan", "pool": "storage", "parentIfName": "eth1"}
    device = {"name": "eth1-mv3", "attributes": {key: {"string": value} for key, value in attributes.items()}}
    device["attributes"]["parentMtu"] = {"int": 1500 if rack == "1" else 9000}
    yield dra("ResourceSlice", name, spec={"driver": DRIVER, "pool": {"name": name}, "devices": [device]})
    result = {"request": "net", "driver": DRIVER, "pool": name, "device": device["name"]}
    yield dra(
        "ResourceClaim",
        name,
        metadata={"name": name, "namespace": "default", "uid": name, "resourceVersion": "1"},
        spec={"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "storage"}}]}},
        status={
            "allocation": {
                "devices": {
                    "results": [result],
                    "config": [{"source": "FromClass", **opaque(addressFrom={"pool": "lan"})}],
                }
            },
            "reservedFor": [{"resource": "pods", "name": f"on-{name}", "uid": name}],
        },
    )


@pytest.fixture
async def api():
    async with ApiServer(extra=[*KINDS, *MORE_KINDS]) as server:
        put(server, [*node("a", "1"), *node("b", "1"), *node("c", "2"), storage_class()])
        server.create(config_map(STORAGE))
        server.create(agents())
        yield server


@pytest.fixture
def diff(api, tmp_path):
    settings = tmp_path / "settings.yaml"
    settings.write_text(json.dumps({"kubernetes": {"server": api.url}}))

    async def run(*objects, options=(), code=1):
        arguments, version = ["--config", str(settings), "config", "diff", "-", *options], api.version
        result = await asyncio.to_thread(CliRunner().invoke, main, arguments, yaml.safe_dump_all(objects))
        assert (result.exit_code, api.version) == (code, version), result.output
        return result.output

    return run


async def test_what_the_cluster_has_already_is_no_difference(diff):
    assert await diff(config_map(STORAGE), agents(), storage_class(), code=0) == ""


async def test_a_cluster_config_that_replaces_a_network_shows_what_is_lost_and_where(diff):
    output = await diff(config("rack", BACKUP, RACK))
    assert '+ pools[backup]: {"name": "backup", "filter": {"parentIfNames": ["eth2"]}}  # ClusterConfig rack' in output
    assert "pools that go on 2 nodes (a, b): storage\n" in output
    assert "entries that go on 2 nodes (a, b): macvlan parentIfName=eth1\n" in output
    assert "class storage is left without devices on 2 nodes (a, b); other nodes that have some: 1\n" in output
    assert "again: default/on-a, default/on-b\n" in output
    assert "which devices the new settings find" in output


@pytest.mark.variation
async def test_an_mtu_above_that_of_a_parent_is_named_with_its_nodes(diff):
    def with_mtu(mtu, *expressions):
        body = storage_class()
        body["spec"]["selectors"] += [{"cel": {"expression": expression}} for expression in expressions]
        body["spec"]["config"] = [opaque(mtu=mtu)]
        return body

    refusal = "could not start on node a, b: mtu 9000 is above the 1500 of parent eth1"
    assert f"new pods of class storage {refusal}" in await diff(with_mtu(9000))
    assert "could not start" not in await diff(with_mtu(1500))
    assert "could not start" not in await diff(with_mtu(9000, f'device.attributes["{DRIVER}"].parentMtu >= 9000'))

    devices = {"requests": [{"name": "net", "exactly": {"deviceClassName": "storage"}}], "config": [opaque(mtu=9000)]}
    template = dra("ResourceClaimTemplate", "jumbo", spec={"spec": {"devices": devices}})
    assert f"request net of template default/jumbo {refusal}" in await diff(template)


async def test_a_fragment_takes_nothing_away_unless_it_is_left_out(diff):
    output = await diff(config("more", network("backup", "eth2", name="b"), kind="ConfigFragment"))
    assert ("# ConfigFragment more" in output, "Consequences" in output) == (True, False)
    output = await diff(config("more", network("storage", "eth2", name="b"), kind="ConfigFragment"))
    assert "ConfigFragment more is left out" in output


async def test_an_edit_shows_where_it_is_hidden_and_what_needs_a_restart(api, diff):
    api.create(config("c", {}, kind="NodeConfig") | {"spec": {"health": {"interval": 20}}})
    edited = config_map(STORAGE | {"health": {"interval": 30}, "logging": {"level": "debug"}})
    most, single = json.loads(await diff(edited, options=["-o", "json"]))["groups"]
    assert (most["nodes"], single["nodes"]) == (["a", "b"], ["c"])
    restarts = {setting["path"]: setting["needsRestart"] for setting in most["settings"]}
    assert restarts == {"health.interval": True, "logging.level": False}
    assert single["overridden"] == [{"path": "health.interval", "layer": "NodeConfig"}]


async def test_helms_whole_output_restarts_agents_and_prunes_classes(diff):
    output = await diff(config_map(STORAGE), agents(LOGGING__LEVEL="debug"))
    assert '+ logging.level: "debug"  # environment DRAGOMAN_LOGGING__LEVEL' in output
    assert "restarts each agent" in output
    assert "DeviceClass storage: deleted" in output
    assert "default/on-c" in output


@pytest.mark.variation
async def test_a_new_cluster_config_loses_to_an_older_one_unless_that_is_deleted(api, diff):
    api.create(config("old", {}, RACK))
    output = await diff(config("new", BACKUP))
    assert "ClusterConfig new is in a conflict: the older ClusterConfig old governs a, b" in output
    assert "pools" not in output
    assert "pools that go on 3 nodes" in await diff(config("new", BACKUP), options=["--delete", "clusterconfig/old"])


async def test_a_section_of_an_unknown_manager_is_shown_without_secrets_and_not_judged(diff):
    output = await diff(config("all", {"deviceManagerConfigs": {"acme": {"password": "hunter2"}}}))
    assert "+ deviceManagerConfigs.acme.password" in output
    assert "hunter2" not in output
    assert "deviceManagerConfigs.acme is not checked" in output


@pytest.mark.parametrize(("section", "verdict"), [({}, "withdrawnDevices"), ({"offer": "all"}, "undecidedDevices")])
async def test_a_vf_without_its_entry_is_gone_only_if_nothing_else_can_offer_it(api, diff, section, verdict):
    def node_config(sriov):
        return config("a", {}, kind="NodeConfig") | {"spec": {"pools": [], "deviceManagerConfigs": {"sriov": sriov}}}

    attributes = {"deviceManager": "sr-iov", "pool": "", "pfName": "ens1", "vendor": "0x8086"}
    device = {"name": "vf", "attributes": {key: {"string": value} for key, value in attributes.items()}}
    put(api, [dra("ResourceSlice", "vfs", spec={"driver": DRIVER, "pool": {"name": "a"}, "devices": [device]})])
    api.create(node_config({"ifaces": [{"ifName": "ens1"}]}))
    (group,) = json.loads(await diff(node_config(section), options=["-o", "json"]))["groups"]
    assert group[verdict] == ["vf"]


async def test_a_device_from_a_layer_that_the_cluster_does_not_show_is_left_undecided(api, diff):
    put(api, cluster(nodes=1, networks=1, pods=0))  # its slices, without their fragments
    report = json.loads(await diff(config("all", BACKUP), options=["-o", "json"]))
    assert [emptied["name"] for emptied in report["classes"]] == ["storage"]
    assert "multus.team-0.lan" in report["groups"][0]["undecidedClasses"]


RULES = {"*": {"parents": ["*"], "vlans": ["0-4094"], "privileged": ["*"]}}


@pytest.mark.parametrize(
    ("change", "outcome"),
    [
        ({"namespaces": ["team-0"]}, "would no longer be served"),
        ({"rules": RULES | {"team-1": {"parents": ["eth7"]}}}, "would be refused: namespace team-1 may not use"),
    ],
)
async def test_definitions_that_lose_their_service_are_named_with_their_pods(api, diff, change, outcome):
    put(api, cluster(nodes=2, networks=2, pods=2))
    multus = {"namespaces": ["*"], "rules": RULES}
    api.delete("configmaps", "net-settings", "default")
    api.create(config_map({"pluginConfigs": {"multus": multus}}))
    output = await diff(config_map({"pluginConfigs": {"multus": multus | change}}))
    assert f"network team-1/lan {outcome}" in output
    assert "again: team-1/pod-1\n" in output
    assert "team-0/" not in output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("given", "words"),
    [
        (config("all", {"pols": []}), "did you mean pools?"),
        (config_map({"pols": []}), "did you mean pools?"),
        ({"settings": STORAGE}, "helm template"),
        (helm_release({}), "helm template"),
        (agents(DRIVER_NAME="other.example.com"), f"has the driver {DRIVER}"),
        (written("DeviceClass", config=[opaque(mtu="big")]), "mtu: must be"),
        (written("AddressPool", ranges=[{"cidr": "192.0.2.0/33"}]), "spec.ranges[0].cidr"),
        (written("AddressPool") | {"apiVersion": "dragoman.io/v1alpha1"}, "must be dragoman.dev/v1alpha1"),
        (written("MultiNetworkPolicy") | {"kind": "MultiNetworkPolcy"}, "must be MultiNetworkPolicy"),
        (None, "nothing to compare"),
    ],
)
async def test_an_error_has_another_exit_code_than_a_difference(diff, given, words):
    assert words in await diff(given, code=2)


@pytest.mark.variation
@pytest.mark.parametrize(("plural", "code"), [("configmaps", 2), ("nodeconfigs", 2), ("resourceclaims", 1)])
async def test_what_may_not_be_read_is_not_taken_for_empty(api, diff, plural, code):
    api.faults.fail(403, path=plural, count=100)
    assert f"you may not list {plural}" in await diff(config("all", BACKUP), code=code)


async def test_an_object_that_may_not_be_listed_gets_a_note_and_is_not_called_new(api, diff):
    api.faults.fail(403, path="addresspools", count=100)
    assert "you may not list addresspools" in await diff(storage_class(), written("AddressPool"), code=0)
    assert "you may not list addresspools" in await diff(written("AddressPool"), code=2)


@pytest.mark.parametrize(
    "kind", [pytest.param(kind, marks=() if kind == "DeviceClass" else pytest.mark.variation) for kind in EDITS]
)
async def test_each_field_of_a_spec_counts_even_without_a_known_effect(api, diff, kind):
    api.create(written(kind))
    await diff(written(kind), code=0)
    for field, value in EDITS[kind].items():
        assert f" spec.{field}" in await diff(written(kind, **{field: value}))


def test_the_edits_cover_each_field_of_our_kinds():
    for path in (Path(__file__).parents[4] / "deploy/crds").glob("*.yaml"):
        crd = yaml.load(path.read_text(), yaml.CSafeLoader)["spec"]
        if edits := EDITS.get(crd["names"]["kind"]):
            assert set(edits) == set(
                crd["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]
            )


async def test_a_renumbered_pool_names_its_pods(api, diff):
    api.create(written("AddressPool"))
    output = await diff(written("AddressPool", ranges=[{"cidr": "198.51.100.0/24"}]))
    assert '- spec.ranges[0].cidr: "192.0.2.0/24"\n  + spec.ranges[0].cidr: "198.51.100.0/24"' in output
    assert "pods that use it: default/on-a, default/on-b, default/on-c" in output


@pytest.mark.parametrize(("namespace", "is_barred"), [("default", False), ("other", True)])
async def test_a_changed_class_names_its_pods_and_those_that_it_bars(diff, namespace, is_barred):
    edited = storage_class()
    edited["spec"]["config"] = [opaque(namespaces=[namespace])]
    report = json.loads(await diff(edited, options=["-o", "json"]))
    pods = ["default/on-a", "default/on-b", "default/on-c"]
    assert report["users"] == {"DeviceClass storage": pods}
    assert report["pods"] == (pods if is_barred else [])


async def test_a_changed_secret_counts_but_is_not_shown(api, diff):
    api.create(written("NodeConfig", pluginConfigs={"acme": {"password": "hunter2"}}))
    output = await diff(written("NodeConfig", pluginConfigs={"acme": {"password": "hunter3"}}))
    assert "acme.password changes" in output
    assert "hunter" not in output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("key", "code"),
    [("multus.dragoman.dev/keep-cluster-routes", 1), ("multus.dragoman.dev/status", 0), ("example.com/a", 0)],
)
async def test_a_missing_annotation_counts_if_it_is_a_setting(api, diff, key, code):
    definition = written("NetworkAttachmentDefinition")
    api.create(definition | {"metadata": {"name": "lan", "annotations": {key: "true"}}})
    assert (key in await diff(definition, code=code)) == bool(code)


async def test_an_object_without_a_namespace_is_sought_in_the_chosen_one(api, diff):
    api.create(written("ResourceClaimTemplate"))
    assert "shop/lan: created" in await diff(written("ResourceClaimTemplate"), options=["-n", "shop"])


@pytest.mark.variation
@pytest.mark.parametrize(
    ("edit", "words"),
    [
        ({"nodeSelector": {"rack": "1"}}, "nodes that lose their agent, and all devices: c\n"),
        ({"tolerations": [{"key": "gpu"}]}, "in tolerations: nodes may lose their agent"),
        ({"affinity": {"nodeAffinity": {}}}, "in affinity: nodes may lose their agent"),
        ({"priorityClassName": "low"}, "in spec.template.spec.priorityClassName"),
    ],
)
async def test_a_change_of_the_agents_pods_is_named(diff, edit, words):
    edited = agents()
    edited["spec"]["template"]["spec"] |= edit
    assert words in await diff(edited)


@pytest.mark.variation
async def test_only_an_object_that_helm_no_longer_renders_is_deleted(api, diff):
    def settings(controller):
        body = config_map(STORAGE)
        body["metadata"]["annotations"] = {"checksum/values": f"controller={controller} deviceClasses=1"}
        return body

    api.create(rendered("Deployment", "controller", spec=agents()["spec"]))
    await diff(agents(), code=0)
    assert "net-controller: deleted" in await diff(config_map(STORAGE), agents())
    api.delete("configmaps", "net-settings", "default")
    api.create(settings(1))
    await diff(settings(1), agents(), code=0)
    assert "net-controller: deleted" in await diff(settings(2), agents())
    assert "the chart changes in controller;" in await diff(settings(2))


async def test_only_the_newest_generation_of_a_nodes_slices_counts(api, diff):
    _, newer, _ = node("c", "2")
    newer["metadata"]["name"] = "newer"
    newer["spec"]["pool"]["generation"] = 2
    newer["spec"]["devices"][0]["name"] = "eth1-mv0"
    put(api, [newer])
    output = await diff(config("rack", BACKUP, {"matchLabels": {"rack": "2"}}))
    assert "devices no longer offered on node c: eth1-mv0\n" in output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("content", "words"),
    [({"settings": STORAGE}, "holds chart values"), (STORAGE, "holds settings"), (storage_class(), "is empty")],
)
async def test_what_would_go_uncompared_beside_other_input_is_an_error(diff, tmp_path, content, words):
    (folder := tmp_path / "repository").mkdir()
    (folder / "a.yaml").write_text(yaml.safe_dump(content))
    assert words in await diff(options=[str(folder)], code=2)


async def test_an_overlapping_pool_and_a_deleted_stable_pool_are_named(api, diff):
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool"}
    api.create(head | {"metadata": {"name": "lan"}, "spec": {"stable": True, "ranges": [{"cidr": "192.0.2.0/24"}]}})
    half = head | {"metadata": {"name": "half"}, "spec": {"ranges": [{"cidr": "192.0.2.0/25"}]}}
    assert "new pods of AddressPool half could not start: it overlaps the older pool lan" in await diff(half)

    output = await diff(half, options=["--delete", "addresspool/lan"])
    assert "AddressPool lan: deleted\n  pods that use it: default/on-a, default/on-b, default/on-c\n" in output
    assert "their stable addresses are lost" in output
    assert "overlaps" not in output
