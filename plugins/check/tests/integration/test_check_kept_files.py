"""``config check`` on the files that people keep: drop-ins, ClusterConfigs and the chart's values."""

from pathlib import Path

import pytest
import yaml

from dragoman.cli import descriptors
from dragoman.settings.installed import Installed
from dragoman_check import _chart as chart
from dragoman_check._check.files import check_paths
from plugins.check.tests.integration.acme import ACME
from plugins.check.tests.integration.config_objects import BACKUP, config, config_map, helm_release, network

ROOT = Path(__file__).parents[4]


@pytest.fixture(scope="module")
def installed():
    return Installed([*descriptors.installed(), ACME])


@pytest.fixture
def check(tmp_path, monkeypatch, installed):
    monkeypatch.chdir(tmp_path)

    def run(contents, *named):
        for name, content in contents.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(yaml.safe_dump(content))
        return check_paths(map(Path, named or contents), installed, None)

    return run


def application(values):
    spec = {"source": {"chart": "dragoman", "helm": {"values": yaml.safe_dump(values)}}}
    return {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "a"}, "spec": spec}


FIRST = {"settings.yaml": {}, "conf.d/10.yaml": network("storage", "eth1")}


@pytest.mark.parametrize(("name", "content"), [("conf.d/20.yaml", BACKUP), ("all.yaml", config("all", BACKUP))])
def test_a_layer_that_drops_a_network_is_named_with_what_it_drops(check, name, content):
    results = check(FIRST | {name: content})
    entry, pool = results.warnings
    assert not results.faults
    assert entry.startswith(name)
    assert "conf.d/10.yaml, which drops parentIfName=eth1;" in entry
    assert "conf.d/10.yaml, which drops storage;" in pool


def test_a_layer_that_only_changes_an_entry_drops_nothing(check):
    assert not check(FIRST | {"conf.d/20.yaml": network("storage", "eth1", count=8, mode="vepa")}).warnings


@pytest.mark.parametrize("named", ["settings.yaml", "conf.d/20.yaml", "."])
@pytest.mark.parametrize(("pool", "paths"), [("backup", []), ("storage", ["spec.spec.pools[0].name"])])
def test_a_fragment_in_conf_d_is_checked_on_top_of_the_other_files(check, named, pool, paths):
    fragment = config("b", network(pool, "eth2", name="b"), kind="ConfigFragment")
    results = check(FIRST | {"conf.d/20.yaml": fragment}, named)
    assert ([fault.path for fault in results.faults], results.warnings, results.checked) == (paths, [], 3)


def rack(operator, *values):
    return {"matchExpressions": [{"key": "rack", "operator": operator, "values": list(values)}]}


@pytest.mark.parametrize(
    ("first", "second", "count"),
    [
        ({}, {}, 1),
        ({"matchLabels": {"kubernetes.io/os": "linux"}}, rack("Exists"), 1),
        ({"matchLabels": {"rack": "a", "gpu": "yes"}}, rack("In", "a", "b"), 1),
        (rack("NotIn", "a"), rack("DoesNotExist"), 1),
        (rack("NotIn", "a"), rack("In", "a"), 0),
        (rack("In", "a", "b"), rack("In", "b", "c"), 0),
        ({"matchLabels": {"gpu": "yes"}}, rack("Exists"), 0),
    ],
)
def test_cluster_configs_that_must_overlap_are_named(check, first, second, count):
    results = check({"1.yaml": config("red", {}, first), "2.yaml": config("blue", {}, second)})
    assert ["red" in warning and "blue" in warning for warning in results.warnings] == [True] * count


@pytest.mark.parametrize("file", ["docs/examples/production-values.yaml", "deploy/chart/values.yaml"])
def test_our_own_values_pass(check, file):
    results = check({}, ROOT / file)
    assert (results.faults, results.warnings, bool(results.checked)) == ([], [], True)
    assert yaml.safe_load((ROOT / file).read_text()).keys() <= chart.VALUE_KEYS


@pytest.mark.variation
@pytest.mark.parametrize("named", ["a.yaml", "."])
@pytest.mark.parametrize("wrap", [dict, helm_release, application, lambda values: {"dragoman": values}])
@pytest.mark.parametrize(
    ("values", "path"),
    [
        ({"settings": {"deviceManagerConfigs": {"acme": {"site": "a", "prot": 1}}}}, "Configs.acme.prot"),
        ({"multus": {"rules": {"a": {"vlans": ["9-1"]}}, "countVfs": "never"}}, "multus.rules.a.vlans[0]"),
        ({"deviceClasses": {"a": {"pool": "a", "parameters": {"mtu": "large"}}}}, "parameters.mtu"),
        ({"deviceClasses": {"a": {"pol": "a"}}}, "deviceClasses.a.pol"),
        ({"image": {"repository": "example.com/dragoman"}, "pools": []}, "pools"),
    ],
)
def test_a_mistake_in_the_values_is_found_wherever_they_stand(check, named, wrap, values, path):
    (fault,) = check({"a.yaml": wrap(values)}, named).faults
    assert fault.path.endswith(path)


def test_a_mistake_has_its_line_and_path_in_the_values(check):
    (fault,) = check({"a.yaml": {"multus": {"coexist": True, "trunks": {"bond0": []}}}}).faults
    assert (fault.layer.split(":")[:2], fault.path) == (["a.yaml", "4"], "multus.trunks.bond0")


def test_the_values_of_other_charts_are_not_taken_for_ours(check):
    values = {"image": {"repository": "web"}, "settings": {"theme": "dark"}}
    assert not check({"values.yaml": values, "release.yaml": helm_release(values, "web")}, ".").faults


def test_the_rendered_settings_are_checked_and_lie_below_a_cluster_config(check):
    (fault,) = check({"a.yaml": config_map({"deviceManagerConfigs": {"acme": {"site": "a", "prot": 1}}})}).faults
    assert fault.path == "deviceManagerConfigs.acme.prot"
    results = check({"a.yaml": config_map(network("storage", "eth1")), "b.yaml": config("all", BACKUP)})
    assert "net-settings, which drops storage" in results.warnings[-1]
