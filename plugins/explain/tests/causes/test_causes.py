"""The first line names the cause, generated objects stay behind --details, and the advice can be followed."""

import json

import pytest

from dragoman_hookspecs import Cause, Origin
from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    event,
    held,
    node,
    pod,
    request,
    run,
    save,
    slice_,
)

UNHEALTHY = [{"key": f"{DRIVER}/unhealthy", "value": "true", "effect": "NoSchedule"}]
GENERATED = [
    Origin(kind="DeviceClass", name="nic", text="network lan"),
    Origin(kind="ResourceClaim", name="mine", text="the pod's networks"),
]


def offering(name, *devices):
    return node(name), slice_(*devices, name=name, of=name, pool={"name": name, "resourceSliceCount": 1})


def node_report(name, cause, **more):
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": name}}
    status = {"unhealthy": [{"cause": cause, "devices": ["d1"], **more}]}
    return head | {"spec": {"nodeName": name, "driver": DRIVER}, "status": status}


@pytest.fixture
def explain(tmp_path):
    def explain(*objects, records=(), options=(), subject="claim/mine"):
        world = save(tmp_path / "world.yaml", *objects)
        return run(subject, "-f", world, "--driver", DRIVER, *options, explainers=[lambda _: records]).stdout

    return explain


def test_nodes_with_one_fault_are_one_cause_and_its_taint_is_never_to_be_tolerated(explain):
    world = [device_class(), claim()]
    facts = {"reason": "NoCarrier", "links": ["eth1"], "advice": "check the cable and the switch port of eth1"}
    for name in "ab":
        world += offering(name, device("d1", taints=UNHEALTHY))
        world.append(node_report(name, "host link eth1 has no carrier", facts=facts))
    assert explain(*world).splitlines() == [
        "claim default/mine: stuck because class nic has no healthy device on nodes a, b: "
        "host link eth1 has no carrier",
        "  would help: check the cable and the switch port of eth1",
    ]
    (report,) = json.loads(explain(*world, options=["-o", "json"]))["subjects"]
    assert "no carrier" in report["text"]
    assert [each["kind"] for each in report["nodes"][0]["reasons"]["remedies"]] == ["repair"]


@pytest.mark.parametrize("more", [{}, {"facts": "damaged"}, {"facts": {"reason": 7, "advice": "check the cable"}}])
def test_a_cause_without_facts_is_shown_as_it_is_and_nothing_is_concluded_from_its_words(explain, more):
    words = "bridge br7 has no working uplink: eth7 has no carrier"
    world = device_class(), claim(), *offering("a", device("d1", taints=UNHEALTHY)), node_report("a", words, **more)
    first, advice = explain(*world).splitlines()
    assert (first.endswith(words), "cable" in advice) == (True, False)


@pytest.mark.parametrize("reports", [[], [node_report("a", ["damaged"])]])
def test_without_the_cause_the_command_that_has_it_is_named(explain, reports):
    shown = explain(device_class(), claim(), *offering("a", device("d1", taints=UNHEALTHY)), *reports)
    assert ("dragoman status --cluster" in shown, "tolerate" in shown) == (True, False)


def test_a_cause_of_far_nodes_does_not_hide_that_of_the_nearest(explain):
    world = device_class(), claim(), node("far"), slice_(device("d1")), node(), held("theirs", "d1")
    first, *rest = explain(*world, records=[Cause(text="far has no wire", nodes=["far"])]).splitlines()
    assert first.endswith("node-a, because request r wants 1 device of class nic, which has 1 there: 1 in use")
    assert "  also: far has no wire" in rest
    assert not any(line.startswith("  node far") for line in rest)


def test_a_generated_class_and_its_selector_are_details(explain):
    world = device_class("nic", 'device.driver == "other"'), claim(), *offering("a", device("d1"))
    assert (
        explain(*world, records=GENERATED)
        == "claim default/mine: stuck on node a because network lan has no device there\n"
    )
    assert 'class nic, device.driver == "other" is false' in explain(*world, records=GENERATED, options=["--details"])
    assert 'device.driver == "other" is false' in explain(*world)


def test_a_generated_claim_is_never_to_be_changed(explain):
    world = device_class(), claim(), *offering("a", device("d1", taints=[{"key": "k", "effect": "NoSchedule"}]))
    assert explain(*world, records=GENERATED).endswith("would help: remove taint k from the device\n")


def test_a_failure_on_the_node_is_told_without_the_kubelets_words(explain):
    words = f"Failed to prepare dynamic resources: {DRIVER}: NodePrepareResources of claim default/mine: no cable"
    web = pod("web", {"name": "a", "resourceClaimName": "mine"}, nodeName="node-a")
    mine = held("mine", "d1", users=[{"resource": "pods", "name": "web", "uid": "uid-web"}])
    world = node(), device_class(), slice_(device("d1")), web, mine, event("FailedPrepareDynamicResources", words)
    assert explain(*world, records=GENERATED, subject="pod/web") == (
        "pod default/web: stuck on node node-a because its devices cannot be prepared: no cable\n"
    )


@pytest.mark.parametrize("status", ["rpc error: code = DeadlineExceeded", "DEADLINE_EXCEEDED"])
def test_a_prepare_call_that_times_out_points_to_the_agent(explain, status):
    web = pod("web", {"name": "a", "resourceClaimName": "mine"}, nodeName="node-a")
    mine = held("mine", "d1", users=[{"resource": "pods", "name": "web", "uid": "uid-web"}])
    world = node(), device_class(), slice_(device("d1")), web, mine, event("FailedPrepareDynamicResources", status)
    assert "restart an agent that hangs" in explain(*world, subject="pod/web")


@pytest.mark.parametrize("message", ["no lease", "stop what uses claim mine: (nic): d1; class nic"])
def test_a_generated_device_is_called_by_its_network_and_the_nodes_message_stays_as_it_is(explain, message):
    web = pod("web", {"name": "a", "resourceClaimName": "mine"}, nodeName="node-a")
    mine = held("mine", "d1", users=[{"resource": "pods", "name": "web", "uid": "uid-web"}])
    failed = {"type": "NetworkReady", "status": "False", "message": message}
    mine["status"]["devices"] = [{"driver": DRIVER, "pool": "p", "device": "d1", "conditions": [failed]}]
    world = node(), device_class(), slice_(device("d1")), web, mine, event("DeviceNotAttached", f"d1: {message}")
    assert explain(*world, records=GENERATED, subject="pod/web") == (
        f"pod default/web: stuck on node node-a because the device of network lan is not attached: {message}\n"
    )


def test_the_holder_of_a_generated_claims_device_is_called_a_pod(explain):
    theirs = held("theirs", "d1", users=[{"resource": "pods", "name": "db", "uid": "u"}])
    shown = explain(node(), device_class(), slice_(device("d1")), claim(), theirs, records=GENERATED)
    assert shown.endswith("would help: stop the pod that has it: kubectl -n default delete pods/db\n")


@pytest.mark.parametrize(
    ("stopped", "wanted"), [(DRIVER, DRIVER), ("other", DRIVER), (DRIVER, "other"), (DRIVER, f"other.{DRIVER}")]
)
def test_stopped_agents_are_the_cause_only_for_their_own_devices(explain, stopped, wanted):
    template = {
        "metadata": {"annotations": {"dragoman.dev/spec-before-uninstall": "{}"}},
        "spec": {"containers": [{"name": "agent", "env": [{"name": "DRAGOMAN_DRIVER_NAME", "value": stopped}]}]},
    }
    agents = {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "a"}, "spec": {"template": template}}
    world = node(), device_class("nic", f'device.driver == "{wanted}"'), claim(), agents
    shown = explain(*world, records=[Cause(text="the node has no wire")])
    assert ("stopped for an uninstall" in shown, "no wire" in shown) == (stopped == wanted, stopped != wanted)


@pytest.mark.parametrize("admin", [True, False])
def test_admin_access_in_an_unknown_namespace_gets_a_note_about_its_label(explain, admin):
    shown = explain(device_class(), claim("mine", request(adminAccess=admin)), *offering("a", device("d1")))
    assert ("admin access needs the label" in shown) is admin


def test_a_stuck_pod_is_to_be_recreated_once_its_class_has_changed(explain):
    web = pod("web", {"name": "a", "resourceClaimName": "mine"}, nodeName="node-a")
    mine = held("mine", "d1", users=[{"resource": "pods", "name": "web", "uid": "uid-web"}])
    nic = device_class()
    world = node(), nic, slice_(device("d1")), web, mine, event("DeviceNotAttached", "xyzzy")
    assert "recreate" not in explain(*world, subject="pod/web")
    nic["spec"]["config"] = [{"opaque": {"driver": DRIVER, "parameters": {"mtu": 1400}}}]
    first, change, advice = explain(*world, records=GENERATED, subject="pod/web").splitlines()
    assert ("xyzzy" in first, "network lan has changed" in change, "recreate the pod" in advice) == (True, True, True)


@pytest.mark.parametrize("others", [0, 1])
@pytest.mark.parametrize(
    ("test", "is_reported"), [('pool == "iv"', True), ('deviceManager == "ipvlan"', True), ('pool == "vi"', False)]
)
def test_a_node_that_reports_why_it_lacks_the_selected_devices_is_believed(explain, test, is_reported, others):
    facts = {"pool": "iv", "missingManagers": ["ipvlan"]}
    problem = {"reason": "EmptyPool", "message": "xyzzy", "advice": "plugh", "facts": facts}
    other = device("d1", attributes={"pool": {"string": "mv"}, "deviceManager": {"string": "macvlan"}})
    world = device_class("nic", f'device.attributes["{DRIVER}"].{test}'), claim(), *offering("a", *[other] * others)
    first, *rest = explain(*world, node_report("a", "") | {"status": {"problems": [problem]}}).splitlines()
    assert (first.endswith("on node a, xyzzy"), rest[0] == "  would help: plugh") == (is_reported, is_reported)
    assert "plugins and settings are not checked" in "".join(rest)


def test_a_class_that_selects_an_entry_learns_why_the_node_withholds_it(explain):
    nic = device_class("nic", f'device.attributes["{DRIVER}"].entry == "lan"')
    report = node_report("a", "") | {"status": {"withheld": [{"cause": "xyzzy", "entries": ["lan"]}]}}
    assert explain(nic, claim(), *offering("a"), report).splitlines()[0].endswith("on node a, xyzzy")


def test_a_pod_with_an_extended_resource_learns_why_the_pool_of_its_class_is_empty(explain):
    nic = device_class("nic", f'device.attributes["{DRIVER}"].pool == "iv"')
    nic["spec"]["extendedResourceName"] = "example.com/nic"
    app = pod("app") | {"spec": {"containers": [{"name": "c", "resources": {"limits": {"example.com/nic": "1"}}}]}}
    problem = {"reason": "EmptyPool", "message": "xyzzy", "facts": {"pool": "iv"}}
    report = node_report("a", "") | {"status": {"problems": [problem]}}
    assert "on node a, xyzzy" in explain(nic, app, *offering("a"), report, subject="pod/app")


@pytest.mark.parametrize("opaque", [{}, {"parameters": "mtu: 1400"}, {"parameters": [1400]}])
def test_a_malformed_class_in_a_file_does_not_hide_why_a_pod_is_stuck(explain, opaque):
    web = pod("web", {"name": "a", "resourceClaimName": "mine"}, nodeName="node-a")
    mine = held("mine", "d1", users=[{"resource": "pods", "name": "web", "uid": "uid-web"}])
    nic = device_class()
    nic["spec"]["config"] = [{"opaque": {"driver": DRIVER, **opaque}}]
    world = node(), nic, slice_(device("d1")), web, mine, event("DeviceNotAttached", "xyzzy")
    assert "xyzzy" in explain(*world, subject="pod/web")
