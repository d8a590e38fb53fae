"""What ``explain`` learns about a stuck pod from its Networks."""

import pytest

from dragoman_hookspecs import Cause, ExplainSubject, Fact, Origin
from dragoman_network._commands._explain import explain
from dragoman_network.translate import translate

DRIVER = "net.dragoman.dev"
ALLOCATED = {
    "spec": {"devices": {"requests": [{"exactly": {"deviceClassName": "lan"}}]}},
    "status": {"allocation": {"devices": {}}},
}


class Objects:
    def __init__(self, bodies, denied=""):
        self.bodies, self.denied, self.read = bodies, denied, []

    def list(self, kind, namespace=""):
        self.read.append(kind.kind)
        return None if kind.kind == self.denied else [body for body in self.bodies if body["kind"] == kind.kind]


def network(reason="Ready", *, has_class=True, **spec):
    body = {"kind": "Network", "metadata": {"name": "lan"}, "spec": {"type": "macvlan", "parent": "eth1", **spec}}
    if reason:
        body["status"] = {"conditions": [{"type": "Ready", "reason": reason, "message": "the cause"}]}
    return [body, *(translate(body, DRIVER).objects if has_class else ())]


def container(name="lan", amount=1, **fields):
    return {"resources": {"limits": {f"deviceclass.resource.kubernetes.io/{name}": amount}}, **fields}


def explained(objects, *containers, init=(), stuck=True, **fields):
    pod = {"metadata": {"namespace": "shop"}, "spec": {"containers": list(containers), "initContainers": list(init)}}
    reader = objects if isinstance(objects, Objects) else Objects(objects)
    return list(explain(ExplainSubject(subject=pod, objects=reader, driver=DRIVER, stuck=stuck, **fields)))


def causes(records):
    return [record.text for record in records if isinstance(record, Cause)]


def test_nothing_is_read_for_a_pod_without_devices_and_no_network_for_one_that_runs():
    objects = Objects(network())
    assert (explained(objects, {}, container(amount="0")), objects.read) == ([], [])

    (origin,) = explained(objects, container(), stuck=False)
    assert (origin.name, origin.text, objects.read) == ("lan", "network lan", ["DeviceClass"])


def test_a_hand_written_class_is_not_blamed_on_the_network_that_wants_its_name():
    objects = [*network("NameTaken", has_class=False), {"kind": "DeviceClass", "metadata": {"name": "lan"}}]
    assert explained(objects, container()) == []


def test_a_user_who_may_not_list_networks_is_not_told_that_there_is_none():
    records = explained(Objects(network(), denied="Network"), container(), container("lna"))
    assert [type(record) for record in records] == [Origin]


@pytest.mark.parametrize(
    ("reason", "has_class", "claims", "expected"),
    [
        ("InvalidSpec", False, [], Cause),
        ("InvalidSpec", True, [], Fact),  # the last valid version serves
        ("NotOffered", True, [], Cause),
        ("NotOffered", True, [ALLOCATED], Fact),
        ("AddressesRefused", True, [], Fact),  # the scheduler does not look at addresses
        ("AddressesRefused", True, [ALLOCATED], Fact),  # the last valid version serves
        ("AddressesRefused", False, [], Cause),
    ],
)
def test_a_network_that_is_not_ready_is_the_cause_only_where_it_stops_the_pod(reason, has_class, claims, expected):
    records = explained(network(reason, has_class=has_class), container(), claims=claims)
    assert [type(record) for record in records if "is not ready: the cause" in record.text] == [expected]


def test_refused_ranges_in_force_are_the_cause_for_a_placed_pod():
    objects = network("AddressesRefused", ranges=["192.0.2.0/24"])
    objects[1]["status"] = {"conditions": [{"type": "Ready", "status": "False", "reason": "Overlap"}]}
    assert causes(explained(objects, container(), claims=[ALLOCATED])) == ["network lan is not ready: the cause"]


def test_a_network_without_status_or_class_points_to_the_controller():
    assert causes(explained(network("", has_class=False), container())) == ["no controller has served network lan yet"]


def test_a_misspelt_limit_gets_a_suggestion():
    (text,) = causes(explained(network(), container("lna")))
    assert text.endswith("lna; did you mean lan?")


@pytest.mark.parametrize(
    ("spec", "containers", "init", "collides"),
    [
        ({}, 2, [], False),
        ({"type": "sriov"}, 2, [], True),
        ({"type": "sriov"}, 1, [container(restartPolicy="Always")], True),
        ({"type": "sriov"}, 1, [container()], False),
        ({"type": "sriov", "podIfName": "lan{n}"}, 2, [], False),
        ({"type": "sriov", "parameters": {"driver": "vfio-pci"}}, 2, [], False),
    ],
    ids=["a shared parent", "two containers", "a sidecar", "an init container", "numbered names", "vfio"],
)
def test_limits_on_several_containers_collide_if_their_links_get_one_name(spec, containers, init, collides):
    texts = causes(explained(network(**spec), *[container()] * containers, init=init))
    assert ["2 links would be named lan" in text for text in texts] == [True] * collides


def test_nodes_that_do_not_offer_a_network_are_grouped_by_their_reason():
    def node(name, links, **labels):
        yield {"kind": "Node", "metadata": {"name": name, "labels": labels}}
        spec = {"nodeName": name, "driver": DRIVER}
        yield {"kind": "NodeReport", "metadata": {"name": name}, "spec": spec, "status": {"links": links}}

    nodes = [*node("a", ["eth1"]), *node("b", ["eth2"], rack="1"), *node("c", ["eth2"], rack="1")]
    objects = [*network(nodeSelector={"matchLabels": {"rack": "1"}}), *nodes]
    records = explained(objects, container(), unmatched={"lan": ["a", "b", "c"]})

    by_nodes = {tuple(record.nodes): record.text.rpartition(": ")[2] for record in records if isinstance(record, Cause)}
    assert by_nodes == {("a",): "its nodeSelector does not match", ("b", "c"): "there is no link eth1"}


@pytest.mark.parametrize(
    ("allowed", "driver", "expected"),
    [({}, DRIVER, ["no parameter"]), ({"mac": {}}, DRIVER, ["only mac"]), ({}, "gpu.example.com", [])],
)
def test_a_stuck_claim_with_parameters_learns_what_its_network_allows(allowed, driver, expected):
    config = [{"opaque": {"driver": driver, "parameters": {"mtu": 1400}}}]
    claim = ALLOCATED | {"spec": {"devices": ALLOCATED["spec"]["devices"] | {"config": config}}}
    records = explained(network(allowed=allowed), claims=[claim])

    facts = [record.text.partition(";")[0] for record in records if isinstance(record, Fact)]
    assert facts == [f"network lan lets a claim change {words}" for words in expected]
