"""``config check -o json`` has each finding with its severity, and its place as far as that is known."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main

CLASS = """\
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: lan}
spec:
  config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          %s
"""
NODE_CONFIG = """\
apiVersion: v1
kind: Namespace
metadata: {name: a}
---
apiVersion: dragoman.dev/v1alpha1
kind: NodeConfig
metadata: {name: n1}
spec:
  pols: []
"""
PARAMETERS = "spec.config[0].opaque.parameters"


@pytest.fixture
def check(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def run(name, text, *options, **environ):
        (tmp_path / name).write_text(text)
        result = CliRunner().invoke(main, ["config", "check", "-o", "json", *options, name], env=environ)
        return result.exit_code, json.loads(result.stdout)["findings"]

    return run


@pytest.mark.parametrize(
    ("name", "text", "severity", "line", "subject", "path"),
    [
        ("a: b.yaml", CLASS % "mtu: large", "error", 9, "DeviceClass lan", f"{PARAMETERS}.mtu"),
        ("c.yaml", CLASS % "podIfName: 'a{m}'", "warning", 9, "DeviceClass lan", f"{PARAMETERS}.podIfName"),
        ("settings.yaml", "pools: []\nlogging:\n  level: loud\n", "error", 3, None, "logging.level"),
        ("settings.toml", "[logging]\nlevel = 'loud'\n", "error", None, None, "logging.level"),
        ("settings.yaml", "pools: []\nlogging: a: b\n", "error", 2, None, None),
        ("broken.yaml", "kind: Pod\n\nspec: a: b\n", "error", 3, None, None),
        ("nodes.yaml", NODE_CONFIG, "error", 9, "NodeConfig n1", "spec.pols"),
        (
            "values.yaml",
            "agent: {}\nsettings:\n  pools: []\n  logging: {level: loud}\n",
            "error",
            4,
            None,
            "settings.logging.level",
        ),
    ],
    ids=["class", "warning", "settings", "TOML", "syntax of settings", "syntax of a manifest", "NodeConfig", "values"],
)
def test_a_finding_has_its_place(check, name, text, severity, line, subject, path):
    code, findings = check(name, text)
    (found,) = (each for each in findings if each["severity"] != "note")
    assert [found[key] for key in ("severity", "file", "line", "object", "path")] == [
        severity,
        name,
        line,
        subject,
        path,
    ]
    assert name not in found["message"]
    assert code == (severity == "error")


def test_an_empty_value_in_the_charts_values_has_its_line(check):
    _, findings = check("values.yaml", "agent: {}\nsettings:\n  pools:\n  - name: red\n    filter: {drivers: []}\n")
    places = [(each["file"], each["line"]) for each in findings if each["severity"] == "error"]
    assert places == [("values.yaml", 5)]


def test_a_finding_about_a_variable_has_no_file(check):
    _, (found,) = check("settings.yaml", "pools: []\n", DRAGOMAN_LOGGING__LEVEL="loud")
    assert (found["file"], found["object"]) == (None, "environment DRAGOMAN_LOGGING__LEVEL")


def test_the_exit_code_is_that_of_the_text_output(check):
    assert check("c.yaml", CLASS % "mtu: 1400") == (0, [])
    assert check("c.yaml", CLASS % "podIfName: 'a{m}'", "--strict")[0] == 1
