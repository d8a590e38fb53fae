"""``explain network`` and ``status`` for a Network that one node does not offer."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_hookspecs import Cause, ExplainNetwork, ExplainStatus
from dragoman_network._commands._describe import describe
from dragoman_network._commands._overview import explain_status
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER

OWN = "dragoman.dev/v1alpha1"
MESSAGE = "on node b, there is no link eth1"


def named(api_version, kind, name, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def cluster(**edit):
    """Return the objects of a cluster whose Network has since got an ``edit`` that was not applied."""
    network = named(OWN, "Network", "lan", spec={"type": "macvlan", "parent": "eth1"})
    translation = translate(network, DRIVER)
    ready = {"type": "Ready", "status": str(not edit), "reason": "InvalidSpec" if edit else "Ready", "message": MESSAGE}
    counts = {"observedGeneration": 0, "nodes": 1, "selectedNodes": 2, "nodesShown": "1/2"}
    attributes = {"entry": {"string": translation.entries[0]}, "parentIfName": {"string": "eth1"}}
    published = {"driver": DRIVER, "nodeName": "a", "pool": {"name": "a"}}
    return [
        network | {"spec": network["spec"] | edit, "status": counts | {"conditions": [ready]}},
        *translation.objects,
        named(
            "resource.k8s.io/v1",
            "ResourceSlice",
            "a",
            spec=published | {"devices": [{"name": "mv", "attributes": attributes}]},
        ),
        *(
            named(OWN, "NodeReport", node, spec={"driver": DRIVER, "nodeName": node}, status={"links": [link]})
            for node, link in (("a", "eth1"), ("b", "eth2"))
        ),
    ]


def explained(*words, **edit):
    return CliRunner().invoke(main, ["explain", *words, "-f", "-"], json.dumps(cluster(**edit)))


def test_the_nodes_are_those_of_the_version_in_force_and_unread_kinds_are_not_called_empty():
    for edit, code in (({}, 0), ({"parent": "eth2", "vlan": 5000}, 3)):
        result = explained("dnet/lan", "-o", "json", **edit)
        view = json.loads(result.stdout)
        causes = {row["node"]: row["cause"] for row in view["nodes"]["items"]}
        assert (result.exit_code, causes) == (code, {"a": "", "b": "there is no link eth1"})
        assert view["pods"]["summary"].startswith("unknown")


def test_an_unreachable_node_does_not_offer_the_network():
    node = named("v1", "Node", "a", status={"conditions": [{"type": "Ready", "status": "Unknown"}]})
    result = CliRunner().invoke(main, ["explain", "dnet/lan", "-o", "json", "-f", "-"], json.dumps([*cluster(), node]))
    nodes = json.loads(result.stdout)["nodes"]
    assert nodes["summary"].startswith("0/2")
    assert "unreachable" in nodes["items"][0]["cause"]


def test_a_wrong_name_is_refused():
    assert "did you mean lan?" in explained("network", "lna").output
    assert explained("network").exit_code == 2


class Objects:
    def __init__(self):
        self.bodies = cluster()

    def list(self, kind, namespace=""):
        return [body for body in self.bodies if body["kind"] == kind.kind]


def test_status_gives_a_note_for_the_cluster_and_for_the_node_that_is_out():
    def notes(node):
        records = explain_status(ExplainStatus(objects=Objects(), driver=DRIVER, node=node))
        return [record.text for record in records if isinstance(record, Cause)]

    assert notes("") == [f"network lan is offered on 1/2 nodes: {MESSAGE}"]
    assert (notes("a"), notes("b")) == ([], ["network lan is not offered here: there is no link eth1"])


def test_the_links_of_an_unhealthy_device_count_but_are_not_free():
    objects = Objects()
    (published,) = (body for body in objects.bodies if body["kind"] == "ResourceSlice")
    published["spec"]["devices"][0]["taints"] = [{"key": "unhealthy", "effect": "NoSchedule"}]
    *_, free = describe(ExplainNetwork(objects=objects, driver=DRIVER, network=objects.bodies[0]))
    assert free.summary == "0 of 1 links"


@pytest.mark.parametrize(
    ("result", "summary"),
    [
        ({"request": "nic/lan"}, "0 with a link, and 1 without"),
        ({"request": "nic/fast"}, "none"),
        ({"request": "nic/lan", "adminAccess": True}, "none"),
    ],
)
def test_a_pod_waits_only_if_it_is_to_get_a_link_of_this_network(result, summary):
    choices = [{"name": name, "deviceClassName": name} for name in ("fast", "lan")]
    allocation = {"devices": {"results": [{"driver": DRIVER, "pool": "a", "device": "mv"} | result]}}
    claim = named("resource.k8s.io/v1", "ResourceClaim", "web")
    claim["spec"] = {"devices": {"requests": [{"name": "nic", "firstAvailable": choices}]}}
    claim["status"] = {"allocation": allocation, "reservedFor": [{"resource": "pods", "name": "web", "uid": "1"}]}
    objects = Objects()
    objects.bodies.append(claim)
    _, pods, *_ = describe(ExplainNetwork(objects=objects, driver=DRIVER, network=objects.bodies[0]))
    assert pods.summary == summary


@pytest.mark.parametrize(
    ("version", "request_", "status"),
    [
        ("v1beta1", {"deviceClassName": "lan"}, {}),
        ("v1", {"exactly": {"deviceClassName": "lan"}}, {"devices": [{"device": "of no driver"}]}),
    ],
)
def test_a_waiting_pod_is_found_in_an_old_or_malformed_dump(version, request_, status):
    allocation = {"devices": {"results": [{"request": "nic", "driver": DRIVER, "pool": "a", "device": "mv"}]}}
    reserved = [{"resource": "pods", "name": "web", "uid": "1"}]
    claim = named(f"resource.k8s.io/{version}", "ResourceClaim", "web")
    claim["spec"] = {"devices": {"requests": [{"name": "nic"} | request_]}}
    claim["status"] = {"allocation": allocation, "reservedFor": reserved} | status
    result = CliRunner().invoke(main, ["explain", "network", "lan", "-f", "-"], json.dumps([*cluster(), claim]))
    assert "pods: 0 with a link, and 1 without" in result.output


@pytest.mark.parametrize("words", [("networks", "pod/web"), ("networks/db.yaml", "pod/web")], ids=" ".join)
def test_a_folder_called_networks_is_a_subject_beside_others(tmp_path, monkeypatch, words):
    web, db = (named("v1", "Pod", name, spec={"containers": [{"name": "c", "image": "c"}]}) for name in ("web", "db"))
    monkeypatch.chdir(tmp_path)
    (tmp_path / "networks").mkdir()
    (tmp_path / "networks/db.yaml").write_text(json.dumps(db))
    result = CliRunner().invoke(main, ["explain", *words, "-o", "json", "-f", "-"], json.dumps([*cluster(), web]))
    assert [subject["name"] for subject in json.loads(result.stdout)["subjects"]] == ["db", "web"]
    assert explained("networks", "lan").output.startswith("network lan: ready")
