"""``config check`` judges the merged layers, and finds near misses."""

from importlib.metadata import entry_points

import pytest
import yaml

from dragoman.settings.installed import Installed
from dragoman_check._check import files
from dragoman_hookspecs import DeviceManager
from plugins.check.tests.integration.acme import ACME

VXLAN = DeviceManager(type="vxlan", settings_key="vxlan", create=object)
INSTALLED = Installed([ACME, VXLAN], {"acme": [ACME], "vxlan": [VXLAN], "wlan": []})


@pytest.fixture
def check(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def run(contents, *named):
        for name, content in contents.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(content if isinstance(content, str) else yaml.safe_dump(content))
        return files.check_paths(
            [(tmp_path / name).relative_to(tmp_path) for name in named or contents], INSTALLED, None
        )

    return run


def places(results):
    return [(fault.layer, fault.path) for fault in results.faults]


def acme(**section):
    return {"deviceManagerConfigs": {"acme": section}}


def config(kind, spec):
    spec = {"spec": spec} if kind == "ClusterConfig" else spec
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": "n"}, "spec": spec}


@pytest.mark.parametrize("named", [".", "settings.toml", "conf.d/port.json"])
def test_toml_and_json_are_merged_and_those_of_other_programs_are_skipped(check, named):
    contents = {
        "settings.toml": '[deviceManagerConfigs.acme]\nsite = "a"',
        "conf.d/port.json": '{"deviceManagerConfigs": {"acme": {"port": "x"}}}',
        ".vscode/settings.json": "{ // comment",
        "other/settings.toml": "debug = true",
        "pyproject.toml": "[project]",
    }
    ((layer, path),) = places(check(contents, named))
    assert (layer.endswith("conf.d/port.json"), path) == (True, "deviceManagerConfigs.acme.port")


FOREIGN = {"conf.d/web.json": '{"service": {}}', "conf.d/inputs.toml": "[agent]", "conf.d/http.yaml": "instances: []"}


@pytest.mark.parametrize("beside", [{}, {"settings.json": '{"theme": "dark"}'}, {"settings.json": "[1, 2]"}])
def test_the_conf_d_of_another_program_is_skipped_in_a_folder(check, beside):
    results = check({f"other/{name}": text for name, text in (FOREIGN | beside).items()}, ".")
    assert (results.faults, results.warnings, results.checked) == ([], [], 0)


@pytest.mark.parametrize("ours", ["settings.yaml", "conf.d/10.yaml"])
def test_the_files_of_other_programs_are_errors_in_the_conf_d_of_an_agent(check, ours):
    results = check(FOREIGN | {ours: acme(site="a")}, ".")
    assert ({path for _, path in places(results)}, results.notes) == ({"service", "agent", "instances"}, [])


def test_a_named_settings_file_gets_the_syntax_error_of_an_agent(check):
    (fault,) = check({"mine.json": '// mine\n{"logging": {}}\n- a: b: c'}).faults
    assert str(fault).startswith("mine.json: line 1: remove this comment")


def device_class(selector, driver="net.dragoman.dev", **parameters):
    spec = {
        "selectors": [{"cel": {"expression": selector}}],
        "config": [{"opaque": {"driver": driver, "parameters": parameters}}],
    }
    return {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": "c"}, "spec": spec}


def manager_is(name):
    return f'device.attributes["net.dragoman.dev"].deviceManager == "{name}"'


@pytest.mark.parametrize(
    "named", [("settings.yaml",), ("conf.d/10.yaml",), ("conf.d/10.yaml", "settings.yaml"), (".",)]
)
def test_a_file_is_merged_with_its_drop_ins_however_they_are_named(check, named):
    assert places(check({"settings.yaml": acme(port="x"), "conf.d/10.yaml": acme(site="a", port=1)}, *named)) == []
    clash = {"settings.yaml": "kubernetes: {kubeconfig: /k}", "conf.d/10.yaml": "kubernetes: {server: 'http://a'}"}
    assert [fault.path for fault in check(clash, *named).faults] == ["kubernetes.server"]


def test_several_files_are_merged_in_order_but_those_of_two_nodes_are_not(check):
    assert places(check({"a.yaml": acme(site="a"), "b.yaml": acme(port=1)})) == []
    assert places(check({"a.yaml": acme(site="a"), "b.yaml": acme(site=None)})) == [
        ("b.yaml", "deviceManagerConfigs.acme.site")
    ]
    assert places(check({"one/settings.yaml": acme(port=1), "two/settings.yaml": acme(site="a")})) == [
        ("one/settings.yaml", "deviceManagerConfigs.acme.site")
    ]


@pytest.mark.parametrize(("kind", "prefix"), [("NodeConfig", "spec"), ("ClusterConfig", "spec.spec")])
def test_an_object_is_checked_on_top_of_the_files(check, kind, prefix):
    assert places(check({"settings.yaml": acme(port=1), "o.yaml": config(kind, acme(site="a"))})) == []
    assert places(check({"o.yaml": config(kind, acme(port=1))})) == []
    assert places(check({"o.yaml": config(kind, acme(port=1)), "settings.yaml": ""})) == [
        (f"o.yaml: {kind} n", f"{prefix}.deviceManagerConfigs.acme.site")
    ]
    assert places(check({"settings.yaml": "pools: [{name: ''}]", "o.yaml": config(kind, {"pools": []})})) == [
        ("settings.yaml", "pools[0].name")
    ]


def test_blocked_and_required_plugins_count_as_in_the_agent(check):
    assert places(check({"settings.yaml": {"blockedPlugins": ["acme"]}, "b.yaml": acme(port="x")})) == []
    assert places(check({"settings.yaml": {"requiredPlugins": ["acme"]}, "b.yaml": acme(site="a", enabled=False)})) == [
        ("b.yaml", "deviceManagerConfigs.acme.enabled")
    ]


def test_a_drop_in_whose_body_is_commented_out_is_a_warning(check):
    results = check({"settings.yaml": acme(site="a"), "conf.d/10.yaml": "deviceManagerConfigs:\n#  x: {}\npools:\n"})
    (warning,) = results.warnings
    assert results.faults == []
    assert warning.startswith("conf.d/10.yaml: deviceManagerConfigs is empty")
    assert "resets deviceManagerConfigs.acme of settings.yaml" in warning


@pytest.mark.parametrize(
    ("spec", "words"),
    [
        ({"deviceManagerConfigs": {"macvaln": {}}}, "did you mean macvlan?"),
        ({"deviceManagerConfigs": {"sr-iov": {"enabled": False}}}, "did you mean sriov?"),
        ({"deviceManagerConfigs": {"acme-nic": {}}}, "did you mean acme?"),
        ({"deviceManagerConfigs": {"metadata": {}}}, "belongs under pluginConfigs"),
        ({"pluginConfigs": {"macvlan": {}}}, "belongs under deviceManagerConfigs"),
        ({"pluginConfigs": {"dumy": {}}}, "did you mean deviceManagerConfigs.dummy?"),
        ({"pluginConfigs": {"adressPools": {}}}, "did you mean addressPools?"),
        ({"pools": [{"name": "p", "filter": {"deviceManagers": ["macvaln"]}}]}, "did you mean macvlan?"),
    ],
)
def test_a_near_miss_is_an_error_in_every_kind_of_layer(check, spec, words):
    for content in (spec, config("NodeConfig", spec), config("ClusterConfig", spec)):
        (fault,) = check({"a.yaml": content}).faults
        assert fault.message.endswith(words)


@pytest.mark.parametrize("key", ["vxlan", "wlan", "macvtap", "sriov"])
def test_a_name_of_an_installed_blocked_or_absent_plugin_is_no_near_miss(check, key):
    assert places(check({"a.yaml": {"deviceManagerConfigs": {key: {}}}})) == []


def test_the_environment_is_a_layer(check, monkeypatch):
    monkeypatch.setenv("DRAGOMAN_DEVICE_MANAGER_CONFIGS__RXQUEUE__ENABLED", "false")
    monkeypatch.setenv(name := "DRAGOMAN_DEVICE_MANAGER_CONFIGS__MACVALN__ENABLED", "false")
    assert places(check({"a.yaml": ""})) == [(f"environment {name}", "deviceManagerConfigs.macvaln")]


@pytest.mark.parametrize(
    ("content", "path"),
    [
        (device_class("true", "net.dragonman.dev", locked=["mtu"]), "spec.config[0].opaque.driver"),
        (device_class('device.driver == "net.dragoman.io"'), "spec.selectors[0].cel.expression"),
        (device_class(manager_is("sriov")), "spec.selectors[0].cel.expression"),
        (device_class(manager_is("vxlan"), mtu=9000), None),
        # The claims bring the addresses from which the gateway is reached.
        (device_class("true", routes=[{"destination": "default", "gateway": "192.0.2.1"}]), None),
        (device_class(manager_is("sr-iov"), "gpu.example.com", anything=1), None),
    ],
)
def test_a_class_is_checked_without_a_claim(check, content, path):
    assert [fault.path for fault in check({"c.yaml": content}).faults] == ([path] if path else [])


@pytest.mark.variation
@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("builtin.upgrad", "did you mean builtin.upgrade?"),
        ("fragments", "did you mean builtin.fragments?"),
        ("builtins", "did you mean builtin?"),
        ("builtin.health", "remove it"),
        ("builtin.node_status", "remove it"),
        ("builtin.check", "remove it"),
        ("vxlna", "did you mean vxlan?"),
        ("infiniflow", "not installed here"),
    ],
)
def test_a_blocked_name_without_effect_is_a_warning(check, name, words):
    results = check({"settings.yaml": {"blockedPlugins": ["builtin", "builtin.node-config", "ACME", "wlan", name]}})
    (warning,) = results.warnings
    assert results.faults == []
    assert f"{name!r} has no effect" in warning
    assert words in warning


def test_every_name_that_can_be_blocked_gets_a_note_on_what_stops_working(check):
    built_in = ["builtin.fragments", "builtin.node_config", "builtin.upgrade"]
    names = [*built_in, *entry_points(group="dragoman.plugins").names]
    notes = check({"settings.yaml": {"blockedPlugins": names}}).notes
    effects = dict(note.removeprefix("plugin ").split(": it is listed in blockedPlugins, so ") for note in notes)
    assert sorted(effects) == sorted(names)
    assert "unchecked" in effects["builtin.upgrade"]
    assert "macvlan links" in effects["macvlan"]


@pytest.mark.parametrize(("name", "words"), [("eth1\xa0", "no-break space (U+00A0)"), ("eth1 ", "ends with a space")])
def test_an_invisible_character_in_quotes_is_a_warning(check, name, words):
    pools = f'pools: [{{name: p, filter: {{ifNames: [eth0, "{name}"]}}}}]'
    results = check({"settings.yaml": pools, "n.yaml": config("NodeConfig", acme(site=name))})
    of_object, warning = sorted(results.warnings)
    assert results.faults == []
    assert of_object.startswith("n.yaml: NodeConfig n: deviceManagerConfigs.acme.site: ")
    assert warning.startswith("settings.yaml: pools[0].filter.ifNames[1]: ")
    assert words in warning


@pytest.mark.parametrize(("domain", "count"), [("net.dragoman.io", 1), ("net.dragoman.dev", 0), ("k8s.io", 0)])
def test_a_misspelt_domain_in_a_selector_is_a_warning(check, domain, count):
    found = check({"c.yaml": device_class(f'device.attributes["{domain}"].pool == "a"')})
    assert (found.faults, sum("did you mean net.dragoman.dev?" in each for each in found.warnings)) == ([], count)
