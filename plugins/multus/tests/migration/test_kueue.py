"""What ``dragoman multus convert`` reports about Kueue."""

import json

import pytest
import yaml
from click.testing import CliRunner

from dragoman_multus._command import command
from plugins.multus.tests.definitions import MACVLAN, definition, manifest, pod, template
from plugins.multus.tests.migration.report_command import programs, report, run

LINKS, VFS = "dragoman.dev/links", "example.com/fast"
BLUE, FAST = definition(MACVLAN), definition({"type": "sriov"}, name="fast", resource=VFS)
KUEUE = "kueue.x-k8s.io/v1beta2"
GPUS = {"name": "example.com/gpu", "deviceClassNames": ["gpu.example.com"]}
MAPPED = {"name": LINKS, "deviceClassNames": ["multus.apps.blue"]}


def queued(body):
    return body | {"metadata": body["metadata"] | {"labels": {"kueue.x-k8s.io/queue-name": "team"}}}


def config_map(*mappings, name="kueue-manager-config", **resources):
    config = {"apiVersion": f"config.{KUEUE}", "resources": {"deviceClassMappings": mappings, **resources}}
    return manifest("ConfigMap", name, "system", data={"controller_manager_config.yaml": json.dumps(config)})


def cluster_queue(name, resource):
    spec = {"resourceGroups": [{"flavors": [{"resources": [{"name": resource, "nominalQuota": 4}]}]}]}
    return manifest("ClusterQueue", name, None, apiVersion=KUEUE, spec=spec)


def convert(*objects):
    """Return the notes, and the classes by their mapped name."""
    result = CliRunner().invoke(command(None), ["convert", "-f-"], json.dumps(objects), catch_exceptions=False)
    assert result.exit_code == 0, result.stderr
    notes, _, text = result.stderr.partition("controller_manager_config.yaml:\n")
    mappings = yaml.safe_load(text)["resources"]["deviceClassMappings"] if text else []
    return notes, {each["name"]: each["deviceClassNames"] for each in mappings}


@pytest.mark.parametrize(
    "objects",
    [
        [queued(pod("blue"))],
        [queued(manifest("Job", spec={"template": template("blue")}))],
        [manifest("Deployment", spec={"template": queued(template("blue"))})],
        [pod("blue"), manifest("LocalQueue", "default", apiVersion=KUEUE)],
    ],
)
def test_a_queued_workload_gets_the_mappings_and_the_other_steps(objects):
    notes, mappings = convert(BLUE, *objects)
    assert mappings == {LINKS: ["multus.apps.blue"]}
    for words in (f"In a queue: {objects[0]['kind']} apps/web", "restart", f"quota for {LINKS}", "always refuses"):
        assert words in notes


def test_without_a_queue_kueue_is_not_mentioned():
    assert convert(BLUE, pod("blue")) == ("", {})


def test_vfs_keep_their_resource_and_the_class_of_a_node_selector_is_mapped():
    zoned = definition(MACVLAN, name="zoned", annotations={"k8s.v1.cni.cncf.io/nodeSelector": "zone=a"})
    _, mappings = convert(BLUE, FAST, zoned, queued(pod("fast,zoned")))
    assert mappings[VFS] == ["multus.apps.fast"]
    assert [each.partition("-")[0] for each in mappings[LINKS]] == ["multus.apps.zoned", "multus.nodes"]


def test_the_mappings_stay_within_the_limits_and_prefer_networks_in_use():
    existing = [{"name": f"example.com/r{n}", "deviceClassNames": [f"c{n}"]} for n in range(14)]
    networks = [definition(MACVLAN, name=name) for name in ("x" * 52, *(f"n{n}" for n in range(17)))]
    notes, mappings = convert(*networks, config_map(*existing), queued(pod("n16")))
    assert [len(each) for each in mappings.values()] == [1] * 14 + [8, 8]
    assert mappings[LINKS][0] == "multus.apps.n16"
    assert "no room for multus.apps.n15." in notes
    assert f"shorter name in place of multus.apps.{'x' * 52}." in notes


def test_a_bond_of_vfs_is_named():
    links = [{"name": "net1"}, {"name": "net2"}]
    bond = {"type": "bond", "mode": "active-backup", "failOverMac": 1, "miimon": "100", "linksInContainer": True}
    notes, _ = convert(FAST, definition(bond | {"links": links}, name="bond"), queued(pod("fast,fast,bond")))
    assert "Pod apps/web has a bond of VFs" in notes


def test_only_missing_mappings_and_quotas_are_asked_for():
    queues = cluster_queue("ready", LINKS), cluster_queue("bare", "cpu")
    notes, mappings = convert(BLUE, config_map(MAPPED), *queues)
    assert (mappings, "ClusterQueue bare needs" in notes, "ClusterQueue ready" in notes) == ({}, True, False)
    assert "a quota" not in convert(BLUE, config_map(MAPPED, quotaCheckStrategy="IgnoreUndeclared"), *queues)[0]


def test_a_malformed_configuration_is_not_to_be_replaced():
    assert "merge the mappings" in convert(BLUE, config_map({"name": 1}))[0]


def test_the_report_extends_the_configuration_that_kueue_mounts():
    spec = {"containers": [{"image": "example.com/kueue:1"}], "volumes": [{"configMap": {"name": "batch"}}]}
    cluster = {
        "definitions": [BLUE],
        "deployments": [manifest("Deployment", "batch", "system", spec={"template": {"spec": spec}})],
        "configmaps": [config_map(GPUS, name="batch")],
        "clusterqueues": 403,
    }
    (row,) = programs(**cluster)
    assert (row["program"], row["deviceClassMappings"]) == ("Kueue", [GPUS, MAPPED])
    result = run(**cluster)
    assert result.exit_code == 0
    assert yaml.safe_load(result.stdout.split("\n\n")[-1]) == {"resources": {"deviceClassMappings": [GPUS, MAPPED]}}


@pytest.mark.parametrize(("version", "listed"), [("batch/v1", False), ("batch.volcano.sh/v1alpha1", True)])
def test_the_report_has_the_pods_of_a_job_that_it_does_not_list(version, listed):
    owned = pod("blue")
    owned["metadata"]["ownerReferences"] = [{"apiVersion": version, "kind": "Job", "name": "train"}]
    assert ("Pod" in [row["kind"] for row in report(definitions=[BLUE], pods=[owned])]) is listed


@pytest.mark.parametrize(
    ("network", "resources", "advised"),
    [
        (FAST, {"excludeResourcePrefixes": ["example.com/"]}, True),
        (FAST, {"excludeResourcePrefixes": ["numa.dragoman.dev"]}, False),
        (FAST, {"quotaCheckStrategy": "IgnoreUndeclared"}, False),
        (BLUE, {}, False),
    ],
)
def test_numa_tokens_are_to_be_excluded_where_kueue_would_count_them(network, resources, advised):
    notes, _ = convert(network, config_map(**resources))
    assert ("add numa.dragoman.dev/ to resources.excludeResourcePrefixes" in notes) is advised


def test_the_count_of_vfs_is_mapped_apart_from_their_quota():
    given = json.dumps([FAST, queued(pod("fast,fast,fast"))])
    printed = CliRunner().invoke(command(None), ["convert", "-f-", "--count-vfs"], given).stderr
    assert yaml.safe_load(printed.partition("config.yaml:\n")[2])["resources"]["deviceClassMappings"] == [
        {"name": VFS, "deviceClassNames": ["multus.apps.fast"]},
        {"name": "dragoman.dev/vf-count", "deviceClassNames": ["multus.vf-count"]},
    ]


def test_topology_aware_scheduling_is_named_for_a_flavor_or_a_job_that_uses_it():
    warning = f"never admits a Job whose template has a limit for {VFS}"
    flavor = manifest("ResourceFlavor", "racks", None, apiVersion=KUEUE, spec={"topologyName": "racks"})
    job = queued(manifest("Job", spec={"template": template("fast")}))
    assert warning not in convert(FAST, job)[0]
    assert warning in convert(FAST, flavor)[0]
    job["spec"]["template"]["metadata"]["annotations"]["kueue.x-k8s.io/podset-required-topology"] = "rack"
    assert warning in convert(FAST, job)[0]


def test_the_advice_to_count_vfs_names_the_quota_that_must_come_first():
    notes, _ = convert(FAST, queued(pod("fast")))
    (advice,) = [line for line in notes.splitlines() if "countVfs=always" in line]
    assert advice.index("quota") < advice.index("restart") < advice.index("countVfs=always")


def test_a_report_that_cuts_its_notes_still_names_kueue():
    rails = [definition({"type": "sriov"}, name=f"rail{n}", resource=f"example.com/rail{n}") for n in range(8)]
    result = CliRunner().invoke(
        command(None), ["convert", "--report", "-f-"], json.dumps([*rails, queued(pod("rail0"))])
    )
    assert "more notes" in result.stdout
    assert "Kueue must know" in result.stdout
