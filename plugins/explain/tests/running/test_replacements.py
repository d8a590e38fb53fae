"""A pod is to be deleted or recreated only if its replacement could start."""

import cProfile
import re
from datetime import UTC, datetime, timedelta

import pytest

from dragoman_explain._outdated.agents import Agents
from dragoman_explain._outdated.devices import Catalog
from dragoman_explain._outdated.findings import move_away, problems
from dragoman_explain._outdated.survey import Survey
from dragoman_explain._waiting.allocation_text import excludes
from dragoman_hookspecs import ExplainStatus, ParameterFindings
from dragoman_kit.commands.kinds import NODE_REPORTS, NODES
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.networks import KEPT_ANNOTATION
from plugins.explain.tests.changed_network import (
    POOL,
    SMALL,
    TAINT,
    Listed,
    nic,
    on_parent,
    pool,
    reported,
    running,
)
from plugins.explain.tests.cluster_folder import DRIVER, held, node, pod
from plugins.explain.tests.running_pod import node_report

ON_DISK = {"volumes": [{"persistentVolumeClaim": {"claimName": "data"}}]}


def survey_of(objects, slices):
    agents = Agents(objects, DRIVER, lambda _: (), None)
    return Survey(objects, DRIVER, lambda *_: slices, lambda *_, **__: ParameterFindings(), agents)


def volume(zone):
    terms = [{"matchExpressions": [{"key": "zone", "operator": "In", "values": [zone]}]}]
    spec = {"nodeAffinity": {"required": {"nodeSelectorTerms": terms}}}
    return [
        {"kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {"volumeName": "disk"}},
        {"kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": spec},
    ]


@pytest.mark.parametrize(
    ("owner", "spec", "other_node", "more", "advice"),
    [
        ("StatefulSet", {}, {}, [], "delete the pod"),
        ("ReplicaSet", {"tolerations": [{"key": "k"}]}, {"taints": [TAINT]}, [], "delete the pod"),
        ("StatefulSet", ON_DISK, {}, volume("b"), "delete the pod"),
        ("StatefulSet", ON_DISK, {}, [], "node q could give it a healthy link, so check its volumes"),
        ("StatefulSet", ON_DISK, {}, volume("a"), ""),
        ("StatefulSet", {"nodeSelector": {"zone": "a"}}, {}, [], ""),
        ("StatefulSet", {}, {"taints": [TAINT]}, [], ""),
        ("StatefulSet", {}, {"unschedulable": True}, [], ""),
        ("StatefulSet", {}, {}, [held("rival", "link", pool="q")], ""),
        ("DaemonSet", {}, {}, [], ""),
        ("", {}, {}, [], ""),
    ],
)
def test_a_pod_with_a_dead_link_is_to_be_deleted_only_if_it_would_run_elsewhere(owner, spec, other_node, more, advice):
    claim, body = running({}), pod("old", **spec)
    claim["metadata"]["generateName"] = "old-"
    body["metadata"]["ownerReferences"] = [{"kind": owner, "controller": True}] if owner else []
    nodes = [node("p", zone="a"), node("q", zone="b") | {"spec": other_node}]
    slices = [on_parent(1500, taints=[TAINT]), on_parent(1500, "q")]
    objects = Listed([claim, body, nic({}), *nodes, *more])
    survey = survey_of(objects, slices)

    said = move_away(survey, "default/old")

    assert said.startswith(advice) if advice else not said


@pytest.mark.parametrize(
    ("kubelet", "has_limit", "moves"), [("v1.35.2", True, False), ("v1.35.2", False, True), ("v1.36.0", True, True)]
)
def test_a_pod_with_a_limit_is_not_sent_to_a_kubelet_that_would_fail_it(kubelet, has_limit, moves):
    claim, body = running({}), pod("old")
    claim["metadata"]["generateName"] = "old-"
    body["metadata"]["ownerReferences"] = [{"kind": "ReplicaSet", "controller": True}]
    body["status"] = {"extendedResourceClaimStatus": {"resourceClaimName": "old"}} if has_limit else {}
    other = node("q") | {"status": {"nodeInfo": {"kubeletVersion": kubelet}}}
    slices = [on_parent(1500, taints=[TAINT]), on_parent(1500, "q")]
    objects = Listed([claim, body, nic({}), node("p"), other])
    survey = survey_of(objects, slices)

    assert bool(move_away(survey, "default/old")) == moves


def test_a_replacement_is_found_beyond_a_dead_rack():
    claim, body = running({}), pod("old")
    claim["metadata"]["generateName"] = "old-"
    body["metadata"]["ownerReferences"] = [{"kind": "ReplicaSet", "controller": True}]
    dead, healthy = ["p", *(f"p{index}" for index in range(40))], [f"q{index}" for index in range(40)]
    slices = [on_parent(1500, name, taints=[TAINT]) for name in dead] + [on_parent(1500, name) for name in healthy]
    objects = Listed([claim, body, nic({}), *map(node, dead + healthy)])
    survey = survey_of(objects, slices)

    assert move_away(survey, "default/old").startswith("delete the pod")


def replica(name, host, **spec):
    """Return a pod of a ReplicaSet, its claim and its node, on which the only device is dead."""
    claim, body = running({"vlan": 100}, pod=name, had={"entry": "network-nic-0123456789"}), pod(name, **spec)
    claim["metadata"]["generateName"] = f"{name}-"
    for result in (*claim["status"]["devices"], *claim["status"]["allocation"]["devices"]["results"]):
        result["pool"] = host
    body["metadata"]["ownerReferences"] = [{"kind": "ReplicaSet", "controller": True}]
    return claim, body, node(host, host=host), on_parent(1500, host, taints=[TAINT])


def renewed_report(host, year):
    report = node_report(name=host)
    report["status"]["renewTime"] = f"{year}-01-01T00:00:00Z"
    return report


def advised(*objects):
    return [problem.advice.partition(";")[0].partition(" running,")[0] for problem in reported(*objects)]


@pytest.mark.parametrize(
    ("links", "expected"),
    [
        ("2", ["recreate the pods default/a, default/b", "keep pod default/c"]),
        ("3", ["recreate the pods default/a, default/b, default/c"]),
    ],
)
def test_a_free_link_is_promised_to_only_one_pod(links, expected):
    spare = on_parent(1500, "q", allowMultipleAllocations=True, capacity={"links": {"value": links}})
    pods = [body for name in "abc" for body in replica(name, f"of-{name}")]
    assert advised(nic({"vlan": 200}), node("q"), spare, *pods) == expected


@pytest.mark.parametrize(("renewed", "expected"), [("2026", "keep"), ("2999", "recreate")])
def test_a_node_whose_agent_has_stopped_reporting_takes_no_replacement(renewed, expected):
    report = renewed_report("q", renewed)
    objects = nic({"vlan": 200}), node("q"), on_parent(1500, "q"), report, *replica("a", "p")
    assert advised(*objects) == [f"{expected} pod default/a"]


@pytest.mark.parametrize(("renewed", "expected"), [("2026", "keep"), ("2999", "recreate")])
def test_a_pod_is_kept_while_its_own_agent_has_stopped_reporting_even_if_another_node_has_room(renewed, expected):
    report = renewed_report("p", renewed)
    *of_pod, _dead_device = replica("a", "p")
    objects = nic({"vlan": 200}), node("q"), on_parent(1500, "p"), on_parent(1500, "q"), report, *of_pod
    assert advised(*objects) == [f"{expected} pod default/a"]


@pytest.mark.parametrize(("annotations", "expected"), [({}, "keep"), ({KEPT_ANNOTATION: "2026"}, "recreate")])
def test_a_pod_is_kept_if_a_node_has_the_device_but_refuses_the_version_in_force(annotations, expected):
    name = "network.nic.0123456789"
    fragment = {"kind": "ConfigFragment", "metadata": {"name": name, "annotations": annotations}}
    report = renewed_report("p", "2999")
    report["status"]["withheld"] = [{"cause": "VLAN 200 is used by network blue", "entries": [name]}]
    claim, *_ = replica("a", "p")
    assert advised(claim, nic({"vlan": 200}), on_parent(1500), fragment, report) == [f"{expected} pod default/a"]


@pytest.mark.parametrize("in_pool", [False, True])
@pytest.mark.parametrize(("team", "expected"), [("red", "recreate"), ("blue", "keep")])
def test_a_pod_is_kept_if_its_namespace_has_lost_its_label(team, expected, in_pool):
    namespace = {"kind": "Namespace", "metadata": {"name": "default", "labels": {"team": team}}}
    access = {"namespaceSelector": {"matchLabels": {"team": "red"}}}
    edited = (
        (nic(POOL | {"vlan": 7}), pool(SMALL, **access)) if in_pool else (nic(POOL | {"vlan": 7} | access), pool(SMALL))
    )
    assert advised(running(POOL), namespace, *edited) == [f"{expected} pod default/old"]


def test_the_search_for_other_nodes_is_bounded_and_reads_the_devices_once(monkeypatch):
    monkeypatch.setattr("dragoman_explain._outdated.survey._NODES_COMPARED", 50)
    hosts = [f"p{index}" for index in range(20)]
    pinned = (
        replica(host, host, nodeSelector={"host": other}) for host, other in zip(hosts, reversed(hosts), strict=True)
    )

    with cProfile.Profile() as profile:
        (advice,) = advised(nic({"vlan": 200}), *(body for objects in pinned for body in objects))

    calls = {entry.code: entry.callcount for entry in profile.getstats()}
    assert advice.startswith("keep")
    assert calls[excludes.__code__] <= 50
    assert calls[Catalog.__init__.__code__] <= 2  # for the pods' own nodes, and for all others


def refusal(host, *, of_existing=True):
    """Return the report of a node that refuses a version of the Network, and the fragment in force."""
    name = "network.nic.0123456789"
    report = renewed_report(host, "2999")
    report["status"]["withheld"] = [{"cause": "VLAN 200 is used by network blue", "entries": [name]}]
    return report, {"kind": "ConfigFragment", "metadata": {"name": name if of_existing else "network.nic.9876543210"}}


def test_a_pod_is_kept_if_both_its_own_node_and_the_other_one_refuse_the_network():
    objects = nic({"vlan": 200}), node("q"), on_parent(1500, "q"), *replica("a", "p")
    assert advised(*objects, *refusal("p"), *refusal("q")) == ["keep pod default/a"]


def test_the_refusal_of_a_deleted_version_keeps_no_pod():
    claim, *_ = replica("a", "p")
    objects = claim, nic({"vlan": 200}), on_parent(1500), on_parent(1500, "q")
    assert advised(*objects, *refusal("q", of_existing=False)) == ["recreate pod default/a"]


def test_a_free_link_is_promised_to_only_one_pod_with_a_dead_link():
    *first, first_slice = replica("a", "of-a")
    *second, second_slice = replica("b", "of-b")
    survey = survey_of(Listed([*first, *second, nic({}), node("q")]), [first_slice, second_slice, on_parent(1500, "q")])
    assert [bool(move_away(survey, f"default/{name}")) for name in "ab"] == [True, False]


@pytest.mark.parametrize(("listed", "expected"), [("default", "recreate"), ("other", "keep")])
def test_a_pod_is_kept_if_its_pool_no_longer_lists_its_namespace(listed, expected):
    (problem,) = reported(running(POOL), nic(POOL | {"vlan": 7}), pool(SMALL, namespaces=[listed]))
    assert problem.advice.startswith(expected)
    assert ("AddressPool lan is only for these namespaces: other" in problem.advice) == (expected == "keep")


def test_a_pool_that_repeats_the_namespaces_of_its_class_is_not_named():
    access = {"namespaces": ["other"]}
    (problem,) = reported(running(POOL), nic(POOL | {"vlan": 7} | access), pool(SMALL, **access))
    assert "AddressPool" not in problem.advice


class SlowCluster:
    """Answers each list a minute after the previous one. The agent of ``report`` keeps renewing it."""

    def __init__(self, report, *objects):
        self._report = report
        self._objects = objects
        self.server_time = datetime(2026, 1, 1, tzinfo=UTC)

    def list(self, path):
        self.server_time += timedelta(minutes=1)
        report = self._report | {"status": self._report["status"] | {"renewTime": self.server_time.isoformat()}}
        return [body for body in (report, *self._objects) if re.search(f"/{body['kind'].lower()}e?s$", path)]


def test_a_slow_status_does_not_take_a_reporting_agent_for_stopped():
    objects = nic({"vlan": 200}), node("q"), on_parent(1500, "q"), *replica("a", "p")
    reader = ClusterReader(SlowCluster(node_report(name="q"), *objects))
    reader.list(NODE_REPORTS)  # as status does, long before it runs the plugins
    reader.list(NODES)

    (problem,) = problems(ExplainStatus(objects=reader, driver=DRIVER, node=""))

    assert problem.advice.startswith("recreate")
