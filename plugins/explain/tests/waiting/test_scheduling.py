"""Several subjects in one cluster, the order of reasons, and manifests as people write them."""

import json

import pytest
import yaml

from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    explained,
    held,
    node,
    pod,
    request,
    run,
    save,
    slice_,
    template,
)

ONE = [device_class(), slice_(device("d1")), template()]
OWN = {"name": "a", "resourceClaimTemplateName": "nics"}
FITS = "would be allocated"


def answers(tmp_path, cluster, *subjects):
    files = save(tmp_path / "app.yaml", *subjects), "-f", save(tmp_path / "dump.yaml", *cluster)
    found = json.loads(run(*files, "-o", "json").stdout)
    assert yaml.safe_load(run(*files, "-o", "yaml").stdout) == found
    return [(each["name"], each["state"]) for each in found["subjects"]]


def created(name, day):
    return pod(name, OWN) | {"metadata": {"name": name, "creationTimestamp": f"2026-01-0{day}T00:00:00Z"}}


def limited(name, resource="deviceclass.resource.kubernetes.io/nic"):
    return pod(name, containers=[{"name": "c", "resources": {"limits": {resource: 1}}}])


HIGH = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 9}


@pytest.mark.parametrize(
    "subjects",
    [
        [pod("wins", OWN), pod("loses", OWN)],
        [created("loses", 2), created("wins", 1)],
        [created("loses", 1), pod("wins", OWN, priority=1)],
        [pod("loses", OWN), pod("wins", OWN, priorityClassName="high"), HIGH],
        [claim("loses"), pod("wins", OWN)],
        [claim("wins"), claim("loses")],
        [limited("wins"), limited("loses")],
    ],
)
def test_the_last_device_goes_to_the_first_in_scheduling_order(subjects, tmp_path):
    assert answers(tmp_path, ONE, *subjects) == [("wins", FITS), ("loses", "stuck")]


def test_pods_that_share_a_claim_do_not_compete_with_it(tmp_path):
    shared = {"name": "a", "resourceClaimName": "mine"}
    found = answers(tmp_path, ONE, claim(), pod("a", shared), pod("b", shared))
    assert found == [("a", FITS), ("b", FITS), ("mine", FITS)]


def test_replicas_of_a_deployment_compete(tmp_path):
    spec = {"replicas": 2, "template": {"spec": pod("web", OWN)["spec"]}}
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}
    assert answers(tmp_path, ONE, deployment) == [("web-0", FITS), ("web-1", "stuck")]


def test_a_manifest_does_not_compete_with_the_pod_that_it_replaces(tmp_path):
    cluster = [*ONE, pod("web"), held("web-a", "d1", users=[{"resource": "pods", "name": "web", "uid": "uid-web"}])]
    assert answers(tmp_path, cluster, pod("web", OWN) | {"metadata": {"name": "web"}}) == [("web", FITS)]


@pytest.mark.parametrize(
    ("subject", "reason"),
    [
        (pod("web", OWN, nodeSelector={"zone": "west"}), "needs the label zone=west"),
        (pod("web", OWN, schedulingGates=[{"name": "quota"}]), "scheduling gates: quota"),
        (pod("web", {"name": "a", "resourceClaimName": "nics"}), "did you mean ResourceClaimTemplate default/nics"),
        (pod("web", {"name": "a", "source": {}}), "source was removed in Kubernetes 1.31"),
        (limited("web", "example.com/nic"), "example.com/nic, which no device class provides"),
        (claim("mine", request(deviceClassName="nics")), "did you mean nic?"),
        (claim("mine", request(selector=[])), "did you mean selectors?"),
    ],
)
def test_a_mistake_in_a_manifest_is_named(subject, reason, tmp_path):
    east = node(zone="east") | {"status": {"allocatable": {"cpu": "4"}}}
    result = run(save(tmp_path / "app.yaml", subject), "-f", save(tmp_path / "dump.yaml", east, *ONE))
    assert reason in result.stdout
    assert result.exit_code == 3


def selecting(name, test):
    return request(name, selectors=[{"cel": {"expression": f'device.attributes["{DRIVER}"].{test}'}}])


BUSY = [
    device_class(),
    slice_(*(device(f"d{n}", attributes={"numa": {"int": n}}) for n in (0, 1))),
    held("x", "d0", "d1"),
]


@pytest.mark.parametrize(
    ("wanted", "reason"),
    [
        (claim("mine", selecting("r", "numa == 7")), "no device matches the selector"),
        (claim("mine", request("a"), selecting("b", "numa == 7")), "request b wants"),
        (claim("mine", selecting("r", "nuna == 0")), "no such key: nuna"),
        (claim("mine", request(count=3)), "wants 3 devices of class nic, 2 of 2 fit"),
        (claim("mine", request(count=2), constraints=[{"matchAttribute": f"{DRIVER}/numa"}]), "constraint #0"),
    ],
)
def test_what_waiting_will_not_cure_comes_before_devices_in_use(wanted, reason, tmp_path):
    report, _ = explained(tmp_path, "claim/mine", *BUSY, wanted)
    assert reason in report["text"]
    assert "in use" not in report["text"]
    assert report["nodes"][0]["permanent"]


def test_only_matching_devices_count_as_in_use_and_near_misses_show_their_values(tmp_path):
    dump = save(tmp_path / "dump.yaml", *BUSY, claim("mine", selecting("r", "numa == 1")))
    shown = run("-f", dump).stdout
    assert "1 in use, 1 rejected by the request's selector" in shown
    assert "with numa = 0" in shown
    assert "(it has numa = 0)" in run("-f", dump, "--details").stdout


def test_nodes_that_differ_only_in_their_pools_name_are_shown_once(tmp_path):
    tainted = device("d1", taints=[{"key": "k", "effect": "NoSchedule"}])
    slices = [slice_(tainted, name=n, of=n, pool={"name": n, "resourceSliceCount": 1}) for n in ("a", "b", "c")]
    shown = run("-f", save(tmp_path / "dump.yaml", device_class(), *slices, claim())).stdout
    assert shown.count("d1: taint k") == 1
    assert shown.endswith("the same on nodes b, c\n")


def test_v1alpha3_keeps_attributes_and_capacities(tmp_path):
    old = slice_(device("d1", basic={"attributes": {"numa": {"int": 1}}, "capacity": {"bw": "40G"}}))
    test = f'numa == 1 && device.capacity["{DRIVER}"].bw == quantity("40G")'
    wanted = claim("mine", {"name": "r", **selecting("r", test)["exactly"]})
    objects = [each | {"apiVersion": "resource.k8s.io/v1alpha3"} for each in (device_class(), old, wanted)]
    assert explained(tmp_path, "claim/mine", *objects)[0]["state"] == FITS


@pytest.mark.parametrize(
    ("version", "fields"),
    [
        ("resource.k8s.io/v1alpha2", {}),
        ("resources.k8s.io/v1", {}),
        ("resource.k8s.io/v1", {"basic": {}}),
        ("resource.k8s.io/v1beta1", {"attributes": {}}),
    ],
)
def test_a_slice_that_would_be_misread_is_refused_by_its_version(version, fields, tmp_path):
    result = run("-f", save(tmp_path / "dump.yaml", claim(), slice_(device("d1", **fields)) | {"apiVersion": version}))
    assert (result.exit_code, version in str(result.exception)) == (1, True)


def test_a_null_capacity_request_takes_nothing(tmp_path):
    shared = slice_(device("d1", allowMultipleAllocations=True, capacity={"bw": {"value": "10G"}}))
    wanted = claim("mine", request(capacity={"requests": {"bw": None}}))
    assert explained(tmp_path, "claim/mine", device_class(), shared, wanted)[0]["nodes"][0]["text"].endswith("(bw 0)")


@pytest.mark.parametrize("message", ["0/1 nodes are available: 1 Insufficient cpu.", "exceeded quota: links"])
@pytest.mark.parametrize(("options", "code"), [((), 4), (("--without", "claim/other"), 0)])
def test_the_scheduler_is_quoted_for_a_pod_whose_devices_fit(tmp_path, message, options, code):
    refused = pod("web", {"name": "nic", "resourceClaimName": "mine"})
    refused["status"] = {"conditions": [{"type": "PodScheduled", "status": "False", "message": message}]}
    objects = node("node-a"), slice_(device("d1")), device_class(), claim(), claim("other"), refused
    result = run("pod/web", "-f", save(tmp_path / "world.yaml", *objects), *options)
    assert result.exit_code == code
    assert f"the scheduler reports: {message}" in " ".join(result.stdout.split())
    assert ("would be allocated" in result.stdout.splitlines()[0]) == (code == 0)
