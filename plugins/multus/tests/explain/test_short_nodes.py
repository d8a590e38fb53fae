import pytest

from dragoman_hookspecs import Cause, ExplainStatus
from dragoman_multus._explain.status import explain_status
from plugins.multus.tests.definitions import DRIVER, definition, last, pod
from plugins.multus.tests.explain.pods import Objects


@pytest.mark.parametrize(("vfs", "count_vfs", "is_named"), [(3, False, True), (3, True, False), (2, False, False)])
def test_status_names_a_template_with_many_vfs_and_no_count(vfs, count_vfs, is_named):
    fast = definition({"type": "sriov"}, name="fast", resource="example.com/fast")
    workload = last(fast, pod(",".join(["fast"] * vfs)), count_vfs=count_vfs)
    published = {"kind": "ResourceSlice", "spec": {"driver": DRIVER, "pool": {"name": "node"}}}
    objects = Objects([fast, *last(fast).objects, *workload.objects, published])
    found = explain_status(ExplainStatus(objects=objects, driver=DRIVER))
    assert any(isinstance(note, Cause) and "Template apps/web-" in note.text for note in found) == is_named


def device(name, taints=(), **attributes):
    return {
        "name": name,
        "taints": list(taints),
        "attributes": {key: {"string": text} for key, text in attributes.items()},
    }


def taint_rule(effect="NoSchedule", **selector):
    spec = {"deviceSelector": selector, "taint": {"key": "example.com/repair", "effect": effect}}
    return {"kind": "DeviceTaintRule", "metadata": {"name": "repair"}, "spec": spec}


VF = device("vf0", resourceName="fast", resourcePrefix="example.com")
BOND = device("bond", deviceManager="bond")


@pytest.mark.parametrize(
    ("devices", "rules", "words"),
    [
        ([VF, BOND], [], None),
        ([], [], None),
        ([VF], [], "no usable bond device, node a"),
        ([VF, device("bond", [{"effect": "NoSchedule"}], deviceManager="bond")], [], "no usable bond device, node a"),
        ([VF, BOND, device("vf1", resourceName="fast", resourcePrefix="example.org")], [], "resources named fast"),
        ([VF, BOND], [taint_rule(device="vf0")], "DeviceTaintRule repair"),
        ([VF, BOND], [taint_rule(device="vf0", pool="a", driver=DRIVER)], "DeviceTaintRule repair"),
        (
            [VF, BOND],
            [taint_rule(pool="a"), taint_rule(device="vf0", pool="b"), taint_rule("None", device="vf0")],
            None,
        ),
    ],
)
def test_status_names_a_node_that_passes_the_count_and_fails_later(devices, rules, words):
    fast = definition({"type": "sriov"}, name="fast", resource="example.com/fast")
    members = {"linksInContainer": True, "failOverMac": 1, "links": [{"name": "net1"}, {"name": "net2"}]}
    bond = definition({"type": "bond", "mode": "active-backup", "miimon": "100", **members}, name="bond")
    workload = last(fast, bond, pod("fast,fast,fast,bond"), count_vfs=True)
    published = {"kind": "ResourceSlice", "spec": {"driver": DRIVER, "pool": {"name": "a"}, "devices": devices}}
    objects = Objects([fast, bond, *last(fast).objects, *last(bond).objects, *workload.objects, published, *rules])
    found = explain_status(ExplainStatus(objects=objects, driver=DRIVER))
    risks = [note.text for note in found if isinstance(note, Cause) and "scheduled anywhere" in note.text]
    assert [words in risk for risk in risks] == ([True] if words else [])
