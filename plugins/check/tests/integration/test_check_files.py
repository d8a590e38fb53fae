"""``dragoman config check`` on single files of settings and manifests."""

import json
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner, Result

from dragoman.cli.main import main
from dragoman.settings import SettingsError, check_file


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "conf.d").mkdir()
    (tmp_path / "settings.yaml").write_text("nri: {index: '10'}\ndeviceManagerConfigs: {zzz: {count: 3}}\n")
    (tmp_path / "conf.d" / "10.yaml").write_text("pools: [{name: a, filter: {ifNames: [x]}}]\n")
    return tmp_path


def check(*files: Path, args: tuple[str, ...] = ()) -> Result:
    return CliRunner().invoke(main, ["config", "check", *args, *map(str, files)])


def test_check_of_good_files_is_exit_code_0(folder: Path) -> None:
    result = check(folder / "settings.yaml", folder / "conf.d" / "10.yaml")
    assert (result.exit_code, result.stdout) == (0, "")
    assert "2 checked, 0 faults" in result.stderr
    assert "deviceManagerConfigs.zzz is not checked" in result.stderr


def test_check_reports_path_and_file_of_every_error(tmp_path: Path) -> None:
    first, second = tmp_path / "a.yaml", tmp_path / "b.yaml"
    first.write_text("nri: {index: 5}\npools: [{nam: x}]\n")
    second.write_text("a: [\n")
    result = check(first, second)
    assert result.exit_code == 1
    starts = [f"{first}: nri.index: ", f"{first}: pools[0].name: ", f"{first}: pools[0].nam: ", f"{second}: line "]
    for start in starts:
        assert any(line.startswith(start) for line in result.stdout.splitlines()), start


def test_check_reports_plugin_section_errors_with_the_others(tmp_path: Path) -> None:
    path = tmp_path / "a.yaml"
    path.write_text("pools: [{nam: x}]\ndeviceManagerConfigs: {dummy: {count: -1}, zzz: {}}\n")
    result = check(path)
    told = [line.partition(": ")[2].partition(":")[0] for line in result.stdout.splitlines()]
    assert sorted(told) == ["deviceManagerConfigs.dummy.count", "pools[0].nam", "pools[0].name"]
    assert "deviceManagerConfigs.zzz is not checked" in result.stderr


def test_check_reports_a_malformed_section_once(tmp_path: Path) -> None:
    path = tmp_path / "a.yaml"
    path.write_text("deviceManagerConfigs: {dummy: 3}\n")
    result = check(path)
    assert result.stdout.count("deviceManagerConfigs.dummy") == 1
    assert "1 fault" in result.stderr


@pytest.mark.parametrize("args", [[], ["no-such-file"], ["-x"]])
def test_check_of_nothing_is_wrong_usage(args: list[str]) -> None:
    assert CliRunner().invoke(main, ["config", "check", *args]).exit_code == 2


@pytest.mark.variation
@pytest.mark.parametrize(("name", "code"), [("settings.yaml", 0), ("conf.d/20.yml", 0), ("node-1.yaml", 1)])
def test_check_allows_host_paths_in_a_node_config_that_is_a_settings_file(folder: Path, name: str, code: int) -> None:
    (folder / name).write_text("apiVersion: dragoman.dev/v1alpha1\nkind: NodeConfig\nspec: {paths: {cdiDir: /cdi}}\n")
    assert check(folder / name).exit_code == code


def test_check_of_a_folder_reads_the_drop_ins_that_the_agent_reads(folder: Path) -> None:
    (folder / "conf.d" / "20.yml").write_text("nri: {index: 5}\n")
    assert "20.yml: nri.index: " in check(folder).stdout


def test_check_takes_a_whole_node_config(tmp_path: Path) -> None:
    path = tmp_path / "n.yaml"
    path.write_text("apiVersion: a/v1\nkind: NodeConfig\nmetadata: {name: n}\nspec: {nri: {index: 5}}\n")
    result = check(path)
    assert result.exit_code == 1
    assert result.stdout.startswith(f"{path}: NodeConfig n: nri.index: ")


@pytest.mark.variation
@pytest.mark.parametrize(
    "second", ["driverName: net.example.com", "kind: NodeConfig\nspec: {}", "kind: DeviceClass\nmetadata: {name: c}"]
)
def test_check_rejects_multi_document_settings_like_the_agent(tmp_path: Path, second: str) -> None:
    path = tmp_path / "s.yaml"
    path.write_text(f"---\nnri: {{index: '10'}}\n---\n{second}\n---\n")
    with pytest.raises(SettingsError) as refused:
        check_file(path)
    result = check(path)
    assert (result.exit_code, result.stdout) == (1, f"{refused.value.faults[0]}\n")
    assert "must hold one document, holds 2" in result.stdout


def test_check_takes_one_document_among_empty_ones_as_the_agent_does(tmp_path: Path) -> None:
    path = tmp_path / "s.yaml"
    path.write_text("---\n---\nnri: {index: '10'}\n---\n")
    assert check_file(path).settings.nri.index == "10"
    result = check(path)
    assert (result.exit_code, result.stderr.splitlines()[-1]) == (0, "1 checked, 0 faults")


def test_check_takes_a_node_config_among_manifests(tmp_path: Path) -> None:
    path = manifest(tmp_path / "m.yaml", f"{CLAIM}---\nkind: NodeConfig\nspec: {{}}\n---{CLASS}", "{mtu: 1400}")
    result = check(path)
    assert (result.exit_code, result.stdout) == (0, "")


CLAIM = """
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: a, namespace: n}
spec:
  devices:
    requests: [{name: r, exactly: {deviceClassName: c}}]
    config:
    - opaque: {driver: other.example.com, parameters: {mtu: no}}
    - opaque: {driver: DRIVER, parameters: PARAMETERS}
"""
TEMPLATE = """
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: t}
spec: {spec: {devices: {config: [{opaque: {driver: DRIVER, parameters: PARAMETERS}}]}}}
"""
CLASS = """
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: c}
spec: {config: [{opaque: {driver: DRIVER, parameters: PARAMETERS}}]}
"""


def manifest(path: Path, text: str, parameters: str, driver: str = "net.dragoman.dev") -> Path:
    path.write_text(text.replace("PARAMETERS", parameters).replace("DRIVER", driver))
    return path


@pytest.mark.variation
@pytest.mark.parametrize(
    ("text", "place"),
    [
        (CLAIM, "ResourceClaim n/a: spec.devices.config[1].opaque.parameters.mtu"),
        (TEMPLATE, "ResourceClaimTemplate t: spec.spec.devices.config[0].opaque.parameters.mtu"),
        (CLASS, "DeviceClass c: spec.config[0].opaque.parameters.mtu"),
    ],
)
def test_check_finds_errors_in_the_parameters_of_our_driver(tmp_path: Path, text: str, place: str) -> None:
    result = check(manifest(tmp_path / "m.yaml", text, "{mtu: text}"))
    assert result.exit_code == 1
    [line] = result.stdout.splitlines()
    file, row, column, rest = line.split(":", 3)
    assert (file, rest.startswith(f" {place}: ")) == (str(tmp_path / "m.yaml"), True)
    assert Path(file).read_text().splitlines()[int(row) - 1][int(column) - 1 :].startswith("mtu: text")


@pytest.mark.variation
@pytest.mark.parametrize("text", [CLAIM, TEMPLATE, CLASS])
def test_check_accepts_good_parameters(tmp_path: Path, text: str) -> None:
    result = check(manifest(tmp_path / "m.yaml", text, "{mtu: 1400, podIfName: net1}"))
    assert (result.exit_code, result.stdout) == (0, "")


@pytest.mark.variation
@pytest.mark.parametrize("parameters", ["{podIfname: x}", "{podIfName: a/b}", "text", "[]", ""])
def test_check_refuses_unknown_keys_and_impossible_values(tmp_path: Path, parameters: str) -> None:
    assert check(manifest(tmp_path / "m.yaml", TEMPLATE, parameters)).exit_code == 1


def test_check_reports_an_unknown_key_once_with_a_suggestion(tmp_path: Path) -> None:
    result = check(manifest(tmp_path / "m.yaml", TEMPLATE, "{podIfname: net1}"))
    (line,) = result.stdout.splitlines()
    assert line.endswith("parameters.podIfname: is not a known key; did you mean podIfName?")


def test_check_notes_parameters_of_other_drivers(tmp_path: Path) -> None:
    result = check(manifest(tmp_path / "m.yaml", CLAIM, "{mtu: 1400}"))
    assert result.exit_code == 0
    told = "config[0].opaque.parameters is not checked: it is for driver other.example.com, not net.dragoman.dev"
    assert told in result.stderr


def test_only_a_class_may_lock_parameters(tmp_path: Path) -> None:
    locked = "{mtu: 1400, locked: [mtu]}"
    assert check(manifest(tmp_path / "c.yaml", CLASS, locked)).exit_code == 0
    assert check(manifest(tmp_path / "t.yaml", TEMPLATE, locked)).exit_code == 1


def test_check_reads_several_documents_and_lists_and_reports_what_it_skips(tmp_path: Path) -> None:
    path = manifest(
        tmp_path / "m.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: p}\n---" + CLAIM + "---" + CLASS,
        "{mtu: x}",
    )
    result = check(path)
    assert len(result.stdout.splitlines()) == 2
    assert "not checked: 1 Secret" in result.stderr
    path.write_text(json.dumps({"kind": "List", "items": list(yaml.safe_load_all(path.read_text()))}))
    assert len(check(path).stdout.splitlines()) == 2


@pytest.mark.variation
def test_driver_of_the_settings_files_is_the_one_whose_parameters_are_checked(tmp_path: Path) -> None:
    path = manifest(tmp_path / "m.yaml", CLASS, "{mtu: x}", driver="net.example.com")
    settings = tmp_path / "s.yaml"
    settings.write_text("driverName: net.example.com\n")
    assert check(path).exit_code == 0
    assert check(path, settings).exit_code == 1
    assert check(path, args=("--driver", "net.example.com")).exit_code == 1


@pytest.mark.variation
@pytest.mark.parametrize("spec", ["spec: {devices: []}", "spec: {devices: {config: {}}}", "spec: text"])
def test_a_malformed_claim_is_an_error(tmp_path: Path, spec: str) -> None:
    (tmp_path / "m.yaml").write_text(f"kind: ResourceClaim\nmetadata: {{name: a}}\n{spec}\n")
    result = check(tmp_path / "m.yaml")
    assert result.exit_code == 1
    assert "ResourceClaim a: spec" in result.stdout


@pytest.mark.variation
@pytest.mark.parametrize("spec", ["", "spec:", "spec: {devices: {requests: []}}"])
def test_claim_without_parameters_is_fine(tmp_path: Path, spec: str) -> None:
    (tmp_path / "m.yaml").write_text(
        f"apiVersion: resource.k8s.io/v1\nkind: ResourceClaim\nmetadata: {{name: a}}\n{spec}\n"
    )
    assert check(tmp_path / "m.yaml").exit_code == 0


@pytest.mark.variation
@pytest.mark.parametrize("kind", ["{a: 1}", "[a]", "7"])
def test_a_non_string_kind_is_an_error(tmp_path: Path, kind: str) -> None:
    file = tmp_path / "m.yaml"
    file.write_text(f"kind: {kind}\nmetadata: {{name: a}}\n")
    result = CliRunner().invoke(main, ["config", "check", str(file)])
    assert result.exit_code == 1
    assert "a: kind: is required" in result.output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("document", "fault"),
    [
        (
            "kind: List\nitems: [3, {kind: Pod}]",
            ": document 1, item 0 is an integer where an object of the API is expected",
        ),
        ("kind: List\nitems: {a: b}", ": document 1: items is an object where a list is expected"),
        ("kind: List\nitems: [{metadata: {name: a}}]", ":2:9: object a: kind: is required"),
    ],
)
def test_a_list_of_non_objects_is_an_error(tmp_path: Path, document: str, fault: str) -> None:
    file = tmp_path / "m.yaml"
    file.write_text(document)
    result = check(file)
    assert (result.exit_code, result.stdout) == (1, f"{file}{fault}\n")


def test_items_of_a_typed_list_are_of_its_kind(tmp_path: Path) -> None:
    file = tmp_path / "m.yaml"
    file.write_text("kind: DeviceClassList\nitems: [{metadata: {name: c}, spec: {config: 7}}]")
    assert check(file).stdout == f"{file}:2:38: DeviceClass c: spec.config: expected array | null, got int\n"


def test_node_configs_in_a_list_are_checked_as_settings(tmp_path: Path) -> None:
    file = tmp_path / "m.yaml"
    file.write_text("kind: List\nitems: [{kind: NodeConfig, spec: {podUid: [1]}}, {kind: NodeConfig, spec: {}}]")
    result = check(file)
    assert result.exit_code == 1
    assert result.stdout.startswith(f"{file}: podUid: ")


@pytest.mark.variation
@pytest.mark.parametrize(
    ("entry", "fault"),
    [
        ("7", "spec.config[0]: expected object"),
        ("{opaque: text}", "spec.config[0].opaque: expected object"),
        ("{opaque: {parameters: {}}}", "spec.config[0].opaque.driver: Required value"),
    ],
)
def test_a_malformed_configuration_is_an_error(tmp_path: Path, entry: str, fault: str) -> None:
    file = tmp_path / "m.yaml"
    file.write_text(CLASS.replace("{opaque: {driver: DRIVER, parameters: PARAMETERS}}", entry))
    result = check(file, args=("--driver", "a.example.com"))
    assert (result.stdout.startswith(f"{file}:5:"), f": DeviceClass c: {fault}" in result.stdout) == (True, True)
