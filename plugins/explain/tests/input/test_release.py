"""Files show the release by their Nodes, and feature gates by their stored slices."""

import json

import pytest

from plugins.explain.tests.cluster_folder import DRIVER, claim, device, device_class, node, request, run, save, slice_


@pytest.mark.parametrize(
    ("kubelets", "options", "release", "code"),
    [
        (["v1.37.2", "v1.38.0-gke.1"], [], "1.38", 0),
        (["v1.100.0"], [], "1.38", 0),
        (["v1.38.0"], ["--release", "1.37"], "1.37", 3),
        (["v1.35.0"], [], "1.37", 3),
        (["unknown"], [], "1.37", 3),
    ],
)
def test_a_capacity_may_have_the_drivers_prefix_if_a_node_has_1_38(tmp_path, kubelets, options, release, code):
    nodes = [node(f"n{at}") | {"status": {"nodeInfo": {"kubeletVersion": each}}} for at, each in enumerate(kubelets)]
    uplink = device("d1", allowMultipleAllocations=True, capacity={"links": {"value": "4"}})
    asked = claim("mine", request(capacity={"requests": {f"{DRIVER}/links": "1"}}))
    dump = save(tmp_path / "dump.yaml", *nodes, device_class(), slice_(uplink, of="n0"), asked)
    result = run("claim/mine", "-f", dump, "-o", "json", *options)
    assert (json.loads(result.stdout)["release"], result.exit_code) == (release, code)


@pytest.mark.parametrize(("stored", "code"), [({"resourceVersion": "1"}, 0), ({}, 3)])
def test_a_stored_list_attribute_shows_that_its_gate_is_on(tmp_path, stored, code):
    devices = slice_(
        device("nic", attributes={"numa": {"int": 0}}), device("gpu", attributes={"numa": {"ints": [0, 1]}})
    )
    devices["metadata"] |= stored
    asked = claim("mine", request(count=2), constraints=[{"matchAttribute": f"{DRIVER}/numa"}])
    dump = save(tmp_path / "dump.yaml", node(), device_class(), devices, asked)
    assert run("claim/mine", "-f", dump).exit_code == code


def test_the_false_part_of_a_selector_is_found_by_the_rules_of_the_release(tmp_path):
    # Before 1.38, a quantity of 19 digits did not count as an integer.
    expression = 'quantity("1000000000000000000").isInteger() && device.allowMultipleAllocations'
    asked = claim("mine", request(selectors=[{"cel": {"expression": expression}}]))
    dump = save(tmp_path / "dump.yaml", node(), device_class(), slice_(device("d1")), asked)
    (report,) = json.loads(run("claim/mine", "-f", dump, "--release", "1.38", "-o", "json").stdout)["subjects"][0][
        "nodes"
    ]
    assert [each["part"] for each in report["selectors"]] == ["device.allowMultipleAllocations"]
