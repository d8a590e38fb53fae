"""Who is a peer, and which queries a change concerns."""

import json
import random
from dataclasses import replace

import pytest

from dragoman_kit.labels import LabelRequirement, LabelSelector
from dragoman_policy._devices import read_devices
from dragoman_policy._peers import Member, PodQuery, PortName
from dragoman_policy._pods import read_pod
from dragoman_policy._topology import Topology
from plugins.policy.tests.cluster import DRIVER, attached, claim, multus_pod, pod

LAN = frozenset({"shop/lan"})
WEB = PodQuery(networks=LAN, namespace="shop", pods=LabelSelector(match_labels={"app": "web"}))


def put(topology, body, *ips, **options):
    key = "{namespace}/{name}".format(**body["metadata"])
    changed = topology.set_pod(key, read_pod(body))
    return changed | topology.set_claim(key, read_devices(claim(body, *ips, **options), DRIVER) if ips else None)


def members(topology, query=WEB):
    return sorted(map(str, topology.answer(query).members))


def status(*ips, name="lan"):
    return json.dumps([{"name": "default", "default": True, "ips": ["10.0.0.1"]}, {"name": name, "ips": ips}])


def test_a_peer_counts_on_the_policys_networks_while_it_has_the_link():
    topology = Topology()
    put(topology, pod("a", "web"), "192.0.2.1/24", "2001:DB8:0::1/64")
    put(topology, pod("elsewhere", "web"), "192.0.2.2/24", network="shop/wan")
    put(topology, pod("foreign", "web", "other"), "192.0.2.3/24")
    put(topology, pod("detached", "web"), "192.0.2.4/24", attachment=None)
    put(topology, pod("successor", "web"), "192.0.2.5/24", attachment={"podUID": "an earlier pod"})
    put(topology, pod("done", "web") | {"status": {"phase": "Succeeded"}}, "192.0.2.6/24")
    put(topology, pod("vfio", "web"), "192.0.2.7/24", attachment=None, target=None)

    assert members(topology) == ["192.0.2.1", "192.0.2.7", "2001:db8::1"]


def test_an_address_loses_its_access_once_another_pod_has_it_although_the_old_status_lingers():
    topology = Topology()
    topology.watch("web", WEB)
    put(topology, pod("old", "web"), "192.0.2.1/24")
    assert put(topology, pod("same-address-elsewhere", "db"), "192.0.2.1/24", network="shop/wan") <= {"web"}
    assert members(topology) == ["192.0.2.1"]

    assert put(topology, pod("new", "batch"), "192.0.2.1/24") == {"web"}
    assert members(topology) == []

    put(topology, pod("new", "web"), "192.0.2.1/24")
    assert members(topology) == ["192.0.2.1"]


def test_a_standby_neither_lends_nor_costs_access_while_another_pod_answers():
    def peers(*apps_and_roles):
        topology = Topology()
        for number, (app, role) in enumerate(apps_and_roles):
            put(topology, pod(f"p{number}", app), "192.0.2.1/24", addresses={"role": role})
        return members(topology)

    assert peers(("web", "active"), ("batch", "standby")) == ["192.0.2.1"]
    assert peers(("batch", "active"), ("web", "standby")) == []
    # In the middle of a takeover.
    assert peers(("web", "standby"), ("web", "standby")) == ["192.0.2.1"]
    assert peers(("web", "standby"), ("batch", "standby")) == []


def test_a_pod_of_multus_counts_by_its_annotation_but_cannot_speak_for_a_claims_address():
    topology = Topology()
    put(topology, pod("web", "web"), "192.0.2.1/24")
    put(topology, pod("db", "db"), "192.0.2.2/24")
    put(topology, multus_pod("honest", "web", status("192.0.2.3", name="shop/lan")))
    put(topology, multus_pod("lends", "web", status("192.0.2.2")))
    put(topology, multus_pod("takes", "batch", status("192.0.2.1", "192.0.2.3")))
    converted = multus_pod("converted", "web", status("192.0.2.4"))
    converted["spec"]["resourceClaims"] = [{"name": "multus", "resourceClaimName": "converted"}]
    put(topology, converted)

    assert members(topology) == ["192.0.2.1", "192.0.2.3"]


@pytest.mark.parametrize(
    "text", ["", "{", "null", "[1]", '[{"name": 1}]', '[{"name": "lan", "ips": ["x"]}]', status(7), "[" * 100_000]
)
def test_a_malformed_annotation_gives_no_address(text):
    assert read_pod(multus_pod("a", "web", text)) is None


def test_a_port_name_has_each_pods_own_number():
    topology = Topology()
    put(topology, pod("a", "web", ports=[{"name": "http", "containerPort": 80}]), "192.0.2.1/24")
    put(topology, pod("b", "web", ports=[{"name": "http", "containerPort": 8080}]), "192.0.2.2/24")
    put(topology, pod("c", "web", ports=[{"name": "http", "containerPort": 80, "protocol": "UDP"}]), "192.0.2.3/24")

    assert members(topology, PodQuery(networks=LAN, port=PortName("http", "TCP"))) == ["192.0.2.1 80", "192.0.2.2 8080"]


def on_wire(parent, **attributes):
    return {"advertised": {"attributes": {"parentIfName": {"string": parent}, **attributes}}}


ADDRESS, ROUTED = "192.0.2.20", "198.51.100.20"


@pytest.mark.parametrize(
    ("address", "stranger", "counts_on"),
    [
        (ADDRESS, {}, {"wan"}),
        (ADDRESS, {"network": "shop/other"} | on_wire("eth1"), {"wan"}),
        (ADDRESS, {"network": "shop/other"} | on_wire("eth1", vlan={"int": 7}), {"lan", "wan"}),
        (ADDRESS, {"network": "shop/other"} | on_wire("eth2"), {"lan", "wan"}),
        (ADDRESS, None, {"wan"}),
        (ROUTED, None, {"lan", "wan"}),
    ],
    ids=["same network", "same wire", "another VLAN", "the peer's wire", "of Multus", "forged annotation"],
)
def test_a_member_does_not_count_where_a_stranger_has_its_address(address, stranger, counts_on):
    topology, query = Topology(), replace(WEB, networks=frozenset({"shop/lan", "shop/wan"}))
    put(topology, pod("db", "db"), "192.0.2.1/24", **on_wire("eth1"))
    put(topology, pod("web", "web"), f"{address}/24", network="shop/wan", **on_wire("eth2"))
    if stranger is None:
        put(topology, multus_pod("stranger", "batch", status(address)))
    else:
        put(topology, pod("stranger", "batch"), f"{address}/24", **stranger)

    answer = topology.answer(query)

    assert answer.members == {Member(address)}
    assert {each for each in ("lan", "wan") if answer.on([f"shop/{each}"])} == counts_on


@pytest.mark.parametrize("network", ["shop/lan", "shop/wan"])
def test_an_autoconfigured_address_neither_gains_nor_displaces_an_assigned_one(network):
    topology, both = Topology(), frozenset({"shop/lan", "shop/wan"})
    put(topology, pod("web", "web"), "2001:db8::1/64", **on_wire("eth1"))
    forged = pod("forged", "batch")
    attachment = attached(forged, autoconfigured=["2001:db8::1/64", "2001:db8::3/64"])
    put(topology, forged, "2001:db8::2/64", network=network, attachment=attachment, **on_wire("eth1"))

    def on(name, label):
        query = PodQuery(networks=both, pods=LabelSelector(match_labels={"app": label}))
        return sorted(map(str, topology.answer(query).on([name])))

    assert on("shop/lan", "web") == on("shop/wan", "web") == ["2001:db8::1"]
    assert on("shop/lan", "batch") == on("shop/wan", "batch") == ["2001:db8::2", "2001:db8::3"]


def random_selector(rng, key):
    operator = rng.choice(["In", "NotIn", "Exists", "DoesNotExist", None, None])
    if operator is None:
        return LabelSelector(match_labels=rng.choice([{}, {key: rng.choice("abc")}]))
    values = tuple(rng.sample("abc", 2)) if operator.endswith("In") else ()
    return LabelSelector(match_expressions=(LabelRequirement(key=key, operator=operator, values=values),))


@pytest.mark.variation
@pytest.mark.parametrize("seed", range(5))
def test_every_change_names_the_queries_whose_answer_it_changes(seed):
    rng, topology, namespaces = random.Random(seed), Topology(), ["shop", "other"]
    queries = {}
    for _ in range(150):
        if len(queries) < 20:
            name = str(len(queries))
            scope = rng.choice([{"namespace": rng.choice(namespaces)}, {"namespaces": random_selector(rng, "team")}])
            networks = frozenset(rng.sample(["shop/lan", "shop/wan", "class:shop.lan"], rng.randint(1, 2)))
            queries[name] = PodQuery(networks=networks, pods=random_selector(rng, "app"), **scope)
            topology.watch(name, queries[name])
        before = {name: topology.answer(query) for name, query in queries.items()}
        namespace, name, step = rng.choice(namespaces), f"pod{rng.randrange(5)}", rng.random()
        if step < 0.2:
            changed = topology.set_namespace(namespace, rng.choice([None, {}, {"team": rng.choice("abc")}]))
        elif step < 0.35:
            changed = rng.choice([topology.set_pod, topology.set_claim])(f"{namespace}/{name}", None)
        else:
            body, network = pod(name, rng.choice("abc"), namespace), rng.choice(["shop/lan", "shop/wan"])
            wire = on_wire(f"eth{rng.randrange(3)}")
            changed = put(topology, body, f"192.0.2.{rng.randrange(4)}/24", network=network, **wire)

        assert {name for name, query in queries.items() if topology.answer(query) != before[name]} <= changed
        everyone = [each for space in namespaces for n in range(5) for each in topology.of_pod(f"{space}/pod{n}")]
        for query in queries.values():
            assert {each.pod.key for each in topology.select(query)} == {
                e.pod.key for e in everyone if e.answers(query)
            }


def test_a_change_names_no_query_that_does_not_mean_the_pod():
    topology = Topology()
    topology.watch("web", WEB)
    assert put(topology, pod("a", "db"), "192.0.2.1/24") == set()
    topology.watch("web", None)
    assert put(topology, pod("b", "web"), "192.0.2.2/24") == set()
