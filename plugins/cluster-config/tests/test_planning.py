"""Which config governs which node, what has to be written, and what the status says."""

import pytest

from dragoman_cluster_config.objects import SOURCE, NodeConfig
from dragoman_cluster_config.planning import ClusterState
from dragoman_cluster_config.status import CONFLICT, problem_counts, status_of
from dragoman_hookspecs import Fault

SPEC = {"pools": []}
RACK_1 = {"matchLabels": {"rack": "1"}}
RACK_3 = {"matchLabels": {"rack": "3"}}
ROLE_X = {"matchLabels": {"role": "x"}}


class Cluster(ClusterState):
    def __init__(self):
        super().__init__(lambda raw: [Fault("spec.spec.typo", "is unknown")] if "typo" in raw["spec"]["spec"] else [])
        self.objects = {"labels": {}, "configs": {}, "node_configs": {}}
        self.node("a", rack="1", fast="")
        self.node("b", rack="2")
        self.node("c")

    def put(self, kind, name, value):
        """Set an object, or delete it with None."""
        self.objects[kind] = {
            key: each for key, each in (self.objects[kind] | {name: value}).items() if each is not None
        }
        self.update(**self.objects)

    def node(self, name, **labels):
        self.put("labels", name, labels)

    def config(self, name, selector=None, *, year=2020, spec=SPEC):
        metadata = {"name": name, "generation": 1, "creationTimestamp": f"{year}-01-01T00:00:00Z"}
        self.put("configs", name, {"metadata": metadata, "spec": {"nodeSelector": selector, "spec": spec}})

    def node_config(self, name, source=None, *, spec=SPEC, observed=2, reason="InvalidSpec", **failing):
        metadata = {"generation": 2, "annotations": {SOURCE: source} if source else {}}
        conditions = [
            {"type": type_, "status": "False", "reason": reason, "message": text} for type_, text in failing.items()
        ]
        status = {"observedGeneration": observed, "conditions": conditions}
        self.put("node_configs", name, NodeConfig.of({"metadata": metadata, "spec": spec, "status": status}))

    def writes(self):
        return {node: config.name if config else "delete" for node, config in self.changes(self.plan())}

    def status(self, name, now="now"):
        return status_of(self.configs[name], self.plan(), self.node_configs, {}, now)

    def conditions(self, name):
        return {each["type"]: (each["reason"], each["message"]) for each in self.status(name)["conditions"]}


@pytest.fixture
def cluster():
    return Cluster()


def expression(key, operator, *values):
    return {"matchExpressions": [{"key": key, "operator": operator, "values": list(values)}]}


@pytest.mark.parametrize(
    ("selector", "nodes"),
    [
        (None, "abc"),
        ({}, "abc"),
        (RACK_1, "a"),
        ({"matchLabels": {"fast": ""}}, "a"),
        (expression("rack", "In", "1", "2"), "ab"),
        (expression("rack", "NotIn", "1"), "bc"),
        (expression("fast", "Exists"), "a"),
        (expression("rack", "DoesNotExist"), "c"),
        (RACK_1 | expression("fast", "DoesNotExist"), ""),
    ],
)
def test_selectors_mean_what_they_do_in_kubernetes(cluster, selector, nodes):
    cluster.config("x", selector)
    assert set(cluster.writes()) == set(nodes)


@pytest.mark.parametrize(("year", "writes"), [(2019, {"a": "z"}), (2020, dict.fromkeys("abc", "all"))])
def test_the_older_config_wins_then_the_first_by_name_and_the_loser_gets_no_node(cluster, year, writes):
    cluster.config("z", RACK_1, year=year)
    cluster.config("all")
    assert cluster.writes() == writes


def test_a_conflicting_config_does_not_occupy_nodes(cluster):
    cluster.config("1st", RACK_1)
    cluster.config("2nd")
    cluster.config("3rd", expression("rack", "In", "2"))
    assert cluster.writes() == {"a": "1st", "b": "3rd"}


@pytest.mark.parametrize(
    ("change", "writes"),
    [
        (lambda cluster: None, {}),
        (lambda cluster: cluster.node("d", role="x"), {}),
        (lambda cluster: cluster.config("2nd", ROLE_X, spec={**SPEC, "added": 1}), {}),
        (lambda cluster: cluster.config("2nd", RACK_1), {}),
        (lambda cluster: cluster.config("3rd", expression("rack", "In", "2")), {}),
        (lambda cluster: (cluster.node("b", rack="3"), cluster.config("3rd", RACK_3)), {"b": "3rd"}),
        (lambda cluster: cluster.put("labels", "b", None), {"b": "delete"}),
        (lambda cluster: cluster.put("configs", "2nd", None), {"b": "delete"}),
    ],
    ids=["at rest", "new node", "edit", "other selector", "younger rival", "node moves on", "node gone", "config gone"],
)
def test_a_config_in_a_conflict_loses_only_the_nodes_that_the_winner_selects(cluster, change, writes):
    cluster.node("a", role="x")
    cluster.node("b", role="x", rack="2")
    cluster.config("1st", RACK_1)
    cluster.config("2nd", ROLE_X)
    for node in "ab":
        cluster.node_config(node, "2nd")

    cluster.node("a", role="x", rack="1")
    change(cluster)
    assert cluster.writes() == {"a": "1st"} | writes


def test_a_conflict_names_the_winner_and_ends_without_a_deletion(cluster):
    cluster.config("1st", RACK_1)
    cluster.config("2nd")
    cluster.node_config("a", "1st")
    reason, message = cluster.conditions("2nd")[CONFLICT]
    assert (reason, "1st governs a" in message) == ("configurationConflict", True)
    cluster.put("configs", "1st", None)
    assert CONFLICT not in cluster.conditions("2nd")
    assert cluster.writes() == dict.fromkeys("abc", "2nd")


def test_a_hand_written_config_is_taken_over_only_on_a_selected_node(cluster):
    for node in ("a", "b", "not-joined-yet"):
        cluster.node_config(node)
    cluster.config("x", RACK_1)
    assert cluster.writes() == {"a": "x"}


@pytest.mark.parametrize(
    ("change", "writes"),
    [
        (lambda cluster: cluster.node("a", rack="1", more="x"), {}),
        (lambda cluster: cluster.node("d", rack="1"), {"d": "x"}),
        (lambda cluster: cluster.node_config("a", "x", spec={**SPEC, "added": 1}), {"a": "x"}),
        (lambda cluster: cluster.put("node_configs", "a", None), {"a": "x"}),
        (lambda cluster: cluster.node("a", rack="9"), {"a": "delete"}),
        (lambda cluster: cluster.put("labels", "a", None), {"a": "delete"}),
        (lambda cluster: cluster.put("configs", "x", None), {"a": "delete"}),
        (lambda cluster: cluster.config("x", spec={"typo": 1}), {}),
    ],
    ids=["at rest", "new node", "drift", "removed", "relabelled", "node gone", "config gone", "typo"],
)
def test_what_a_change_causes(cluster, change, writes):
    cluster.config("x", RACK_1)
    cluster.node_config("a", "x")
    change(cluster)
    assert cluster.writes() == writes


def test_a_typo_does_not_hand_the_nodes_to_a_younger_config(cluster):
    cluster.config("1st", RACK_1, spec={"typo": 1})
    cluster.node_config("a", "1st")
    cluster.config("2nd")
    assert cluster.writes() == {}
    assert cluster.conditions("1st") == dict.fromkeys(["Applied", "Stalled"], ("Invalid", "spec.spec.typo: is unknown"))


def test_the_status_quotes_only_agents_that_have_seen_the_current_spec(cluster):
    cluster.config("x")
    cluster.node_config("a", "x", Applied="stale", observed=1)
    cluster.node_config("b", "x", Applied="too many VFs")
    cluster.node_config("c", "x", Healthy="no eth1")
    assert cluster.conditions("x") == {
        "Applied": ("Rejected", "b: too many VFs"),
        "Healthy": ("NodeProblems", "c: no eth1"),
        "Stalled": ("Rejected", "b: too many VFs"),
    }
    assert (cluster.status("x")["nodes"], cluster.status("x")["appliedNodes"]) == (3, 1)


def test_a_conflicting_config_is_stalled_until_the_conflict_ends(cluster):
    cluster.config("1st", RACK_1)
    cluster.config("2nd")
    conditions = [(condition["type"], condition["status"]) for condition in cluster.status("2nd")["conditions"]]
    assert conditions == [("Applied", "False"), (CONFLICT, "True"), ("Stalled", "True")]
    cluster.put("configs", "1st", None)
    assert "Stalled" not in cluster.conditions("2nd")


@pytest.mark.parametrize(
    "change",
    [
        lambda cluster: None,
        lambda cluster: cluster.node("a", rack="9"),
        lambda cluster: cluster.node_config("a", "x", Applied="an earlier spec was wrong", observed=1),
        lambda cluster: cluster.node_config("a", "x", Healthy="no eth1"),
        lambda cluster: cluster.node_config("a", "x", Applied="restart the agent", reason="RestartRequired"),
    ],
    ids=["no answer", "no node", "node down since a rejection", "node problem", "restart required"],
)
def test_a_valid_config_has_no_condition_that_blocks_a_sync(cluster, change):
    cluster.config("x", RACK_1)
    change(cluster)
    assert cluster.conditions("x").keys() <= {"Applied", "Healthy"}


def test_stalled_quotes_the_node_that_refuses_and_not_one_that_needs_a_restart(cluster):
    cluster.config("x")
    cluster.node_config("a", "x", Applied="restart the agent", reason="RestartRequired")
    cluster.node_config("b", "x", Applied="too many VFs")
    assert cluster.conditions("x")["Stalled"] == ("Rejected", "b: too many VFs")


def test_an_unchanged_status_is_equal_later(cluster):
    cluster.config("x")
    written = cluster.configs["x"].raw["status"] = cluster.status("x")
    assert cluster.status("x", now="later") == written


def test_problems_are_counted_under_the_reasons_of_the_status_command(cluster):
    cluster.config("old", RACK_1)
    cluster.config("new", RACK_1, year=2021)
    cluster.config("none", {"matchLabels": {"rack": "9"}})
    cluster.node_config("a", "old")
    cluster.node_config("typo", observed=None)
    counts = problem_counts(map(cluster.status, cluster.configs), cluster.node_configs.values())
    assert counts == {"Conflicting": 1, "NoNodes": 1, "NotObserved": 1}
