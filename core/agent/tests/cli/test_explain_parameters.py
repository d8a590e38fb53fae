"""``dragoman explain`` checks parameters with the agent's rules, for the device that a claim would get."""

import json

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main

DRIVER = "net.dragoman.dev"
POLICY = {"mtu": 1400, "locked": ["mtu"], "allowed": {"vlan": {"values": [100]}}}


def manifest(kind, spec):
    metadata = {"name": "a"} | ({"namespace": "default"} if kind == "ResourceClaim" else {})
    return {"apiVersion": "resource.k8s.io/v1", "kind": kind, "metadata": metadata, "spec": spec}


def config(parameters, driver=DRIVER):
    return [{"opaque": {"driver": driver, "parameters": parameters}}] if parameters else []


@pytest.fixture
def explain(tmp_path):
    def run(parameters, *, of_class=None, manager="macvlan", driver=DRIVER, allocated_with=None, event=None):
        devices = [{"name": "d", "attributes": {"deviceManager": {"string": manager}}}]
        pool = {"name": "n", "generation": 1, "resourceSliceCount": 1}
        requests = [{"name": "r", "exactly": {"deviceClassName": "a"}}]
        claim = manifest("ResourceClaim", {"devices": {"requests": requests, "config": config(parameters, driver)}})
        if allocated_with:
            results = [{"request": "r", "driver": DRIVER, "pool": "n", "device": "d"}]
            copies = [each | {"source": "FromClass"} for each in config(allocated_with)]
            claim["status"] = {"allocation": {"devices": {"results": results, "config": copies}}}
        others = []
        if event:
            claim["status"]["reservedFor"] = [{"resource": "pods", "name": "a", "uid": "u"}]
            head = {"apiVersion": "v1", "metadata": {"name": "a", "namespace": "default", "uid": "u"}}
            others.append(head | {"kind": "Pod", "spec": {"containers": [{"name": "c"}], "nodeName": "n"}})
            others.append(head | {"kind": "Event", "involvedObject": {"kind": "Pod", **head["metadata"]}, **event})
        part = manifest("ResourceSlice", {"driver": DRIVER, "nodeName": "n", "pool": pool, "devices": devices})
        world = tmp_path / "world.yaml"
        world.write_text(
            yaml.safe_dump_all([part, manifest("DeviceClass", {"config": config(of_class)}), claim, *others])
        )
        result = CliRunner().invoke(main, ["explain", "claim/a", "-f", str(world), "-o", "json"])
        assert result.stdout, result.stderr
        (report,) = json.loads(result.stdout)["subjects"]
        return result.exit_code, report["text"], " ".join(report.get("notes", ()))

    return run


@pytest.mark.variation
@pytest.mark.parametrize(
    ("parameters", "more", "words"),
    [
        ({"podIfNmae": "net1"}, {}, "did you mean podIfName?"),
        ({"mtu": "large"}, {}, "config[0].opaque.parameters.mtu: must be a whole number"),
        ({"mtu": 9000}, {"of_class": POLICY}, "is locked by the device class"),
        ({"vlan": 200}, {"of_class": POLICY}, "the device class allows 100"),
        ({}, {"of_class": {"namespaces": ["red"]}}, "namespace default is not among the namespaces"),
        ({}, {"of_class": {"namespaces": ["red"]}, "manager": "third-party"}, "is not among the namespaces"),
        ({"locked": []}, {}, "belongs to the parameters of a device class"),
        ({"vlan": 100}, {"manager": "dummy"}, "does not apply to a dummy device"),
        ({}, {"of_class": {"mtu": 1}}, "an MTU is"),
        ({"mtu": 9000}, {"manager": "third-party", "of_class": POLICY}, "is locked by the device class"),
        ({"mtu": 9000}, {"of_class": POLICY, "allocated_with": POLICY}, "is locked by the device class"),
    ],
)
def test_a_claim_that_the_node_would_refuse_is_stuck(explain, parameters, more, words):
    code, text, _ = explain(parameters, **more)
    assert (code, words in text) == (3, True), text


@pytest.mark.variation
def test_valid_parameters_get_no_remark(explain):
    assert explain({"vlan": 100}, of_class=POLICY) == (0, "would be allocated on node n", "")


def test_a_class_that_changed_after_the_allocation_does_not_count(explain):
    assert explain({"mtu": 9000}, of_class=POLICY, allocated_with={"mtu": 1400}) == (0, "allocated", "")


def test_a_key_of_a_manager_that_is_not_installed_here_is_no_error(explain):
    code, _, notes = explain({"colour": "red"}, manager="third-party")
    assert (code, "third-party is not installed here" in notes) == (0, True)


@pytest.mark.variation
@pytest.mark.parametrize(("driver", "is_refused"), [("net.dragomna.dev", True), ("gpu.example.com", False)])
def test_a_misspelt_driver_is_refused(explain, driver, is_refused):
    code, text, _ = explain({"mtu": "large"}, driver=driver)
    assert (code, f"did you mean {DRIVER}?" in text) == (3 if is_refused else 0, is_refused)


@pytest.mark.variation
@pytest.mark.parametrize("is_same", [True, False])
def test_an_error_that_the_node_has_reported_is_shown_once(explain, is_same):
    parameters = {"addresses": ["10.13.0.5/24"], "routes": [{"destination": "10.99.0.0/16", "gateway": "10.113.0.1"}]}
    error = explain(parameters)[1].partition("gateway: ")[2].partition("; once")[0]
    event = {"reason": "FailedPrepareDynamicResources", "message": f"xyzzy: {error if is_same else 'no cable'}"}
    _, text, _ = explain(parameters, allocated_with={"mtu": 1400}, event=event)
    assert (text.count("is in no subnet"), "xyzzy" in text) == (1, True)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("before", "now", "is_corrected"),
    [
        ({"namespaces": ["red"]}, {"namespaces": ["red", "default"]}, True),
        ({"mtu": 1400, "locked": ["mtu"]}, {"mtu": 1400}, True),
        ({"allowed": {"mtu": {"values": [1400]}}}, {"allowed": {"mtu": {"values": [1300]}}}, True),
        ({"podIfNmae": "net1"}, {"podIfName": "net1"}, True),
        ({"namespaces": ["red"]}, {"namespaces": ["blue"]}, False),
    ],
)
def test_a_class_that_no_longer_refuses_the_claim_is_not_blamed(explain, before, now, is_corrected):
    code, text, _ = explain({"mtu": 1300}, of_class=now, allocated_with=before)
    assert (code, text.startswith("stuck because class a has changed")) == (3, is_corrected), text


def test_a_corrected_class_does_not_hide_another_failure_of_the_node(explain):
    event = {"reason": "FailedPrepareDynamicResources", "message": "the driver is not registered"}
    assert "not registered" in explain({}, allocated_with={"namespaces": ["red"]}, event=event)[1]
