"""``config check`` on a repository, most of which is for other programs."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from plugins.multus.tests.definitions import MAC, MACVLAN, definition, manifest, pod
from plugins.multus.tests.repositories import PLACES, deployment, values, write

BLUE, COMMA = definition(MACVLAN), '[{"name": "blue",}]'


def check(folder, **files):
    return CliRunner().invoke(main, ["config", "check", write(folder, **files)], catch_exceptions=False)


@pytest.mark.variation
@pytest.mark.parametrize("place", PLACES)
def test_an_annotation_is_checked_wherever_it_stands(tmp_path, place):
    assert check(tmp_path, blue=BLUE, user=PLACES[place]("blue")).output == "2 checked, 0 faults\n"
    warning, _ = check(tmp_path, user=PLACES[place](COMMA)).output.splitlines()
    assert ("user.yaml:1:" in warning, "trailing comma" in warning) == (True, True)


def test_named_values_of_another_chart_are_not_taken_for_settings(tmp_path):
    write(tmp_path, values=values(COMMA))
    result = check(tmp_path / "values.yaml")
    assert (result.exit_code, "trailing comma" in result.stderr) == (0, True)


def test_all_that_is_skipped_takes_one_line(tmp_path):
    files = {f"secret{n}": manifest("Secret", f"s{n}") for n in range(5)}
    policy = manifest("Policy", spec={"mutate": {"containers": [{"(name)": "*"}]}})
    note, _ = check(
        tmp_path, policy=policy, chart={"name": "a"}, helper="{{- if .a }}\nb: c", **files
    ).output.splitlines()
    assert all(words in note for words in ("5 Secret, 1 Policy", "chart.yaml", "helper.yaml"))


@pytest.mark.variation
@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("title: Home\ntheme: dark", 0),
        ("title: {{TITLE}}\ntheme: dark", 0),
        ("apiVersion: v1\nkind: ConfigMap\n---\napiVersion: v1\nkind: Secret", 0),
        ("title: Home\ndriverNme: a.example.com", 1),
        ("driverName: [", 1),
    ],
)
def test_a_folder_s_settings_are_skipped_if_no_key_resembles_ours(tmp_path, text, code):
    assert check(tmp_path, settings=text).exit_code == code


def test_named_settings_are_never_skipped(tmp_path):
    write(tmp_path, settings="title: Home")
    assert check(tmp_path / "settings.yaml").exit_code == 1


def test_of_a_patch_only_the_annotation_is_checked(tmp_path):
    patch = deployment(COMMA)
    patch["spec"]["template"]["spec"] = {"containers": [{"name": "app", "$patch": "delete"}]}
    assert "$patch" in check(tmp_path, patch=patch).stdout
    [fault] = check(tmp_path, kustomization={"patches": [{"path": "patch.yaml"}]}).stdout.splitlines()
    assert "trailing comma" in fault


@pytest.mark.variation
def test_a_fixed_mac_under_a_rolling_update_gets_a_warning_before_and_after_conversion(tmp_path):
    annotated = check(tmp_path, blue=BLUE, web=deployment(json.dumps([{"name": "blue", "mac": MAC}])))
    converted = CliRunner().invoke(main, ["multus", "convert", "-f", str(tmp_path)])
    native = CliRunner().invoke(main, ["config", "check", "-"], converted.stdout)
    assert [result.stderr.count(f"both have the MAC {MAC}") for result in (annotated, converted, native)] == [1, 1, 1]


def test_a_vf_beside_a_claim_of_another_network_driver_gets_a_warning(tmp_path):
    devices = {"requests": [{"name": "vf", "exactly": {"deviceClassName": "sriovnetwork.k8snetworkplumbingwg.io"}}]}
    result = check(
        tmp_path,
        fast=definition({"type": "sriov"}, resource="example.com/fast"),
        claim=manifest("ResourceClaim", "vf", apiVersion="resource.k8s.io/v1", spec={"devices": devices}),
        user=pod("blue", resourceClaims=[{"name": "old", "resourceClaimName": "vf"}]),
    )
    assert "claim old already gets a device" in result.stderr


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("_helpers.tpl", '{{- define "annotations" -}}\nk8s.v1.cni.cncf.io/networks: blue\n{{- end }}'),
        (
            "app.jsonnet",
            "local app = import 'a';\napp + {\n  annotations+: {'k8s.v1.cni.cncf.io/networks': 'blue'},\n}",
        ),
        ("main.tf", 'metadata {\n  annotations = {\n    "k8s.v1.cni.cncf.io/networks" = "blue"\n  }\n}'),
    ],
)
def test_a_definition_stays_while_a_template_of_another_language_names_it(tmp_path, name, text):
    (tmp_path / name).write_text(text)
    result = CliRunner().invoke(main, ["multus", "convert", "-f", write(tmp_path, blue=BLUE)])
    assert "kind: NetworkAttachmentDefinition" in result.stdout
    assert f"still named in {tmp_path / name}" in result.stderr


@pytest.mark.variation
@pytest.mark.parametrize(("name", "code"), [("${APP}-gpu", 0), ("{{.Name}}", 0), ("APP-gpu", 1)])
def test_a_variable_in_a_repository_is_no_error_but_is_named(tmp_path, name, code):
    devices = {"requests": [{"name": "gpu", "exactly": {"deviceClassName": name}}]}
    claim = manifest("ResourceClaim", name, apiVersion="resource.k8s.io/v1", spec={"devices": devices})
    result = check(tmp_path, claim=claim)
    assert (result.exit_code, "for a variable in the value" in result.stderr) == (code, not code)
    assert check(tmp_path / "claim.yaml").exit_code == 1


@pytest.mark.variation
def test_a_variable_in_a_definition_is_an_error_unless_flux_substitutes_variables(tmp_path):
    assert check(tmp_path, blue=definition(MACVLAN | {"master": "${UPLINK}"})).exit_code == 1
    flux = manifest("Kustomization", "apps", spec={"postBuild": {"substitute": {"UPLINK": "eth1"}}})
    result = check(tmp_path, flux=flux)
    assert (result.exit_code, "not checked, for a variable" in result.stderr) == (0, True)
