"""``dragoman explain`` on the cluster: the true reason, which is the one that has to be put right."""

import json
import shlex
from dataclasses import replace

import pytest
import yaml

from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.programs import build
from tests.cluster.harness.scenarios import stuck
from tests.support import extended


@pytest.mark.parametrize("kind", extended.unless_in(stuck.STUCK, ci=["others hold all devices", "capacity is used up"]))
def test_what_keeps_a_pod_from_its_devices_is_named_and_nothing_else_does(case: Case, kind: str) -> None:
    asked = stuck.STUCK[kind]
    if build.minor() < asked.since:
        pytest.skip(f"off by default, or done otherwise, before 1.{asked.since}")
    with asked.on_node(case):
        case.until(lambda: asked.scheduler in _refusal(case), f"the scheduler says: {asked.scheduler}")
        report = _explained(case)
        said = "\n".join([report["text"], *(each["text"] for each in report.get("nodes", ()))])
        assert asked.reason.format(ns=case.namespace) in said
        assert report["state"] == "stuck"
        if asked.cure:
            asked.cure(case)
            case.until(lambda: case.pod("waits")["spec"].get("nodeName"), "with that put right, the pod has its node")
            # No driver serves these slices, so only the kubelet has something left to complain about.
            report = _explained(case)
            assert report["allocated"]
            assert all("FailedPrepareDynamicResources" in each["text"] for each in report.get("blockedBy", ()))


@pytest.mark.parametrize(
    ("parameters", "event", "reason"),
    [({"mut": 1}, "FailedPrepareDynamicResources", "mut"), ({"podIfName": "eth0"}, "DeviceNotAttached", "eth0")],
)
def test_a_failure_on_the_node_is_shown_live_and_from_a_dump(case, parameters, event, reason):
    claim = objects.claim("waits", objects.request("net", "lab"), config=[objects.config(parameters)])
    case.create(claim, objects.pod("waits", objects.of_claim("waits")))
    case.event("waits", event)
    dump = case.node.disk / "explain-dump.yaml"
    kinds = "resourceslices,deviceclasses,resourceclaims,pods,nodes,events"
    dump.write_text(case.node.kubectl("get", kinds, "-A", "-o", "yaml"))
    for report in (_explained(case), _explained(case, "-f", str(dump))):
        assert (report["state"], reason in report["text"]) == ("stuck", True)


@pytest.mark.skipif(build.minor() < 37, reason="before 1.37 the scheduler is not woken by the deletion of a claim")
def test_the_advised_command_frees_the_device_of_a_claim_without_a_pod(case):
    def allocate_for_nobody(case):
        case.create(objects.claim("holder", stuck.request()))
        result = {"request": stuck.request()["name"], "driver": stuck.DRIVER, "pool": "p", "device": "d1"}
        users = [{"resource": "pods", "name": "gone", "uid": "gone"}]
        status = json.dumps({"status": {"allocation": {"devices": {"results": [result]}}, "reservedFor": users}})
        patch = ["patch", "resourceclaim", "holder", "--subresource=status", "--type=merge", "-p", status]
        case.node.kubectl("-n", case.namespace, *patch)

    with replace(stuck.STUCK["others hold all devices"], before=allocate_for_nobody).on_node(case):
        case.until(lambda: _refusal(case), "the scheduler has refused the pod")
        (remedy,) = _explained(case)["nodes"][0]["reasons"]["remedies"]
        case.node.kubectl(*shlex.split(remedy["command"])[1:])
        case.until(lambda: case.pod("waits")["spec"].get("nodeName"), "the pod has its node")


def test_a_tenant_learns_what_its_rights_allow_and_never_a_wrong_verdict(case, request):
    request.addfinalizer(lambda: case.node.api.within("default").delete("ResourceClaim", case.namespace))
    has_speed = f'has(device.attributes["{stuck.DRIVER}"].speed)'
    fast = stuck.cel(f'device.driver == "{stuck.DRIVER}" && {has_speed}')
    case.create(objects.claim("picky", stuck.request(selectors=fast)))
    case.create(objects.claim("wrong", objects.request("net", "lab"), config=[objects.config({"mtu": "large"})]))
    kubeconfig = _tenant(case)

    def explained():
        words = ["--namespace", case.namespace, "--kubeconfig", str(kubeconfig), "-o", "json"]
        found = json.loads(case.agent.cli("explain", *words, check=False))
        return {each["name"]: each for each in found["subjects"]}, found["unreadable"]

    with replace(stuck.STUCK["others hold all devices"], before=_hold_elsewhere).on_node(case):
        case.until(lambda: _refusal(case), "the scheduler has refused the pod")
        reports, unreadable = explained()
        assert [reports[name]["state"] for name in ("waits", "picky", "wrong")] == ["undecided", "undecided", "stuck"]
        assert f"the scheduler reports: {_refusal(case)}" in reports["waits"]["notes"]
        assert "mtu: must be a whole number" in reports["wrong"]["text"]
        assert {"resourceslices", "nodes", f"resourceclaims outside namespace {case.namespace}"} <= set(unreadable)

        _grant(case, "ClusterRole", "deviceclasses", "resourceslices")
        reports, unreadable = explained()
        # Its only device looks free, but another namespace holds it.
        assert (reports["waits"]["state"], "resourceslices" in unreadable) == ("undecided", False)
        assert reports["picky"]["state"] == "stuck"
        assert reports["picky"]["nodes"][0]["selectors"][0]["part"] == has_speed


def _hold_elsewhere(case):
    result = {"request": stuck.request()["name"], "driver": stuck.DRIVER, "pool": "p", "device": "d1"}
    status = json.dumps({"status": {"allocation": {"devices": {"results": [result]}}}})
    case.node.api.within("default").create(objects.claim(case.namespace, stuck.request()))
    case.node.kubectl("patch", "resourceclaim", case.namespace, "--subresource=status", "--type=merge", "-p", status)


def _tenant(case):
    """Return the kubeconfig of an account that may read its own namespace."""
    case.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "tenant"}})
    _grant(case, "Role", "pods", "events", "resourceclaims", "resourceclaimtemplates")
    config = yaml.safe_load((case.node.disk / "admin.kubeconfig").read_text())
    config["users"][0]["user"] = {"token": case.node.kubectl("-n", case.namespace, "create", "token", "tenant").strip()}
    path = case.node.disk / "tenant.kubeconfig"
    path.write_text(yaml.safe_dump(config))
    return path


def _grant(case, kind, *resources):
    name, account = f"tenant-{case.namespace}", f"{case.namespace}:tenant"
    create = ["-n", case.namespace, "create"]
    case.node.kubectl(*create, kind.lower(), name, "--verb=get,list", f"--resource={','.join(resources)}")
    case.node.kubectl(
        *create, f"{kind.lower()}binding", name, f"--{kind.lower()}={name}", f"--serviceaccount={account}"
    )


def _explained(case: Case, *options: str) -> Object:
    words = ["--namespace", case.namespace, "--kubeconfig", str(case.node.disk / "admin.kubeconfig"), "-o", "json"]
    (report,) = json.loads(case.agent.cli("explain", "pod/waits", *words, *options, check=False))["subjects"]
    found: Object = report
    return found


def _refusal(case: Case) -> str:
    conditions = case.pod("waits")["status"].get("conditions", ())
    return next((each.get("message", "") for each in conditions if each["type"] == "PodScheduled"), "")
