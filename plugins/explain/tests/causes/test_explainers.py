"""Plugins add what they know, from the same objects in a cluster and in files."""

import json
from contextlib import nullcontext

from dragoman_hookspecs import ApiRefused, Cause, Fact, ObjectKind, Origin
from plugins.explain.tests.cluster_folder import claim, device, device_class, node, pod, run, save, slice_, template
from plugins.explain.tests.live_cluster import Server

WIRES = ObjectKind("example.com/v1", "Wire", "wires", namespaced=True)
NO_MATCH = (node(), device_class("nic", "false"), slice_(device("eth1")))


def wire(name, **metadata):
    return {"apiVersion": "example.com/v1", "kind": "Wire", "metadata": {"name": name, **metadata}}


def wires(request):
    found = request.objects.list(WIRES, "default")
    yield Fact(text="unknown" if found is None else " ".join(each["metadata"]["name"] for each in found))


def report(*arguments, **options):
    return json.loads(run(*arguments, "-o", "json", **options).stdout)["subjects"][0]


def test_an_explainer_gets_the_subject_with_its_claims_workload_and_unmatched_classes(tmp_path):
    web = pod("web", {"name": "a", "resourceClaimTemplateName": "nics"})
    web["metadata"] |= {
        "labels": {"pod-template-hash": "5d"},
        "ownerReferences": [{"kind": "ReplicaSet", "name": "shop-5d"}],
    }
    seen = []
    run("pod/web", "-f", save(tmp_path / "a.yaml", *NO_MATCH, template(), web), explainers=[seen.append])
    (request,) = seen
    assert (request.subject["metadata"]["name"], request.workload, request.stuck) == ("web", "Deployment shop", True)
    assert request.claims[0]["spec"]["devices"]["requests"][0]["exactly"]["deviceClassName"] == "nic"
    assert request.unmatched == {"nic": ["node-a"]}


def test_records_are_shown_although_another_explainer_fails(tmp_path):
    records = [Cause(text="the wire is cut", advice="mend it"), Origin(kind="DeviceClass", name="nic", text="wire a")]
    world = save(tmp_path / "a.yaml", *NO_MATCH, claim())
    found = report("claim/mine", "-f", world, explainers=[lambda _: 1 / 0, lambda _: records])
    assert found["causes"] == [{"text": "the wire is cut", "advice": "mend it"}]
    assert found["origins"] == [{"kind": "DeviceClass", "name": "nic", "text": "wire a"}]
    assert "ZeroDivisionError" in found["notes"][0]


def test_files_without_a_kind_leave_it_unknown(tmp_path):
    world = save(tmp_path / "a.yaml", *NO_MATCH, claim())
    more = save(tmp_path / "b.yaml", wire("a"), wire("b", namespace="other"))
    assert report("claim/mine", "-f", world, explainers=[wires])["facts"] == [{"text": "unknown"}]
    assert report("claim/mine", "-f", world, "-f", more, explainers=[wires])["facts"] == [{"text": "a"}]


def test_a_collection_is_read_once_and_a_forbidden_one_is_unknown():
    path = "/apis/example.com/v1/namespaces/default/wires"

    class Strict(Server):
        def list(self, asked):
            if asked == path and asked not in self.lists:
                raise ApiRefused("forbidden", status=403)
            return super().list(asked) if asked in self.lists else []

    server = Strict("v1", "36", resourceclaims=[claim()])
    server.objects["/apis/example.com/v1"] = {"resources": [{"name": "wires"}]}
    options = {"connect": lambda *_: nullcontext(server), "explainers": [wires, wires]}
    assert report("claim/default/mine", "-n", "default", **options)["facts"] == [{"text": "unknown"}] * 2
    server.lists[path] = [wire("a", namespace="default")]
    assert report("claim/default/mine", "-n", "default", **options)["facts"] == [{"text": "a"}] * 2
    assert server.read.count(path) == 1
