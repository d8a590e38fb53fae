"""What ``status``, ``explain`` and ``plugins --cluster`` make of a node's facts. tests/e2e causes them for real."""

import datetime as dt
import importlib.metadata
import json

import msgspec
import pytest
from click.testing import CliRunner

import dragoman_macvlan
import dragoman_sriov
from dragoman.cli.cluster_plugins import Row, grouped
from dragoman.devices.publication import Decision, Intended
from dragoman.model.causes import devices_not_offered, warnings_of
from dragoman.model.devices.pools import PoolConfig, PoolFilter
from dragoman.plugins import PluginState, PluginStatus
from dragoman.status.chain import Pools, diagnose
from dragoman.status.manager_progress import ManagerFacts
from dragoman.status.packages import changed_packages
from dragoman_explain.command import command
from dragoman_hookspecs import Device, Inventory, Problem
from dragoman_kit.reports import Facts
from dragoman_testkit import objects
from tests.objects.selectors import spellings

NOW = dt.datetime(2030, 1, 1, tzinfo=dt.UTC)
NIC = f'device.attributes["{objects.DRIVER}"]'
MISSPELT_PARENT = {"macvlan": [devices_not_offered("link eht2 is missing", Facts(links=("eht2",)))]}


def plugin(name, type_="", state="loaded", version="1"):
    imported = {"kind": "manager", "type": type_, "settings_key": name} if type_ else {}
    return PluginStatus(
        name=name, state=PluginState(state), distribution=f"dragoman-{name}", version=version, **imported
    )


def macvlan_on(parent, **decided):
    attributes = {"deviceManager": "macvlan", "ifName": f"{parent}-mv", "parentIfName": parent}
    device = Device(
        name=f"{parent}-mv", identity=parent, attributes=attributes, filter_values={"parentIfNames": parent}
    )
    return Decision(device=device, manager="macvlan", **decided)


def facts(*plugins, sections=(), devices=(), **more):
    """A node that publishes a macvlan device on eth1."""
    return ManagerFacts(
        plugins=[plugin("macvlan", "macvlan"), plugin("sriov", "sr-iov"), *plugins],
        sections={key: {} for key in ("macvlan", *sections)},
        descriptors=[dragoman_macvlan.plugin, dragoman_sriov.plugin],
        decisions=[macvlan_on("eth1"), *devices],
        links={"eth1", "eth2"},
        **more,
    )


def report(name, of_node, **status):
    chain, time = msgspec.to_builtins(diagnose(of_node, Pools(), Pools()).chain), NOW.isoformat()
    status = {"chain": chain, "renewTime": time, "validSeconds": 60, **status}
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": name}}
    return head | {"spec": {"nodeName": name, "driver": objects.DRIVER}, "status": status}


def slice_of(name):
    attributes = {key: {"string": value} for key, value in macvlan_on("eth1").device.attributes.items()}
    spec = {"driver": objects.DRIVER, "nodeName": name, "pool": {"name": name, "resourceSliceCount": 1}}
    spec["devices"] = [{"name": "eth1-mv", "attributes": attributes}]
    return {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": {"name": name}, "spec": spec}


@pytest.fixture
def explain(tmp_path):
    """Runs where no manager is installed."""

    def run(selector, **nodes):
        items = [objects.device_class(expression=selector), objects.claim("a", objects.devices([objects.request()]))]
        for name, of_node in nodes.items():
            items += [slice_of(name), report(name, of_node)]
        (tmp_path / "dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        result = CliRunner().invoke(command(None), ["-f", str(tmp_path / "dump.json")], catch_exceptions=False)
        return result.stdout.splitlines()

    return run


@pytest.mark.variation
@pytest.mark.parametrize(
    ("attribute", "value", "of_node", "words"),
    [
        ("pfName", "ens1", facts(), "the device manager sr-iov has no settings"),
        ("pfName", "ens1", facts(sections=["sriov"]), "the device manager sr-iov finds no device"),
        ("parentIfName", "eth2", facts(warnings=MISSPELT_PARENT), "link eht2 is missing"),
        (
            "parentIfName",
            "eth2",
            facts(devices=[macvlan_on("eth2", refusal="xyzzy", intended=Intended.NO_POOL)]),
            "no pool matches the macvlan device eth2-mv",
        ),
        ("deviceManager", "ipvlan", facts(), "is not installed (it is in the package dragoman-ipvlan)"),
        ("deviceManager", "lte", facts(plugin("vendor", state="failed")), "dragoman-vendor 1 cannot be loaded"),
        ("deviceManager", "sriov", facts(), 'did you mean "sr-iov"?'),
        ("pfname", "ens1", facts(), "did you mean pfName?"),
        ("pfName", "ens1", facts(sections=["vfs"]), "sr-iov has no settings, and no plugin reads the section vfs"),
        ("pool", "lan", facts(), "the settings have no pool lan"),
        ("simName", "a", facts(plugin("modem", "modem", "disabled"), sections=["modem"]), "modem is disabled"),
        ("ifNmae", "a", facts(plugin("modem", "modem", "disabled"), sections=["modem"]), "did you mean ifName?"),
    ],
)
def test_the_first_sentence_follows_the_nodes_facts_in_every_spelling(explain, attribute, value, of_node, words):
    for selector in spellings(attribute, value):
        first, *rest = explain(selector, a=of_node)
        assert words in first, selector
        assert "did you mean" not in "".join(rest)


def test_a_selector_that_fails_for_other_devices_needs_the_devices_and_a_guard(explain):
    first, advice = explain(f'{NIC}.pfName == "ens1"', a=facts())
    assert ("sr-iov has no settings" in first, "has()" in advice) == (True, True)


def test_a_node_that_was_meant_to_have_the_devices_comes_first(explain):
    first, *_ = explain(objects.manager_is("sr-iov"), a=facts(), b=facts(sections=["sriov"]))
    assert "on node b, the device manager sr-iov finds no device" in first


def test_a_value_that_one_node_confirms_is_no_typo_on_another(explain):
    lines = explain(f'{NIC}.parentIfName == "eth2"', a=facts(), b=facts(warnings=MISSPELT_PARENT))
    assert ("link eht2 is missing" in lines[0], "did you mean" in "".join(lines)) == (True, False)


def test_an_excluded_value_is_not_said_to_be_selected(explain):
    first, *_ = explain(f'!({NIC}.parentIfName in ["eth12"] || {NIC}.ifName == "eth1-mv")', a=facts())
    assert "eth12" not in first


@pytest.mark.parametrize(
    ("wanted", "of_node", "step", "words"),
    [
        ({"parent_if_names": ("eth2",)}, facts(warnings=MISSPELT_PARENT), "NotFound", "link eht2 is missing"),
        ({"parent_if_names": ("eht1",)}, facts(), "NoPool", "none has parentIfNames eht1 (found: eth1)"),
        ({"device_managers": ("ipvlan",)}, facts(), "NotInstalled", "dragoman-ipvlan"),
        ({"device_managers": ("ipvlan",)}, facts(plugin("ipvlan", state="blocked")), "NotLoaded", "is blocked"),
    ],
)
def test_an_empty_pool_blames_its_filter_only_if_no_earlier_step_fails(wanted, of_node, step, words):
    pools = Pools([PoolConfig(name="lan", filter=PoolFilter(**wanted))], of_node.decisions)
    (problem,) = diagnose(of_node, pools, Pools()).pool_problems
    assert (problem.facts.reason, words in problem.message) == (step, True)
    assert ("filter" in problem.advice) is (step == "NoPool")


@pytest.mark.parametrize(("parent", "names_manager"), [("eht1", False), ("wwan0", True)])
def test_a_disabled_manager_is_not_blamed_for_a_misspelt_filter(parent, names_manager):
    of_node = facts(plugin("modem", "modem", "disabled"), sections=["modem"])
    pools = Pools([PoolConfig(name="lan", filter=PoolFilter(parent_if_names=(parent,)))], of_node.decisions)
    (problem,) = diagnose(of_node, pools, Pools()).pool_problems
    assert ("modem" in problem.message + problem.advice) is names_manager


def test_the_chain_does_not_grow_with_the_devices():
    devices = [macvlan_on(f"eth{number}", refusal=f"cause {number % 50}") for number in range(1000)]
    assert len(json.dumps(report("a", facts(devices=devices)))) < 4096


def test_a_warning_beyond_those_of_the_chain_is_not_lost_in_silence(explain):
    warnings = [
        devices_not_offered(f"link wan{number} is missing", Facts(links=(f"wan{number}",))) for number in range(6)
    ]
    first, *_ = explain(f'{NIC}.parentIfName == "wan5"', a=facts(warnings={"macvlan": warnings}))
    assert "macvlan has 6 warnings" in first


def test_a_refusal_beyond_those_of_the_chain_is_not_lost_in_silence(explain):
    devices = [macvlan_on(f"wan{number}", refusal=f"cause {number}") for number in range(6)]
    first, *_ = explain(f'{NIC}.parentIfName == "wan5"', a=facts(devices=devices))
    assert "withheld for 6 reasons" in first


def test_nodes_whose_causes_do_not_fit_into_the_answer_are_named(explain):
    nodes = {name: facts(devices=[macvlan_on("wan", refusal=f"cause of {name}")]) for name in "abcdef"}
    assert "further findings on node f are not shown" in "".join(explain(f'{NIC}.parentIfName == "wan"', **nodes))


@pytest.mark.parametrize("count", [16, 17])
def test_a_warning_says_if_its_facts_lack_entries(count):
    cause = Problem(reason="NoParent", message="link eth9 is missing", entries=tuple(map(str, range(count))))
    (warning,) = warnings_of(Inventory(devices=(), causes=(cause,)))
    assert (f"16 of its {count} entries" in warning.message) == (len(warning.facts.entries) < count)


def test_nodes_with_the_same_plugin_share_a_row():
    old, new = facts(plugin("modem")), facts(plugin("modem", version="2"))
    reports = [report("a", old), report("b", old), report("c", new), report("d", facts())]
    reports += [report("chainless", new, chain=None), report("dead", new, validSeconds=-1)]
    rows, notes = grouped(reports, objects.DRIVER, NOW)
    assert {row: nodes for row, nodes in rows.items() if row.name == "modem"} == {
        Row("modem", "dragoman-modem", "1", "loaded"): ["a", "b"],
        Row("modem", "dragoman-modem", "2", "loaded"): ["c"],
        Row("modem", "", "", "not-available"): ["d"],
    }
    assert [note.partition(",")[0] for note in notes] == ["node chainless: not checked", "node dead: not checked"]


def test_a_plugins_rows_begin_with_its_oldest_version():
    versions = ["0.1.9", "0.1.10", "0.2.0"]
    rows, _ = grouped([report(each, facts(plugin("modem", version=each))) for each in versions], objects.DRIVER, NOW)
    assert [row.version for row in rows if row.name == "modem"] == versions


def test_removed_and_replaced_packages_are_told_apart():
    running = {"click": importlib.metadata.version("click"), "pluggy": "0.1", "dragoman-absent": "3"}
    removed, replaced = changed_packages(running)
    assert removed.message.endswith("uninstalled: dragoman-absent 3")
    assert replaced.message.endswith(f": pluggy 0.1 (now {importlib.metadata.version('pluggy')})")


@pytest.mark.parametrize(
    ("manager", "of_node", "words"),
    [
        ("lte", facts(in_pod=True), "plugins.NAME.image"),
        ("lte", facts(sections=["lte"], in_pod=True), "plugins.NAME.image"),
        ("ipvlan", facts(in_pod=True), "an image of Dragoman with dragoman-ipvlan"),
        ("ipvlan", facts(plugin("ipvlan", state="blocked"), in_pod=True), "plugins.ipvlan.enabled"),
    ],
)
def test_an_agent_in_a_pod_gets_its_plugins_from_the_chart(explain, manager, of_node, words):
    answer = "".join(explain(objects.manager_is(manager), a=of_node))
    assert (words in answer, "SIGHUP" in answer) == (True, False)


def test_a_right_filter_is_not_blamed_if_only_its_pool_or_its_device_is_of_a_fragment():
    of_node = facts()
    pool = Pools(configs=[PoolConfig(name="lan", filter=PoolFilter(parent_if_names=("eth1",)))])
    device = Pools(devices=of_node.decisions)
    (problem,) = diagnose(of_node, own=pool, of_fragments=device).pool_problems
    assert "eth1-mv fits its filter, but comes from a ConfigFragment" in problem.message
    problem = diagnose(of_node, own=device, of_fragments=pool).chain.first_failure((), pools=["lan"])
    assert "eth1-mv fits its filter, but comes from the node's settings" in problem.message
