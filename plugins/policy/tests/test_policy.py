"""Reading a MultiNetworkPolicy: its defaults, and that no mistake opens a pod."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_policy._grants import queries_of
from dragoman_policy._policy import read_policy

FOR = "k8s.v1.cni.cncf.io/policy-for"
FOR_CLASS = "dragoman.dev/policy-for-class"


def read(spec=None, annotations=None):
    metadata = {"namespace": "shop", "name": "db", "annotations": annotations or {FOR: "lan"}}
    return read_policy({"metadata": metadata, "spec": spec})


@pytest.mark.parametrize(
    ("spec", "isolated"),
    [
        (None, ["ingress"]),
        ({"egress": []}, ["ingress"]),
        ({"egress": [{}]}, ["ingress", "egress"]),
        ({"egress": [{}], "policyTypes": []}, ["ingress", "egress"]),
        ({"egress": [{}], "policyTypes": ["Ingress"]}, ["ingress"]),
        ({"ingress": None, "podSelector": None, "policyTypes": ["Egress"]}, ["egress"]),
    ],
)
def test_policy_types_have_the_defaults_of_kubernetes(spec, isolated):
    policy = read(spec)
    assert (list(policy.rules), policy.faults) == (isolated, ())


def test_the_annotations_name_definitions_and_classes():
    policy = read({}, {FOR: " lan, other/wan ,", FOR_CLASS: "lan"})
    assert policy.networks == {"shop/lan", "network:lan", "other/wan", "class:lan"}


@pytest.mark.parametrize("entry", ["class:lan", "lan@net1", "a/b/c", "/lan", "*", '[{"name": "lan"}]'])
def test_a_malformed_network_is_reported_and_the_others_count(entry):
    policy = read({}, {FOR: f"{entry},wan"})
    assert (policy.networks, len(policy.faults)) == ({"shop/wan", "network:wan"}, 1)


@pytest.mark.parametrize(
    ("rule", "path"),
    [
        ({"from": [{"ipBlock": {"cidr": "10.0.0.0/33"}}]}, "from[0].ipBlock.cidr"),
        ({"from": [{"ipBlock": {"cidr": "10.0.0.0/8", "except": ["fd00::/8"]}}]}, "from[0].ipBlock.except[0]"),
        ({"from": [{"ipBlock": {"cidr": "10.0.0.0/8"}, "podSelector": {}}]}, "from[0].ipBlock"),
        ({"from": [{}]}, "from[0]"),
        ({"from": [{"podSelector": {"app": "web"}}]}, "from[0].podSelector.app"),
        ({"to": [{"podSelector": {}}]}, "to"),
        ({"ports": [{"port": 0}]}, "ports[0].port"),
        ({"ports": [{"port": "80-90"}]}, "ports[0].port"),
        ({"ports": [{"port": 80, "endPort": 79}]}, "ports[0].endPort"),
        ({"ports": [{"port": "http", "endPort": 90}]}, "ports[0].endPort"),
        ({"ports": [{"protocol": "ICMP"}]}, "ports[0].protocol"),
    ],
)
def test_a_rule_with_a_mistake_allows_nothing_and_the_others_stay(rule, path):
    policy = read({"ingress": [rule, {"ports": [{"port": "80"}]}]})
    assert [each.path for each in policy.faults] == [f"spec.ingress[0].{path}"]
    assert [(each.index, each.ports[0].port) for each in policy.rules["ingress"]] == [(1, 80)]


def test_a_mistake_in_the_selector_isolates_every_pod_that_it_may_mean():
    selector = {"matchLabels": {"app": "db"}, "matchExpressions": [{"key": "tier", "operator": "Is"}]}
    policy = read({"podSelector": selector, "ingress": [{}]})
    assert policy.rules == {"ingress": ()}
    assert [policy.selector.matches({"app": each}) for each in ("db", "web")] == [True, False]


def test_a_mistake_in_the_types_isolates_both_directions():
    policy = read({"podSelector": {"matchLabels": {"app": "db"}}, "policyTypes": ["Egres"], "egress": [{}]})
    assert (policy.rules, policy.selector.matches({"app": "web"})) == ({"ingress": (), "egress": ()}, False)


def test_the_id_of_a_query_does_not_depend_on_how_it_is_written():
    def ids(selector):
        return set(queries_of(read({"ingress": [{"from": [{"podSelector": selector}]}]})))

    expression = {"key": "app", "operator": "In", "values": ["web"]}
    assert ids({"matchLabels": {"app": "web", "a": "b"}}) == ids(
        {"matchLabels": {"a": "b"}, "matchExpressions": [expression]}
    )
    assert ids({"matchLabels": {"app": "web"}}) != ids({"matchExpressions": [expression | {"operator": "NotIn"}]})


WORDS = """podSelector namespaceSelector ipBlock cidr except ports port endPort protocol from to ingress egress
    policyTypes matchLabels matchExpressions key operator values"""
KEYS = st.sampled_from(WORDS.split())
LEAVES = st.none() | st.booleans() | st.integers() | st.text(max_size=4) | st.sampled_from(["Egress", "::/0", "In"])
JSON = st.recursive(LEAVES, lambda inner: st.lists(inner, max_size=3) | st.dictionaries(KEYS, inner, max_size=3))


@pytest.mark.variation
@settings(derandomize=True, max_examples=300, deadline=None)
@given(JSON)
def test_any_spec_isolates_some_direction(spec):
    assert read(spec).rules
