"""``config check`` passes correct input that is partial, or that is for plugins which it cannot ask."""

from dataclasses import dataclass, replace
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli import command_plugins, descriptors
from dragoman.cli.main import main
from dragoman.settings.installed import Installed
from dragoman_check._check.files import check_paths
from dragoman_hookspecs import DeviceManager
from plugins.check.tests.integration.config_objects import config, config_map, helm_release, network, rendered
from plugins.check.tests.integration.manifests import DRIVER, device_class, dra, entry, template

ROOT = Path(__file__).parents[4]


@dataclass(frozen=True, kw_only=True)
class TunnelParameters:
    remote: str
    port: int = 4789


TUNNEL = DeviceManager(type="tunnel", settings_key="tunnel", create=object, parameters=TunnelParameters)


@pytest.fixture(scope="module")
def installed():
    found = descriptors.find()
    return replace(found, descriptors=[*found.descriptors, TUNNEL])


@pytest.fixture
def check(tmp_path, monkeypatch, installed):
    """Write one file for each keyword, and check the folder or the ``named`` files."""
    monkeypatch.chdir(tmp_path)

    def run(*named, installed=installed, checks=(), **documents):
        for name, document in documents.items():
            Path(f"{name}.yaml").write_text(yaml.safe_dump(document))
        return check_paths(map(Path, named or ["."]), installed, None, checks)

    return run


def own(kind, **spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": "ANY"}, "spec": spec}


LISTED = {"patches": [{"path": "patch.yaml"}]}
MISSPELT = {"opaque": {"driver": "net.dragoman.deb", "parameters": {}}}


@pytest.mark.parametrize("named", [(), ("patch.yaml", "kustomization.yaml")])
@pytest.mark.parametrize(
    ("patch", "wrong"),
    [
        (own("ClusterConfig", nodeSelector={"matchLabels": {"rack": "a"}}), None),
        (own("ClusterConfig", nodeSelecter="rack=a"), "spec.nodeSelecter"),
        (own("ClusterConfig", nodeSelecter={"$patch": "delete"}), None),
        (own("ConfigFragment", nodeSelector={"matchExpression": []}), "spec.nodeSelector.matchExpression"),
        (own("ConfigFragment", spec={"pools": [{"$patch": "replace"}, {"name": "a"}]}), None),
        (own("NodeConfig", logging=None) | {"$patch": "merge"}, None),
        (own("ClusterConfig", spec={"pools": [{"name": "a", "fliter": {}}]}), "spec.spec.pools[0].fliter"),
        (template(entry("net", remote="a", mtu=9000), requests=[{"name": "other"}]), None),
        (dra("DeviceClass", "net", {"config": [entry(mtu="large")]}), "spec.config[0].opaque.parameters.mtu"),
        (dra("DeviceClass", "net", {"config": [MISSPELT]}), "spec.config[0].opaque.driver"),
        (helm_release({"settings": {"logging": {"levle": "debug"}}}), "spec.values.settings.logging.levle"),
        ([{"op": "add", "path": "/spec/stable", "value": True}], None),
    ],
)
def test_only_what_a_patch_sets_as_a_whole_is_judged(check, named, patch, wrong):
    results = check(*named, kustomization=LISTED, patch=patch)
    assert ([fault.path for fault in results.faults], results.warnings) == ([wrong] if wrong else [], [])


@pytest.mark.parametrize(("spec", "paths"), [({"stable": True}, []), ({"stabel": True}, ["spec.stabel"])])
def test_a_patch_of_a_plugins_kind_is_found_outside_the_kustomizations_folder(check, spec, paths):
    Path("prod").mkdir()
    Path("prod/kustomization.yaml").write_text("patchesStrategicMerge: [../patch.yaml]")
    results = check(checks=command_plugins.checks()[0], patch=own("AddressPool", **spec))
    assert [fault.path for fault in results.faults] == paths


OPERATIONS = [{"op": "add", "path": "/spec/stable", "value": True}]


@pytest.mark.parametrize(
    ("files", "unapplied"),
    [
        ({"kustomization": LISTED, "patch": OPERATIONS}, "patch.yaml"),
        ({"kustomization": {"patches": [{"patch": yaml.safe_dump(OPERATIONS)}]}}, "kustomization.yaml"),
        ({"kustomization": {"patchesStrategicMerge": [yaml.safe_dump(own("AddressPool"))]}}, "kustomization.yaml"),
        ({"kustomization": {"patchesStrategicMerge": ["other.yaml"]}, "patch": OPERATIONS}, None),
    ],
)
def test_a_json_patch_or_an_inline_patch_gets_the_advice_to_build(check, files, unapplied):
    results = check(**files)
    advised = [note for note in results.notes if "kustomize build" in note]
    assert [f"not applied: {unapplied};" in note for note in advised] == [True] * bool(unapplied)
    assert (results.faults, results.warnings) == ([], [])


QVLAN = {"deviceManagerConfigs": {"qvlan": {}}, "pools": [{"name": "p", "filter": {"deviceManagers": ["qvlan"]}}]}
USERS = {
    "nodes": config("all", QVLAN),
    "selector": device_class(entry(vni=7), test='deviceManager == "qvlan"'),
    "others": template(entry(linkPlugins={"qvlan": {"vni": 7}}, addressFrom={"qvlan": "a"})),
}
INSTALLER = {"template": {"spec": {"containers": [{"name": "a"}], "initContainers": [{"name": "plugin-qvlan"}]}}}


@pytest.mark.parametrize(
    "declaration",
    [
        {"values": {"settings": QVLAN, "plugins": {"qvlan": {"image": "i"}}}},
        {"values": helm_release({"settings": QVLAN, "thirdPartyNames": ["qvlan"]})},
        {"values": config_map(QVLAN), "agents": rendered("DaemonSet", "agent", spec=INSTALLER)},
    ],
)
def test_a_declared_name_is_no_typing_error(check, declaration):
    assert {fault.layer.partition(".")[0] for fault in check(**USERS).faults} == set(USERS)
    results = check(**declaration)
    assert (results.faults, results.warnings) == ([], [])


def test_a_declared_parameter_or_driver_excuses_no_other_mistake(check):
    plugins = {"vxlan": {"image": "i", "parameters": ["vni"]}, "sriov": {"enabled": True}}
    values = helm_release({"plugins": plugins, "thirdPartyNames": ["net.dragoman.de"]})
    other_driver = {"opaque": {"driver": "net.dragoman.de", "parameters": {}}}
    assert check(values=values, net=device_class(entry(vni=7, locked=["vni"]), other_driver)).faults == []

    for wrong in (device_class(entry(vin=7)), device_class(MISSPELT), device_class(test='deviceManager == "sriov"')):
        assert len(check(net=wrong).faults) == 1


VXLAN_VALUES = {"plugins": {"vxlan": {"image": "i", "parameters": ["remotePort"]}}}


def rendered_vxlan():
    """Return the shipped admission policy with one more parameter, and agents that install its plugin."""
    shipped = (ROOT / "deploy/manifests/install/dragoman.yaml").read_text().split("\n---\n")
    [policy] = [text for text in shipped if "- name: known\n" in text]
    policy = yaml.safe_load(policy.replace('["addressFrom",', '["remotePort", "addressFrom",'))
    return {"policy": policy, "agents": rendered("DaemonSet", "agent", spec=INSTALLER)}


@pytest.mark.parametrize("is_rendered", [False, True])
def test_values_and_the_rendered_chart_declare_the_same_parameters(check, is_rendered):
    declaration = rendered_vxlan() if is_rendered else {"values": helm_release(VXLAN_VALUES)}
    results = check(**declaration, claim=template(entry(remotePort=7)))
    assert (results.faults, results.warnings) == ([], [])

    [fault] = check(claim=template(entry(remoteport=7, mtu=1400))).faults
    assert fault.message == "is not a known key; did you mean remotePort?"
    assert len(check(claim=template(entry(macvlanMode="none"))).faults) == 1


@pytest.mark.parametrize(
    ("admission", "is_needed"), [({}, False), ({"enabled": False}, True), ({"unknownParameters": "Ignore"}, True)]
)
def test_the_advice_to_render_asks_for_the_values_too_if_only_they_have_the_parameters(check, admission, is_needed):
    notes = check(values=helm_release(VXLAN_VALUES | {"admission": admission})).notes
    assert ["give this file too" in note for note in notes if "helm template" in note] == [is_needed]


def test_the_shells_variables_apply_to_a_settings_file_but_not_to_the_charts_values(check, monkeypatch):
    monkeypatch.setenv("DRAGOMAN_VERSION", "1.2.3")
    settings = network("storage", "eth1")
    assert check(values={"settings": settings}, nodes=config("all", settings)).faults == []
    assert [fault.layer for fault in check("settings.yaml", settings=settings).faults] == [
        "environment DRAGOMAN_VERSION"
    ]


def test_the_charts_values_cannot_extend_a_list(check):
    [fault] = check(values=helm_release({"settings": {"pools": ["dynaconf_merge"]}})).faults
    assert "only in a settings file" in fault.message


@pytest.mark.parametrize(
    ("of_class", "of_claim", "is_missing"),
    [
        ({"port": 1}, {"remote": "a"}, False),
        ({"remote": "a"}, {"port": 1}, False),
        ({"port": 1}, None, False),
        ({"port": 1}, {"mtu": 1400}, True),
    ],
)
def test_a_required_parameter_is_missing_only_if_class_and_claim_lack_it(check, of_class, of_claim, is_missing):
    claims = {"claim": template(entry(**of_claim))} if of_claim else {}
    results = check(net=device_class(entry(**of_class), test='deviceManager == "tunnel"'), **claims)
    assert ["remote: is missing" in str(fault) for fault in results.faults] == [True] * is_missing


def test_the_remaining_managers_do_not_judge_for_one_that_cannot_be_imported(check):
    partly = Installed([TUNNEL], broken=["dragoman-macvlan: No module named 'fcntl'"])
    parameters = entry(macvlanMode="bridge", linkPlugins={"sourceCheck": {}}, addressFrom={"pool": "lan"})
    results = check(installed=partly, net=device_class(parameters), claim=template(entry(podIfName="net1")))
    assert results.faults == []
    assert ["cannot be imported" in warning and "fcntl" in warning for warning in results.warnings] == [True]
    assert len(check(installed=partly, claim=template(entry(mtu="large"))).faults) == 1


@pytest.mark.parametrize(("options", "code"), [([], 0), (["--strict"], 1)])
def test_the_last_line_counts_warnings_and_strict_makes_them_fail(options, code):
    text = yaml.safe_dump(template({"opaque": {"driver": DRIVER, "parameters": {"podIfName": "net{i}"}}}))
    result = CliRunner().invoke(main, ["config", "check", *options, "-"], input=text)
    assert (result.exit_code, result.stderr.splitlines()[-1]) == (code, "1 checked, 0 faults, 1 warning")


EXAMPLES = [*ROOT.glob("deploy/examples/*.yaml"), *ROOT.glob("docs/examples/*.yaml"), *ROOT.glob("docs/examples/*/")]


@pytest.mark.variation
@pytest.mark.parametrize("example", sorted(EXAMPLES), ids=lambda path: path.name)
def test_each_example_passes_a_strict_check(example):
    result = CliRunner().invoke(main, ["config", "check", "--strict", str(example)])
    assert result.exit_code == 0, result.output


@pytest.mark.variation
@pytest.mark.parametrize("kind", ["link", "device-node", "link-plugin", "address-provider"])
def test_a_new_plugin_passes_a_strict_check_before_it_is_installed(tmp_path, monkeypatch, kind):
    monkeypatch.chdir(tmp_path)
    assert CliRunner().invoke(main, ["new-plugin", "vxlan", "--kind", kind]).exit_code == 0
    result = CliRunner().invoke(main, ["config", "check", "--strict", "dragoman-vxlan"])
    assert result.exit_code == 0, result.output
