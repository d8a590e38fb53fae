import copy
import json

import pytest

from dragoman_hookspecs import DragomanError
from dragoman_kit import documents
from plugins.multus.tests.definitions import MACVLAN, definition, last, manifest, paths, pod, template
from plugins.multus.tests.migration.convert_command import run

BLUE, OVERLAY = definition(MACVLAN), definition({"type": "flannel"}, name="overlay")
FAST = definition({"type": "sriov"}, name="fast", resource="example.com/fast")
LONGHORN = "Longhorn still needs Multus"
SERVICE = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"clusterIP": "None"}}


@pytest.mark.parametrize(
    "path", [(), ("spec", "template"), ("spec", "jobTemplate", "spec", "template"), ("spec", "workers", "template")]
)
def test_a_pod_template_at_any_depth_gets_a_claim_in_place_of_the_annotation(path):
    body = template("blue", initContainers=[{"name": "init"}], resourceClaims=[{"name": "networks"}])
    for key in reversed(path):
        body = {key: body}
    claim_template, converted = last(BLUE, manifest("Workload", **body)).objects
    for key in path:
        converted = converted[key]
    spec, name = converted["spec"], claim_template["metadata"]["name"]
    assert (claim_template["kind"], claim_template["metadata"]["namespace"]) == ("ResourceClaimTemplate", "apps")
    assert spec["resourceClaims"] == [{"name": "networks"}, {"name": "networks-2", "resourceClaimTemplateName": name}]
    for container in (*spec["containers"], *spec["initContainers"]):
        assert container["resources"] == {"claims": [{"name": "networks-2"}]}
    assert "annotations" not in converted["metadata"]


def test_a_changed_annotation_gets_a_new_template():
    first, again, other = (last(BLUE, pod(text)).objects[0]["metadata"] for text in ("blue", "apps/blue", "blue@data"))
    assert first == again != other


def test_old_limits_go_and_each_vf_stays_with_the_container_that_had_its_limit():
    amounts = {"example.com/fast": "1", "cpu": "1"}
    worker = {"name": "worker", "resources": {"limits": amounts, "requests": {"example.com/fast": 1}}}
    containers = last(BLUE, FAST, pod("fast,blue,fast", {"name": "log"}, worker, worker)).objects[1]["spec"][
        "containers"
    ]
    requests = [[each["request"] for each in container["resources"].pop("claims")] for container in containers]
    assert requests == [["net2"], ["net1", "net2"], ["net2", "net3"]]
    assert [each["resources"] for each in containers] == [{}, {"limits": {"cpu": "1"}}, {"limits": {"cpu": "1"}}]


def test_the_limit_for_kubevirt_s_bridge_marker_goes():
    amounts = {"bridge.network.kubevirt.io/br1": 1}
    compute = {"name": "compute", "resources": {"limits": amounts | {"cpu": 1}, "requests": amounts}}
    [container] = last(BLUE, pod("blue", compute)).objects[1]["spec"]["containers"]
    assert container["resources"] == {"limits": {"cpu": 1}, "claims": [{"name": "networks"}]}


def test_a_quota_for_the_resource_of_a_network_gets_a_replacement_once():
    hard = {"requests.example.com/fast": 2, "pods": 9}
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "vfs"}, "spec": {"hard": hard}}
    result = last(BLUE, FAST, quota)
    kept, added = result.objects
    assert (kept, list(added["metadata"]), paths(result.notes)) == (quota, ["name"], ["requests.example.com/fast"])
    assert added["spec"] == {"hard": {"multus.apps.fast.deviceclass.resource.k8s.io/devices": "2"}}
    assert last(FAST, added, quota).objects == last(BLUE, quota).objects == [quota]


@pytest.mark.parametrize("spec", [None, [], {"hard": "none"}, {"hard": {1: 2}, "scopeSelector": 3}])
def test_a_malformed_quota_stays_unchanged(spec):
    quota = {"kind": "ResourceQuota", "metadata": 1, "spec": spec}
    assert last(FAST, quota).objects == [quota]


def test_a_pod_that_names_its_node_goes_through_the_scheduler():
    spec = last(BLUE, pod("blue", nodeName="n1")).objects[1]["spec"]
    [term] = spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"]
    assert term == {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["n1"]}]}
    assert "nodeName" not in spec


@pytest.mark.parametrize(
    ("body", "message"),
    [
        (pod("blue,overlay"), "apps/overlay cannot be translated"),
        (pod("other/blue"), "other/blue is not among the definitions; did you mean apps/blue?"),
        (pod("green"), "apps/green is not among the definitions; add its file"),
        (pod(["blue"]), "must be a string"),
        (pod("blue", resourceClaims="none"), "resourceClaims: must be a list"),
        (manifest("VirtualMachine", spec={"networks": [{"multus": {"networkName": "blue"}}]}), "annotates the pods"),
        (manifest("CephCluster", spec={"network": {"provider": "multus"}}), "annotates the pods"),
        (manifest("Setting", "storage-network", value="apps/blue"), LONGHORN),
        (manifest("Setting", "endpoint-network-for-rwx-volume", value="apps/blue"), LONGHORN),
        (manifest("HelmRelease", spec={"values": {"defaultSettings": {"storageNetwork": "a/b"}}}), LONGHORN),
        (manifest("ConfigMap", data={"default-setting.yaml": 'log-level: Info\nstorage-network: "a/b"'}), LONGHORN),
        (pod('[{"name": "blue", "interface": "lhnet1"}]', nodeName="n1"), LONGHORN),
        (manifest("DaemonSet", spec={"template": template("blue@lhnet2")}), LONGHORN),
        (pod("blue") | {"metadata": pod("blue")["metadata"] | {"labels": {1: 2, "longhorn.io/node": "n1"}}}, LONGHORN),
        (manifest("Network", spec={"additionalNetworks": [{"type": "Raw"}]}), "generates networks"),
        (manifest("Template", objects=[BLUE]), "generates networks"),
        (definition(MACVLAN | {"mtu": 1400}), "defined twice"),
    ],
)
def test_what_cannot_move_stays_unchanged_and_names_its_reason(body, message):
    before = copy.deepcopy(body)
    result = last(BLUE, OVERLAY, body)
    assert message in str(result.errors[0])
    assert result.objects == [before]


@pytest.mark.parametrize(
    "body",
    [pod("blue", hostNetwork=True), manifest("Deployment", **template("blue") | {"spec": {"template": template("")}})],
)
def test_an_annotation_that_multus_does_not_act_on_gets_a_note(body):
    result = last(BLUE, body)
    assert (result.objects, result.errors, len(result.notes)) == ([body], (), 1)


@pytest.mark.parametrize(
    ("key", "notes"),
    [
        ("k8s.v1.cni.cncf.io/network", 1),
        ("k8s.cni.cncf.io/networks", 1),
        ("k8s.v1.cni.cncf.io/Networks", 1),
        ("k8s.v1.cni.cncf.io/network-status", 0),
        ("k8s.v1.cni.cncf.io/policy-for", 0),
    ],
)
def test_a_misspelt_annotation_gets_a_note(key, notes):
    body = manifest("Pod", metadata={"annotations": {key: "blue"}}, spec={"containers": [{"name": "app"}]})
    result = last(BLUE, body)
    assert (result.objects, paths(result.notes)) == ([body], [f"metadata.annotations.{key}"] * notes)


@pytest.mark.parametrize(
    ("main", "excluded"),
    [
        (MACVLAN | {"type": "ipvlan"}, True),
        (MACVLAN | {"mode": "passthru"}, True),
        ({"type": "host-device", "device": "eth1"}, True),
        (MACVLAN | {"mode": "private"}, False),
        (MACVLAN | {"type": "vlan", "vlanId": 5}, False),
        ({"type": "ipvlan", "master": "eth2"}, False),
    ],
)
def test_networks_that_cannot_share_their_parent_get_a_note(main, excluded):
    notes = last(BLUE, definition(main, name="green")).notes
    assert ["apps/blue comes first on eth1" in each.message for each in notes] == [True] * excluded


def settings_of(fragment):
    managers = fragment["spec"]["spec"]["deviceManagerConfigs"]
    entries = {manager: entries for manager, lists in managers.items() for entries in lists.values()}
    return {
        manager: [{key: value for key, value in each.items() if key != "name"} for each in listed]
        for manager, listed in entries.items()
    }


def policy(**spec):
    spec = {"resourceName": "fast", "numVfs": 8, "nicSelector": {"vendor": 8086}} | spec
    return manifest("SriovNetworkNodePolicy", spec=spec)


def config_map(*resources):
    return manifest("ConfigMap", data={"config.json": json.dumps({"resourceList": resources})})


def test_a_node_policy_becomes_groups_of_vfs_on_its_nodes():
    nic = {"vendor": "15b3", "pfNames": ["ens1#0-3", "ens2#0-3", "ens3"]}
    [fragment] = last(policy(nicSelector=nic, nodeSelector={"rack": "7"}, mtu=9000, deviceType="vfio-pci")).objects
    common, vendor = {"vfCount": 8, "mtu": 9000, "driver": "vfio-pci", "rdma": False}, {"vendorIDs": ["0x15b3"]}
    assert settings_of(fragment)["sriov"] == [
        common | {"pfs": [vendor | {"ifNames": ["ens1", "ens2"]}], "indexes": ["0-3"]},
        common | {"pfs": [vendor | {"ifNames": ["ens3"]}]},
    ]
    assert fragment["spec"]["nodeSelector"] == {"matchLabels": {"rack": "7"}}
    assert fragment["spec"]["spec"]["pools"][0]["attributes"] == {"resourceName": {"value": "fast"}}


def test_externally_managed_vfs_are_not_created():
    [group] = settings_of(last(policy(externallyManaged=True, isRdma=True)).objects[0])["sriov"]
    assert group == {"pfs": [{"vendorIDs": ["0x8086"]}], "rdma": True, "driver": "kernel"}


@pytest.mark.parametrize(
    ("body", "notes"),
    [
        (policy(), 0),
        (policy(externallyManaged=True), 1),
        (config_map(*({"resourceName": name, "selectors": {"pfNames": [name]}} for name in ("ens1", "ens2"))), 1),
        (definition({"type": "sriov", "deviceID": "0000:3b:02.0"}), 1),
        (FAST, 0),
    ],
)
def test_a_host_that_creates_the_vfs_is_told_to_set_their_pf_up(body, notes):
    assert sum("must also set their PF up" in note.message for note in last(body).notes) == notes


@pytest.mark.parametrize("kind", ["SriovNetwork", "SriovIBNetwork"])
@pytest.mark.parametrize(("state", "notes"), [("enable", 1), ("auto", 0)])
def test_a_forced_link_state_gets_the_advice_to_tolerate_the_taint_but_no_toleration(kind, state, notes):
    network = manifest(kind, "vfs", spec={"resourceName": "fast", "linkState": state})
    advice = [note.message for note in last(network).notes if "/unhealthy, operator: Exists" in note.message]
    assert ["admits VFs that are broken" in message for message in advice] == [True] * notes

    template, _ = last(network, pod("vfs")).objects
    assert "tolerations" not in json.dumps(template)


@pytest.mark.parametrize(("addresses", "notes"), [([], 1), (["0000:00:05.0"], 0)])
def test_a_virtio_resource_matches_the_driver_of_the_link_and_should_list_addresses(addresses, notes):
    selectors = {"drivers": ["virtio-pci"], "pciAddresses": addresses}
    result = last(config_map({"resourceName": "a", "selectors": selectors}))
    [nics] = settings_of(result.objects[0])["netdev"]
    assert nics["drivers"] == ["virtio-pci", "virtio_net"]
    assert sum("NICs in pciAddresses" in note.message for note in result.notes) == notes


def test_the_device_plugin_s_resources_keep_their_order_and_take_nics_without_a_pf():
    first = {"resourceName": "a", "selectors": [{"rootDevices": ["3b:00.0#1,4-5"]}]}
    second = {"resourceName": "b", "resourcePrefix": "example.com", "selectors": {"drivers": ["ena"]}}
    one, two = last(config_map(first, second)).objects
    pfs = [{"pciAddrs": ["0000:3b:00.0"]}]
    assert settings_of(one) == {"sriov": [{"pfs": pfs, "indexes": ["1", "4-5"], "rdma": False}]}
    assert settings_of(two) == {
        "sriov": [{"selectors": [{"drivers": ["ena"]}], "priority": 1, "rdma": False}],
        "netdev": [{"drivers": ["ena"], "standalone": True, "rdma": False}],
    }
    assert two["spec"]["spec"]["pools"][0]["attributes"]["resourcePrefix"] == {"value": "example.com"}


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (policy(eSwitchMode="switchdev", vdpaType="vhost"), ["spec.eSwitchMode", "spec.vdpaType"]),
        (policy(nicSelector={"pfNames": ["ens1#3-1"]}), ["spec.nicSelector.pfNames", "spec.nicSelector"]),
        (policy(nodeSelector={"capable": True}), ["spec.nodeSelector"]),
        (config_map({"resourceName": "a", "deviceType": "accelerator"}), ["resourceList[0].deviceType"]),
        (
            config_map({"resourceName": "a", "selectors": {"drivers": ["igb_uio"]}}),
            ["resourceList[0].selectors.drivers"],
        ),
    ],
)
def test_a_resource_that_cannot_be_translated_names_the_key(body, expected):
    assert paths(last(body).errors) == expected


def test_an_sriov_network_becomes_the_class_of_its_namespace_with_the_prefix_that_pods_use():
    spec = {"resourceName": "fast", "networkNamespace": "apps", "trust": True}
    spec["metaPlugins"] = '{"type": "rdma"}, {"type": "tuning", "mtu": 4000}'
    user = pod("vfs", {"name": "app", "resources": {"limits": {"nvidia.com/fast": 1}}})
    [found] = last(user, manifest("SriovNetwork", "vfs", "operator", spec=spec)).objects
    expected = {"resourceName": "nvidia.com/fast", "vlan": 0, "trust": True, "mtu": 4000}
    assert found["metadata"]["name"] == "multus.apps.vfs"
    assert found["spec"]["config"][0]["opaque"]["parameters"].items() >= expected.items()


@pytest.mark.parametrize(("extra", "code"), [([BLUE], 0), ([OVERLAY], 1)])
def test_the_command_prints_every_object_once_and_fails_unless_all_are_translated(extra, code):
    result = run("-f", "-", given=[pod("blue"), SERVICE, BLUE, *extra])
    printed = list(documents.parse(result.stdout_bytes))
    kinds = ["ResourceClaimTemplate", "Pod", "Service", "ConfigFragment", "DeviceClass"]
    assert [each["kind"] for each in printed[:5]] == kinds
    assert (printed[2], printed[5:], result.exit_code) == (SERVICE, [OVERLAY] * code, code)
    assert ("apps/overlay: type: flannel" in result.stderr) == bool(code)


def test_input_without_anything_of_multus_is_an_error():
    with pytest.raises(DragomanError, match="only Service"):
        run("-f", "-", given=[SERVICE])


@pytest.mark.parametrize(("networks", "notes"), [("blue", 1), ("other, apps/blue", 1), ("shop/blue", 0)])
def test_a_policy_stays_as_it_is_because_the_class_reports_its_definition(networks, notes):
    policy = manifest("MultiNetworkPolicy", apiVersion="k8s.cni.cncf.io/v1beta1")
    policy["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/policy-for": networks}
    result = last(BLUE, policy)
    assert (result.objects, result.errors) == ([policy], ())
    assert ["DeviceClass multus.apps.blue" in each.message for each in result.notes] == [True] * notes
    (config,) = last(BLUE).objects[-1]["spec"]["config"]
    assert config["opaque"]["parameters"]["reportAs"]["name"] == "apps/blue"


def test_a_policy_gets_the_version_that_is_served_if_its_own_has_the_same_fields():
    served, same, unknown = (
        manifest("MultiNetworkPolicy", apiVersion=f"k8s.cni.cncf.io/{each}") for each in ("v1beta1", "v1beta2", "v1")
    )
    assert (last(same).objects, paths(last(same).notes)) == ([served], ["apiVersion"])
    assert paths(last(unknown).errors) == ["apiVersion"]
