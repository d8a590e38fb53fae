"""What ``status``, ``explain``, ``config check`` and the controller report about standbys."""

import json
import time
from dataclasses import replace

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_addresses import _waiting_pods
from dragoman_addresses._fixed_commands import explainer, standbys
from dragoman_addresses.model import _stalled_updates
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import RESERVATIONS
from dragoman_addresses.model.spec import read_pool
from dragoman_hookspecs import Cause, ExplainStatus, ExplainSubject, Problem
from dragoman_kit.timestamps import format_time
from tests.objects.addresses import address_pool, claim, node_object, with_role

from .fixed import create, item
from .world import CLAIMS, PODS, Filtered, until

HUB = {"namespace": "default", "podLabels": {"app": "hub"}, "addresses": ["192.0.2.50"]}
POOL = address_pool("lan", {"cidr": "192.0.2.0/24", "start": "192.0.2.200"}, fixed=[HUB])
RUNNING, BAD_IMAGE = {"running": {}}, {"waiting": {"reason": "ImagePullBackOff"}}


class Objects:
    def __init__(self, *bodies):
        self._bodies, self.listed = bodies, set()

    def list(self, kind, _namespace=""):
        self.listed.add(kind.kind)
        return [body for body in self._bodies if body["kind"] == kind.kind]


def pod(name, revision, *, ready, seconds=600, state=RUNNING, containers="containerStatuses", **metadata):
    """Return a pod of the Deployment hub, whose readiness last changed ``seconds`` ago."""
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"hub-{revision}", "uid": revision}
    metadata |= {"name": name, "labels": {"app": "hub", "pod-template-hash": revision}, "ownerReferences": [owner]}
    condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": format_time(time.time() - seconds)}
    status = {"conditions": [condition], containers: [{"name": "app", "ready": ready, "state": state}]}
    metadata |= {"namespace": "default", "uid": f"uid-{name}"}
    return {"kind": "Pod", "metadata": metadata, "spec": {"nodeName": "a"}, "status": status}


def claims():
    """Return those of the pods ``standby`` and ``holder``."""
    standby, holder = (
        claim("standby", "192.0.2.50/24", pool="lan"),
        claim("holder", "192.0.2.50/24", pool="lan", node="b"),
    )
    return with_role(standby, "standby"), holder


HEALTHY, BROKEN = pod("holder", "v1", ready=True), pod("holder", "v2", ready=False, state=BAD_IMAGE)
ENDING = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
STATUS_CASES = {
    "unready for long": ([HEALTHY, pod("standby", "v2", ready=False)], "UpdateStalled: container app runs, but is not"),
    "wrong image": (
        [HEALTHY, pod("standby", "v2", ready=False, state=BAD_IMAGE)],
        "UpdateStalled: container app is waiting (ImagePullBackOff)",
    ),
    "init container": (
        [HEALTHY, pod("standby", "v2", ready=False, containers="initContainerStatuses")],
        "UpdateStalled: init container app runs",
    ),
    "crashed": (
        [HEALTHY, pod("standby", "v2", ready=False, state={"terminated": {"exitCode": 3}})],
        "UpdateStalled: container app has exited with code 3",
    ),
    "just started": ([HEALTHY, pod("standby", "v2", ready=False, seconds=-600)], ""),
    "ready": ([HEALTHY, pod("standby", "v2", ready=True)], ""),
    "undone": ([HEALTHY, pod("standby", "v2", ready=False, **ENDING)], ""),
    "no update": ([HEALTHY, pod("standby", "v1", ready=False)], ""),
    "pods unknown": ([], ""),
    "broken holder": ([BROKEN, pod("standby", "v1", ready=True)], "AddressHolderUnready: container app is waiting"),
    "about to give way": ([BROKEN, pod("standby", "v1", ready=True, seconds=-600)], "note: container app is waiting"),
    "holder ends": ([pod("holder", "v1", ready=False, **ENDING), pod("standby", "v2", ready=True)], ""),
    "node is down": ([BROKEN, pod("standby", "v1", ready=True), node_object("b", "Unknown")], ""),
}


def status(objects, **options):
    records = standbys.problems(ExplainStatus(objects=objects, driver="net.dragoman.dev", **options))
    return [f"{each.reason}: {each.message}" if isinstance(each, Problem) else f"note: {each.text}" for each in records]


@pytest.mark.parametrize(("bodies", "start"), STATUS_CASES.values(), ids=STATUS_CASES)
def test_status_reports_a_standby_that_waits_in_vain(bodies, start):
    lines = status(Objects(POOL, *claims(), *bodies))
    assert [line.startswith(start) for line in lines] == [True] * bool(start), lines


def test_status_reads_no_pods_unless_the_node_has_a_standby():
    objects = Objects(POOL, *claims(), HEALTHY, pod("standby", "v2", ready=False))
    assert status(objects, node="b") == status(objects, is_local=True) == []
    assert "Pod" not in objects.listed
    assert status(objects, node="a")


def explain(subject, *others):
    own, of_holder = claims()
    objects = Objects(POOL, own, of_holder, subject, *others)
    request = ExplainSubject(subject=subject, claims=[own], driver="net.dragoman.dev", objects=objects)
    (cause,) = (each for each in explainer.explain(request) if isinstance(each, Cause))
    return cause


def event(name, reason, message, second):
    about, at = {"uid": f"uid-{name}"}, f"2026-01-01T00:00:0{second}Z"
    return {"kind": "Event", "involvedObject": about, "reason": reason, "message": message, "lastTimestamp": at}


def test_explain_begins_with_the_container_and_the_kubelets_event_and_ends_with_the_cures():
    events = (
        event("standby", "Unhealthy", "Readiness probe failed: port 81", 2),
        event("standby", "BackOff", "earlier", 1),
        event("standby", "StandingBy", "of the agent", 3),
        event("holder", "Unhealthy", "of another pod", 4),
    )
    cause = explain(pod("standby", "v2", ready=False), HEALTHY, *events)

    assert cause.text.startswith("container app runs, but is not ready (the kubelet reports: Readiness probe failed")
    assert cause.advice.index("undo the update") < cause.advice.index("second link") < cause.advice.index("Recreate")


@pytest.mark.parametrize(("revision", "is_advised"), [("v1", True), ("v2", False)])
def test_failover_is_advised_only_to_a_pod_that_does_not_stand_by_without_it(revision, is_advised):
    subject, pool = pod("standby", revision, ready=False), replace(read_pool(POOL), of_network=True)
    request = ExplainSubject(subject=subject, driver="net.dragoman.dev", objects=Objects(*claims(), subject, HEALTHY))
    wait = _waiting_pods.diagnosis(request, Pod.of(subject)).of_fixed(pool, pool.fixed[0].slots)
    assert ("it would stand by" in wait.advice) == is_advised


def test_explain_tells_a_ready_standby_that_its_holder_is_not_ready():
    cause = explain(pod("standby", "v1", ready=True), BROKEN)
    assert cause.text.endswith("although that pod is not ready")
    assert "unready for 10 s" in cause.advice


def test_the_controller_writes_an_event_only_on_the_unready_standby_of_an_update(world, monkeypatch):
    monkeypatch.setattr(_stalled_updates, "STALLED_SECONDS", 0.1)
    create(world, item(50))
    spec = {"pool": "lan", "namespace": "shop", "owner": {"kind": "FixedAddress", "name": "203.0.113.50"}}
    pods = (pod("holder", "v1", ready=True), pod("replica", "v1", ready=False), pod("new", "v2", ready=True))
    for body in pods:
        name = body["metadata"]["name"]
        del body["metadata"]["uid"], body["metadata"]["namespace"]
        stored = world.api.create(PODS, body)
        world.api.update(f"{PODS}/{name}/status", stored | {"status": body["status"]})
        report = with_role(claim(name, "203.0.113.50/24", pool="lan"), None if name == "holder" else "standby")[
            "status"
        ]
        report["devices"][0]["data"]["addresses"]["state"] |= {"reservation": "hub", "reservationSpec": spec}
        requests = [{"name": "net", "exactly": {"deviceClassName": "lan"}}]
        stored = world.api.create(CLAIMS, {"metadata": {"name": name}, "spec": {"devices": {"requests": requests}}})
        world.api.update(f"{CLAIMS}/{name}/status", stored | {"status": report})
    uid = world.api.get(f"{PODS}/holder")["metadata"]["uid"]
    holder = {"nodeName": "a", "lease": "any", "podName": "holder", "podUID": uid, "addresses": ["203.0.113.50"]}
    world.api.create(RESERVATIONS, {"metadata": {"name": "hub"}, "spec": spec | holder})

    cluster = Filtered(world.api)
    world.controller(cluster=cluster)

    def events():
        return [each for each in world.api.list("/api/v1/namespaces/shop/events") if each["reason"] == "UpdateStalled"]

    until(lambda: cluster.count("get", f"{PODS}/new") > 1, "the controller has looked twice")
    assert events() == []

    crashed = pod("new", "v2", ready=False, state={"waiting": {"reason": "CrashLoopBackOff"}})
    world.api.update(f"{PODS}/new/status", world.api.get(f"{PODS}/new") | {"status": crashed["status"]})
    (written,) = until(events, "the new pod has its event")
    assert written["involvedObject"]["name"] == "new"
    assert written["message"].startswith("container app is waiting (CrashLoopBackOff)")


def network(name="lan", **spec):
    spec = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.200-192.0.2.210/24"]} | spec
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def deployment(*networks, **spec):
    limits = {f"deviceclass.resource.kubernetes.io/{name}": 1 for name in ("lan", *networks)}
    containers = [{"name": "app", "image": "any", "resources": {"limits": limits}}]
    spec["template"] = {"metadata": {"labels": {"app": "hub"}}, "spec": {"containers": containers}}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "hub"}, "spec": spec}


def check_strictly(*bodies):
    return CliRunner().invoke(main, ["config", "check", "--strict", "-"], json.dumps({"kind": "List", "items": bodies}))


ROUTED = {"fixed": [HUB], "gateways": ["192.0.2.1"], "routes": [{"destination": "default"}]}
ROUTE_CASES = {
    "rolling update": ([network(**ROUTED), deployment()], True),
    "failover without a workload": ([network(**ROUTED, failoverSeconds=3)], True),
    "Recreate": ([network(**ROUTED), deployment(strategy={"type": "Recreate"})], False),
    "no default route": ([network(**ROUTED | {"routes": [{"destination": "10.9.0.0/16"}]}), deployment()], False),
    "source routing": ([network(**ROUTED, parameters={"sourceRouting": True}), deployment()], False),
    "second link": (
        [
            network(**ROUTED, failoverSeconds=3),
            network("own", ranges=["192.0.2.220-192.0.2.230/24"]),
            deployment("own"),
        ],
        False,
    ),
    "link to another subnet": (
        [network(**ROUTED), network("wan", parent="eth2", ranges=["198.51.100.0/24"]), deployment("wan")],
        True,
    ),
}


@pytest.mark.parametrize(("bodies", "is_noted"), ROUTE_CASES.values(), ids=ROUTE_CASES)
def test_config_check_notes_a_default_route_over_a_link_that_will_stand_by(bodies, is_noted):
    result = check_strictly(*bodies)
    assert (result.exit_code, "Note: the default route of network lan" in result.output) == (0, is_noted), result.output


@pytest.mark.parametrize(
    "ranges",
    [{"ranges": ["192.0.2.50-192.0.2.50/24"]}, {"ranges": ["192.0.2.0/24"], "exclude": ["192.0.2.0/24"]}],
)
def test_a_network_with_only_fixed_addresses_is_no_mistake(ranges):
    result = check_strictly(network(**ranges, fixed=[HUB]))
    assert result.exit_code == 0, result.output


def test_a_subnet_with_neither_free_nor_fixed_addresses_is_a_mistake():
    result = check_strictly(network(ranges=["192.0.2.0/24", "2001:db8::/64"], exclude=["2001:db8::/64"], fixed=[HUB]))
    assert "has no address left" in result.output
