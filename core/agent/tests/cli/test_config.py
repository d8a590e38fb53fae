"""``dragoman config show``."""

import json
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory

import hypothesis
import pytest
import yaml
from click.testing import CliRunner, Result
from hypothesis import given
from hypothesis import strategies as st

from dragoman.cli.main import main
from dragoman.settings import SettingsError, check_file
from dragoman.settings.redaction import hide_credentials
from dragoman_hookspecs import HOST_ONLY, NodeService
from dragoman_hookspecs.values import Seconds


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "conf.d").mkdir()
    (tmp_path / "settings.yaml").write_text("nri: {index: '10'}\ndeviceManagerConfigs: {zzz: {count: 3}}\n")
    (tmp_path / "conf.d" / "10.yaml").write_text("pools: [{name: a, filter: {ifNames: [x]}}]\n")
    return tmp_path


def show(folder: Path, *args: str, **env: str) -> Result:
    return CliRunner().invoke(main, ["--config", str(folder / "settings.yaml"), "config", "show", *args], env=env)


def test_show_prints_every_value_with_its_layer(folder: Path) -> None:
    result = show(folder, "-o", "json", DRAGOMAN_POD_UID="u")
    rows = {row["path"]: (row["value"], row["origin"]) for row in json.loads(result.stdout)}
    assert rows["podUid"] == ("u", "environment DRAGOMAN_POD_UID")
    assert rows["nri.index"] == ("10", str(folder / "settings.yaml"))
    assert rows["nri.name"] == ("dragoman", "defaults")
    assert rows["deviceManagerConfigs.zzz.count"] == (3, str(folder / "settings.yaml"))
    assert rows["pools"] == ([{"name": "a", "filter": {"ifNames": ["x"]}}], str(folder / "conf.d" / "10.yaml"))
    assert rows["pluginConfigs"] == ({}, "defaults")
    assert rows["kubernetes.server"] == (None, "defaults")
    assert "nri" not in rows


def test_show_has_the_defaults_of_plugins(folder: Path) -> None:
    def rows(**env: str) -> dict[str, tuple[object, str]]:
        shown = json.loads(show(folder, "-o", "json", **env).stdout)
        return {row["path"]: (row["value"], row["origin"]) for row in shown}

    assert rows()["deviceManagerConfigs.macvlan.ifaces"] == ([], "defaults")
    assert "# deviceManagerConfigs.macvlan.ifaces: []  # defaults" in show(folder, "-o", "yaml").stdout.splitlines()
    variable = "DRAGOMAN_DEVICE_MANAGER_CONFIGS__DUMMY__COUNT"
    assert rows(**{variable: "3"})["deviceManagerConfigs.dummy.count"][1] == f"environment {variable}"


def test_show_has_the_fragments_that_apply_to_any_node(folder: Path) -> None:
    for name, selector in (("all", {}), ("some", {"matchLabels": {"rack": "a"}})):
        sections = {"macvlan": {"ifaces": [{"name": name, "parentIfName": "eth2", "count": 2}]}}
        spec = {"nodeSelector": selector, "spec": {"deviceManagerConfigs": sections, "pools": [{"name": "backup"}]}}
        (folder / f"conf.d/{name}.yaml").write_text(json.dumps({"kind": "ConfigFragment", "spec": spec}))

    result = show(folder, "-o", "json")

    [row] = (row for row in json.loads(result.stdout) if row["path"] == "deviceManagerConfigs.macvlan.ifaces")
    assert [entry["name"] for entry in row["value"]] == ["all"]
    assert row["origin"].endswith("conf.d/all.yaml")
    assert "backup" in result.stderr
    assert "some.yaml: not shown" in result.stderr


def test_show_as_table_has_a_line_for_each_value(folder: Path) -> None:
    lines = show(folder).stdout.splitlines()
    assert lines[0].split() == ["PATH", "ORIGIN", "VALUE"]
    assert ["nri.name", "defaults", "dragoman"] in [line.split() for line in lines]


def test_show_as_table_keeps_brackets_and_is_not_widened_by_a_long_origin(folder: Path) -> None:
    (folder / "conf.d" / f"{'x' * 30}.yaml").write_text("blockedPlugins: [zzz]\n")
    header, *lines = show(folder).stdout.splitlines()
    assert [line.split()[-1] for line in lines if line.startswith("blockedPlugins")] == ['["zzz"]']
    assert header.index("VALUE") - header.index("ORIGIN") < 60


def test_show_as_yaml_is_a_settings_file_of_the_same_settings(folder: Path, tmp_path: Path) -> None:
    result = show(folder, "-o", "yaml")
    saved = tmp_path / "saved.yaml"
    saved.write_text(result.stdout)
    settings = check_file(saved).settings
    assert settings.nri.index == "10"
    assert settings.pools[0].name == "a"
    assert settings.device_manager_configs == {"zzz": {"count": 3}}
    assert f'  index: "10"  # {folder / "settings.yaml"}' in result.stdout.splitlines()


TEXTS = st.text(min_size=1, max_size=8) | st.sampled_from(
    ["on", "No", "null", "~", "1", "a: b", "x #y", "\x9b2J", "\u2028"]
)


@pytest.mark.variation
@hypothesis.settings(derandomize=True, max_examples=20, deadline=None)
@given(section=st.dictionaries(TEXTS, TEXTS | st.lists(TEXTS, max_size=2), max_size=3))
def test_show_as_yaml_is_read_as_what_was_set_and_drives_no_terminal(section: dict[str, object]) -> None:
    with TemporaryDirectory() as folder:
        first, second = Path(folder) / "settings.yaml", Path(folder) / "again.yaml"
        first.write_text(yaml.safe_dump({"pluginConfigs": {"x": section}}))
        shown = show(Path(folder), "-o", "yaml").stdout
        assert all(line.isprintable() for line in shown.split("\n"))
        second.write_text(shown)
        assert check_file(second).settings.plugin_configs == check_file(first).settings.plugin_configs


def test_show_refuses_invalid_settings_in_one_line(folder: Path) -> None:
    result = show(folder, DRAGOMAN_DRIVER_NAM="a")
    assert result.exit_code == 1
    assert result.stderr.startswith("Error: environment DRAGOMAN_DRIVER_NAM: ")
    assert result.stderr.count("\n") == 1


def test_show_warns_of_what_is_ignored(folder: Path) -> None:
    (folder / "conf.d" / "20.txt").touch()
    result = show(folder, DRAGOMAN_PORT="tcp://10.0.0.1:80")
    assert result.exit_code == 0
    assert "20.txt is not read" in result.stderr
    assert "DRAGOMAN_PORT is ignored" in result.stderr


@pytest.mark.parametrize(
    ("section", "warning"),
    [
        ("macvaln: {}", "deviceManagerConfigs.macvaln: no installed plugin reads it; did you mean macvlan?"),
        ("policy: {}", "deviceManagerConfigs.policy: belongs under pluginConfigs"),
        ("dummy: {cuont: 1}", "deviceManagerConfigs.dummy.cuont: is not a known key"),
    ],
)
def test_show_warns_of_what_the_agent_refuses_and_still_prints(folder: Path, section: str, warning: str) -> None:
    (drop_in := folder / "conf.d" / "20.yaml").write_text(f"deviceManagerConfigs: {{{section}}}")
    result = show(folder, "-o", "json")
    assert (result.exit_code, result.stderr.count("Warning")) == (0, 1)  # none for the unknown section zzz
    assert f"Warning: {drop_in}: {warning}" in result.stderr
    assert json.loads(result.stdout)


@pytest.mark.parametrize("output", ["table", "json", "yaml"])
def test_show_hides_a_token_in_each_format(folder: Path, output: str) -> None:
    result = show(folder, "-o", output, DRAGOMAN_PLUGIN_CONFIGS__ZZZ__TOKEN="hunter2")
    assert "hunter2" not in result.output
    assert result.stdout.count("<redacted>") == 1


def test_shown_yaml_with_hidden_values_is_refused_with_their_keys(folder: Path) -> None:
    section = "{token: hunter2, servers: [{url: 'https://me:hunter2@a.example.com'}]}"
    (folder / "conf.d" / "20.yaml").write_text(f"pluginConfigs: {{zzz: {section}}}")
    (saved := folder / "saved.yaml").write_text(show(folder, "-o", "yaml").stdout)
    with pytest.raises(SettingsError, match="has the placeholder <redacted>") as refusal:
        check_file(saved)
    paths = {fault.path for fault in refusal.value.faults}
    assert paths == {"pluginConfigs.zzz.token", "pluginConfigs.zzz.servers[0].url"}


@dataclass(frozen=True, kw_only=True)
class VaultSettings:
    login: str | None = field(default=None, metadata=HOST_ONLY)
    program: str = field(default="vault", metadata=HOST_ONLY)
    client_key: Path | None = None
    token: str = ""
    token_seconds: Seconds = 60


@pytest.mark.parametrize(
    ("section", "shown"),
    [
        ({"token": "/hunter2"}, {"token": "<redacted>"}),
        ({"token": 1234}, {"token": "<redacted>"}),
        ({"login": "hunter2"}, {"login": "<redacted>"}),
        ({"logn": "hunter2"}, {"logn": "<redacted>"}),
        ({"login": "https://me:hunter2@a"}, {"login": "https://<redacted>@a"}),
        ({"auth": {"pin": "1", "caFile": "/ca"}}, {"auth": {"pin": "<redacted>", "caFile": "/ca"}}),
        ({"tokens": ["a", "b"]}, {"tokens": ["<redacted>", "<redacted>"]}),
        ({"args": ["--password", "x", "-v"]}, {"args": ["--password", "<redacted>", "-v"]}),
        ({"env": [{"name": "TOKEN", "value": "x"}]}, {"env": [{"name": "TOKEN", "value": "<redacted>"}]}),
        ({"password:hunter2": 1}, {"password:<redacted>": "<redacted>"}),
    ],
)
def test_credentials_are_hidden(section: dict[str, object], shown: dict[str, object]) -> None:
    assert hidden(section) == shown


@pytest.mark.parametrize(
    "section",
    [
        {"token": "", "useToken": True, "password": None},
        {"tokenFile": "/run/token", "secretName": "a", "servers": [{"tokenPath": "/a"}]},
        {"clientKey": "/etc/client.pem", "tokenSeconds": 30},
        {"program": "vault", "login": "https://a.example.com"},
        {"program": "/opt/vault"},
    ],
)
def test_paths_and_other_values_stay(section: dict[str, object]) -> None:
    assert hidden(section) == section


def hidden(section: dict[str, object]) -> object:
    plugin = NodeService(settings_key="secrets", settings=VaultSettings, create=object)
    return hide_credentials({"pluginConfigs": {"secrets": section}}, [plugin])["pluginConfigs"]["secrets"]
