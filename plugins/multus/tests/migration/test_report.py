"""``dragoman multus convert`` on a cluster."""

import json
import shlex

import pytest

from dragoman_kit import documents
from dragoman_kit.networks import STATUS_ANNOTATION
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from plugins.multus.tests.definitions import MACVLAN, definition, ipam, manifest, pod, template
from plugins.multus.tests.migration.report_command import programs, report, run

BLUE, OVERLAY = definition(MACVLAN), definition({"type": "flannel"}, name="overlay")
RESOURCE = "example.com/fast"
FAST, FASTER = (definition({"type": "sriov"}, name=name, resource=RESOURCE) for name in ("fast", "faster"))
KEYS = [f"multus.apps.{name}.deviceclass.resource.k8s.io/devices" for name in ("fast", "faster")]
STORAGE_NETWORK = manifest("Setting", "storage-network", "longhorn-system", value="apps/blue")
NEW_PODS = {"operations": ["CREATE"], "apiGroups": [""], "resources": ["pods"]}


def workload(name, image="example.com/app:1"):
    return [manifest("Workload", name, "system", spec={"template": {"spec": {"containers": [{"image": image}]}}})]


def webhooks(name, **rule):
    return [manifest("Webhooks", name, None, webhooks=[{"name": f"{name}.example.com", "rules": [NEW_PODS | rule]}])]


def policies(*keys):
    return [manifest("Policy", spec={"validations": [{"expression": f"'{key}' in annotations"} for key in keys]})]


def quota(amount, namespace="apps", **spec):
    return manifest("ResourceQuota", "vfs", namespace, spec={"hard": {f"requests.{RESOURCE}": amount}, **spec})


def test_each_workload_is_listed_once_with_what_blocks_it():
    owned = manifest("Pod", "web-1", **template("blue"))
    owned["metadata"]["ownerReferences"] = [{"kind": "ReplicaSet"}]
    collections = {
        "definitions": [BLUE, OVERLAY],
        "deployments": [manifest("Deployment", spec={"template": template("blue")})],
        "pods": [owned, pod("overlay"), manifest("Pod", "plain", spec={"containers": []})],
    }
    assert [(row["kind"], row["name"], row["canMove"]) for row in report(**collections)] == [
        ("NetworkAttachmentDefinition", "blue", True),
        ("NetworkAttachmentDefinition", "overlay", False),
        ("Deployment", "web", True),
        ("Pod", "web", False),
    ]
    assert "2 of 4 objects can move" in run(**collections).stdout
    assert (run(**collections).exit_code, run("-n", "other", **collections).exit_code) == (1, 0)


@pytest.mark.parametrize(
    ("plural", "kind"),
    [
        ("jobs", "Job"),
        ("events", "Event"),
        ("resourcequotas", "ResourceQuota"),
        ("mutatingwebhookconfigurations", "MutatingWebhookConfiguration"),
        ("settings", "Setting"),
    ],
)
def test_a_missing_right_makes_the_report_incomplete(plural, kind):
    result = run(definitions=[FAST], **{plural: 403})
    message = f"Error: you may not list {kind} objects, so the report is incomplete\n"
    assert (result.exit_code, result.stderr) == (1, message)


def test_a_kind_that_is_not_installed_needs_no_right():
    result = run(definitions=[BLUE], nodepools=403)
    assert (result.exit_code, result.stderr) == (0, "")


def test_the_report_follows_the_controller_s_rules():
    refused, ready = definition(MACVLAN, name="refused"), definition(MACVLAN, name="ready")
    refused["metadata"]["annotations"] = {STATUS_ANNOTATION: "Refused: no rule"}
    ready["metadata"]["annotations"] = {STATUS_ANNOTATION: "Ready"}
    definitions = [refused, ready, definition(MACVLAN, namespace="default"), BLUE]
    rows = report(definitions=definitions, pods=[pod("refused"), pod("gone")])
    errors = [["Refused: no rule"], [], [], [], ["apps/refused is refused"], ["apps/gone does not exist"]]
    assert [row["errors"] for row in rows] == errors
    assert [len(row["notes"]) for row in rows] == [0, 0, 0, 1, 0, 0]
    assert 'multus.rules.apps={"parents":["eth1"]}' in rows[3]["notes"][0]


def test_the_advised_rule_allows_all_networks_of_a_namespace_and_their_users():
    red = definition(MACVLAN | {"master": "eth2"}, name="red")
    guest = manifest("Pod", "db", "bank", **template("apps/blue"))
    blue_row, red_row, fast_row, *_ = report(definitions=[BLUE, red, FAST], pods=[guest, pod("red")])

    [advice] = blue_row["notes"]
    rule = json.loads(shlex.split(advice)[-1].removeprefix("multus.rules.apps="))
    assert rule == {"parents": ["eth1", "eth2"], "resources": [RESOURCE], "usableBy": ["bank"]}
    assert red_row["notes"] == [advice]
    assert fast_row["notes"][:2] == [f"needs {RESOURCE} in the chart value multus.resources", advice]


def test_the_api_servers_record_of_the_annotation_is_no_misspelling():
    stored = pod("blue")
    fields = {"f:metadata": {"f:annotations": {f"f:{NETWORKS_ANNOTATION}": {}}}}
    stored["metadata"]["managedFields"] = [{"manager": "kubectl", "fieldsV1": fields}]

    assert report(definitions=[BLUE], pods=[stored])[1]["notes"] == []


@pytest.mark.parametrize(
    ("annotation", "events", "errors"),
    [
        (None, [("a", 2, "Refused: no rule"), ("a", 1, "Ready"), ("a", 3, "Synced")], ["Refused: no rule"]),
        (None, [("a", 2, "Ready"), ("a", 1, "Refused: no rule")], []),
        (None, [("of a deleted definition", 1, "Refused: no rule")], []),
        ({STATUS_ANNOTATION: "Ready"}, [("a", 1, "Refused: no rule")], []),
    ],
)
def test_without_the_annotation_the_newest_event_has_the_status(annotation, events, errors):
    body = BLUE | {"metadata": BLUE["metadata"] | {"uid": "a", "annotations": annotation}}
    stored = [
        manifest("Event", involvedObject={"kind": BLUE["kind"], "uid": uid}, message=message)
        | {"lastTimestamp": f"2026-01-01T00:00:0{second}Z"}
        for uid, second, message in events
    ]
    [row] = report(definitions=[body], events=stored)
    assert row["errors"] == errors


GENERATED = BLUE | {"metadata": BLUE["metadata"] | {"annotations": {"sriovnetwork.openshift.io/owner-ref": "a"}}}


@pytest.mark.parametrize(
    ("collections", "program", "can_move", "advice"),
    [
        ({"sriovoperatorconfigs": [manifest("Config")]}, "SR-IOV operator", True, "Exclude a node"),
        ({"definitions": [GENERATED]}, "SR-IOV operator", True, "an event"),
        ({"settings": [STORAGE_NETWORK]}, "Longhorn", False, "still needs Multus"),
        ({"settings": [STORAGE_NETWORK | {"value": ""}]}, "Longhorn", True, "nothing to do"),
        ({"daemonsets": workload("longhorn-manager")}, "Longhorn", True, "nothing to do"),
        ({"kubevirts": [manifest("KubeVirt")]}, "KubeVirt", True, "restart the VM"),
        ({"deployments": workload("virt-controller")}, "KubeVirt", True, "NetworkChangeNeedsNewPod"),
        ({"deployments": workload("a", "example.com/cluster-autoscaler:v1")}, "Cluster Autoscaler", True, "size of 1"),
        ({"configmaps": [manifest("Map", "cluster-autoscaler-status")]}, "Cluster Autoscaler", True, "from zero"),
        ({"deployments": workload("a", "example.com/karpenter/controller:1")}, "Karpenter", True, "static NodePool"),
        ({"nodepools": [manifest("NodePool")]}, "Karpenter", True, "adds no node"),
        ({"multi_networkpolicies": [manifest("Policy")]}, "multi-networkpolicy", True, "Dragoman enforces"),
        ({"daemonsets": workload("multi-networkpolicy-ds")}, "multi-networkpolicy", True, "Dragoman enforces"),
        (
            {"mutatingwebhookconfigurations": webhooks("network-resources-injector-config")},
            "network-resources-injector",
            True,
            "/etc/podnetinfo",
        ),
        (
            {"mutatingwebhookconfigurations": webhooks("mesh", operations=["*"], apiGroups=["*"], resources=["*"])},
            "Mutating webhooks",
            True,
            "is refused",
        ),
        ({"validatingwebhookconfigurations": webhooks("rules")}, "Validating webhooks and policies", True, "both keys"),
        (
            {"validatingadmissionpolicies": policies(NETWORKS_ANNOTATION)},
            "Validating webhooks and policies",
            True,
            "both keys",
        ),
    ],
)
def test_another_program_is_named_with_what_to_do(collections, program, can_move, advice):
    [row] = programs(**collections)
    assert (row["program"], row["canMove"]) == (program, can_move)
    assert advice in " ".join(row["errors"] + row["notes"])
    result = run(**collections)
    paragraph = result.stdout[result.stdout.index(f"\n{program}") :]
    assert advice in " ".join(paragraph.split())
    assert max(map(len, paragraph.splitlines())) <= 80
    assert result.exit_code == (0 if can_move else 1)


def test_programs_that_do_not_touch_networks_are_not_named():
    found = programs(
        definitions=[BLUE],
        deployments=workload("dns-autoscaler", "example.com/cluster-proportional-autoscaler:1"),
        configmaps=[manifest("ConfigMap")],
        resourcequotas=[quota("1")],
        mutatingwebhookconfigurations=webhooks("a", resources=["services"]) + webhooks("b", operations=["DELETE"]),
        validatingadmissionpolicies=policies("other") + policies(NETWORKS_ANNOTATION, "multus.dragoman.dev/networks"),
    )
    assert found == []


def test_one_namespace_is_not_blocked_by_others_but_learns_of_the_cluster_s_programs():
    collections = {
        "definitions": [FAST],
        "settings": [STORAGE_NETWORK],
        "multi_networkpolicies": [manifest("Policy")],
        "resourcequotas": [quota("1")],
        "deployments": workload("karpenter"),
    }
    assert [row["program"] for row in programs("-n", "shop", **collections)] == ["Karpenter"]
    assert [run("-n", name, **collections).exit_code for name in ("shop", "apps", "longhorn-system")] == [0, 1, 1]


def test_longhorn_s_pods_still_need_multus():
    _, row = report(definitions=[BLUE], pods=[pod("blue@lhnet1")])
    assert (row["kind"], row["canMove"]) == ("Pod", False)
    assert "still needs Multus" in row["errors"][0]


@pytest.mark.parametrize(
    ("sections", "expected"),
    [
        ([{}, {}, {"range": "10.1.0.0/24"}], [("n0", True, "one range")]),
        ([{}, {"range": "10.0.0.0/16", "network_name": "other"}], [("n0", True, "one range")]),
        ([{"range": "10.1.0.0/24"}, {"node_slice_size": "/28"}], [("n1", True, "Leave enable_overlapping_ranges on")]),
        ([{}, {"range": "10.1.0.0/24"}, {"range": "10.0.0.0/16"}], [("n0", True, "Leave"), ("n2", True, "Leave")]),
        ([{"node_slice_size": "/28", "enable_overlapping_ranges": False}], [("n0", False, "a second time")]),
    ],
)
def test_whereabouts_networks_with_several_ip_pools_are_named(sections, expected):
    configs = [ipam("whereabouts", **{"range": "10.0.0.0/24"} | each) for each in sections]
    rows = programs(definitions=[definition(each, name=f"n{index}") for index, each in enumerate(configs)])
    assert [(row["name"], row["canMove"]) for row in rows] == [each[:2] for each in expected]
    assert all(each[2] in str(row) for row, each in zip(rows, expected, strict=True))


def test_a_quota_blocks_the_move_until_the_printed_replacement_is_applied():
    refused = FASTER | {"metadata": FASTER["metadata"] | {"annotations": FASTER["metadata"]["annotations"].copy()}}
    refused["metadata"]["annotations"][STATUS_ANNOTATION] = "Refused: add it to multus.resources"
    cluster = {"definitions": [BLUE, FAST, refused], "resourcequotas": [quota("4"), quota("0", "tenant")]}
    result = run("--quotas", **cluster)
    printed = list(documents.parse(result.stdout_bytes))
    assert [(each["metadata"]["namespace"], each["spec"]["hard"]) for each in printed] == [
        ("apps", dict.fromkeys(KEYS, "4")),
        ("tenant", dict.fromkeys(KEYS, "0")),
    ]
    assert (result.exit_code, result.stdout in run(**cluster).stdout) == (0, True)
    rows = programs(**cluster)
    assert [(row["canMove"], *row["replacements"]) for row in rows] == [(False, each) for each in printed]
    assert ["4 on each of 2 networks" in str(row["notes"]) for row in rows] == [True, False]

    cluster["resourcequotas"] += printed
    assert [row["canMove"] for row in programs(**cluster)] == [True, True]
    assert run("--quotas", **cluster).stdout.strip() == ""


def test_the_replacement_for_a_new_definition_keeps_the_amounts_of_the_others():
    [earlier] = programs(definitions=[FAST], resourcequotas=[quota("4")])[0]["replacements"]
    earlier["spec"]["hard"][KEYS[0]] = "1"
    [row] = programs(definitions=[FAST, FASTER], resourcequotas=[quota("4"), earlier])
    assert row["replacements"] == [earlier | {"spec": {"hard": {KEYS[0]: "1", KEYS[1]: "4"}}}]


@pytest.mark.parametrize(("scopes", "can_move"), [([], True), (["NotTerminating"], False)])
def test_a_class_with_the_extended_resource_s_name_is_charged_to_a_quota_without_scopes(scopes, can_move):
    classes = [manifest("DeviceClass", "multus.apps.fast", None, spec={"extendedResourceName": RESOURCE})]
    [row] = programs(definitions=[FAST], resourcequotas=[quota("1", scopes=scopes)], deviceclasses=classes)
    assert (row["canMove"], "the whole namespace" in str(row["notes"])) == (can_move, not can_move)


def test_a_pod_with_two_charged_classes_of_one_resource_still_gets_a_replacement():
    spec = {"extendedResourceName": RESOURCE}
    classes = [manifest("DeviceClass", f"multus.apps.{name}", None, spec=spec) for name in ("fast", "faster")]
    [row] = programs(definitions=[FAST, FASTER], resourcequotas=[quota("2")], deviceclasses=classes)
    assert (row["canMove"], [list(each["spec"]["hard"]) for each in row["replacements"]]) == (True, [KEYS])


def test_what_multus_and_the_device_plugin_do_unasked_is_named_in_a_cluster_and_in_files(tmp_path):
    settings = json.dumps({"defaultNetworks": ["storage"], "namespaceIsolation": False})
    config_maps = [
        manifest("ConfigMap", "multus-daemon-config", data={"daemon-config.json": settings, "start.sh": "exit"}),
        manifest("ConfigMap", "sriovdp-config", data={"config.json": '{"resourceList": []}'}),
    ]
    daemon = manifest(
        "DaemonSet", "kube-multus-ds", spec={"template": template("", {"args": ["--namespace-isolation=true"]})}
    )
    (file := tmp_path / "all.yaml").write_text("\n---\n".join(map(documents.to_yaml, [*config_maps, daemon])))
    for result in (run(configmaps=config_maps, daemonsets=[daemon]), run("-f", str(file))):
        for words in ('defaultNetworks is ["storage"]', "--namespace-isolation:", "Without the device plugin"):
            assert words in result.output
        assert ("namespaceIsolation is" in result.output, result.exit_code) == (False, 0)


@pytest.mark.parametrize(("resource", "kinds"), [(RESOURCE, ["Pod"]), ("example.com/gpu", [])])
def test_a_pod_that_takes_a_vf_without_a_network_is_listed(resource, kinds):
    rows = report(definitions=[FAST], pods=[pod("", {"resources": {"limits": {resource: "1"}}})])
    assert [row["kind"] for row in rows[1:]] == kinds


def test_a_claim_of_another_network_driver_is_found_through_its_class():
    selector = {"cel": {"expression": 'device.driver == "sriovnetwork.k8snetworkplumbingwg.io"'}}
    devices = {"requests": [{"name": "vf", "exactly": {"deviceClassName": "vfs"}}]}
    _, row = report(
        definitions=[FAST],
        pods=[pod("fast", resourceClaims=[{"name": "old", "resourceClaimTemplateName": "vf"}])],
        resourceclaimtemplates=[manifest("ResourceClaimTemplate", "vf", spec={"spec": {"devices": devices}})],
        deviceclasses=[manifest("DeviceClass", "vfs", None, spec={"selectors": [selector]})],
    )
    assert "claim old already gets a device from sriovnetwork" in row["notes"][0]
