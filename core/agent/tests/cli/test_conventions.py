"""What all commands have in common: their options, the hints for a slip, and tables on a terminal."""

import json
import os
import re
import socket

import click
import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli import narrow_tables
from dragoman.cli.main import main


def commands(command=main, parent=None):
    """Yield each command's context, also for those of plugins."""
    context = click.Context(command, parent=parent, info_name=command.name)
    yield context
    if isinstance(command, click.Group):
        for name in command.list_commands(context):
            yield from commands(command.get_command(context, name), context)


def flags(context):
    return {flag for option in context.command.params for flag in (*option.opts, *option.secondary_opts)}


def run(*arguments, text=None, **environ):
    return CliRunner().invoke(main, arguments, text, env=environ)


def test_a_command_that_takes_a_kubeconfig_takes_a_timeout():
    lacking = [
        each.command_path
        for each in commands()
        if "--kubeconfig" in flags(each) and "--request-timeout" not in flags(each)
    ]
    assert lacking == []


def test_help_names_only_flags_that_exist():
    unknown = {}
    for context in commands():
        text = re.sub(r"(?<=-)\n +", "", context.get_help())  # click may wrap after a hyphen
        if extra := set(re.findall(r"--[a-z][a-z-]+", text)) - flags(context) - {"--help"}:
            unknown[context.command_path] = extra
    assert unknown == {}


@pytest.mark.variation
@pytest.mark.parametrize(
    "command",
    [
        "status",
        "devices",
        "allocations",
        "plugins",
        "gather -",
        "config diff --delete nodeconfig/a",
        "multus clean",
        "multus convert",
        "uninstall cluster",
    ],
)
def test_a_silent_server_is_given_up_after_the_timeout(tmp_path, command):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        cluster = {"server": f"http://127.0.0.1:{silent.getsockname()[1]}"}
        contexts = [{"name": "a", "context": {"cluster": "a"}}]
        config = {"current-context": "a", "clusters": [{"name": "a", "cluster": cluster}], "contexts": contexts}
        (tmp_path / "config").write_text(yaml.safe_dump(config))
        result = run(*command.split(), f"--kubeconfig={tmp_path}/config", "--request-timeout=200ms")
    assert result.exit_code != 0
    assert "timeout=0.2" in result.stderr


@pytest.mark.parametrize(
    ("arguments", "hint"),
    [
        ("stauts", "'status'"),
        ("explian", "'explain'"),
        ("config chekc", "'check'"),
        ("check a.yaml", "dragoman config check"),
        ("convert", "dragoman multus convert"),
        ("get pods", "dragoman explain pod/NAME"),
        ("status --config a.yaml -w", "dragoman --config a.yaml status -w"),
        ("config show --config=a.yaml", "dragoman --config=a.yaml config show"),
        ("status --config", "dragoman --config FILE status"),
        ("explain pod/a --debug", "dragoman --debug explain pod/a"),
    ],
)
def test_a_slip_on_the_command_line_gets_its_cure(arguments, hint):
    result = run(*arguments.split())
    assert (result.exit_code, hint in result.stderr) == (2, True), result.stderr
    assert "--kubeconfig" not in result.stderr


@pytest.mark.variation
@pytest.mark.parametrize(
    ("text", "variable", "hint"),
    [
        ("logging.level: debug", "", "write logging: {level: …}"),
        ("deviceManagerConfigs.dummy.count: 1", "", "write deviceManagerConfigs: {dummy: {count: …}}"),
        ("{apiVersion: dragoman.dev/v1alpha1, kind: Configfragment}", "", "did you mean ConfigFragment?"),
        ("pools: []", "DRAGOMAN_LOGGING_LEVEL", "write DRAGOMAN_LOGGING__LEVEL"),
        ("pools: []", "DRAGOMAN_PATHS_RUN_DIR", "write DRAGOMAN_PATHS__RUN_DIR"),
        ("pools: []", "DRAGOMAN_DEVICE_MANAGER_CONFIGS_DUMMY_COUNT", "DRAGOMAN_DEVICE_MANAGER_CONFIGS__DUMMY__COUNT"),
    ],
)
def test_a_slip_in_settings_gets_its_cure(text, variable, hint):
    result = run("config", "check", "-", text=text, **({variable: "1"} if variable else {}))
    assert (result.exit_code, hint in result.stdout) == (1, True), result.output


@pytest.mark.parametrize(
    ("name", "is_written"), [("worker-7", False), ("w7.example.com", False), ("w7.tgz", True), ("./w7", True)]
)
def test_gather_without_an_agent_does_not_take_a_nodes_name_for_a_file(tmp_path, monkeypatch, name, is_written):
    monkeypatch.chdir(tmp_path)
    result = run("gather", "--node", name, DRAGOMAN_PATHS__RUN_DIR=f"{tmp_path}/run", XDG_STATE_HOME=str(tmp_path))
    assert (result.exit_code, (tmp_path / name).exists()) == (0 if is_written else 2, is_written)
    assert ("dragoman gather - > node.tar.gz" in result.stderr) != is_written


COLUMNS = ("name", "api", "type", "reason")
ROWS = [["dummy", "1.0", None, "its settings have an error: count must be a whole number"], ["vlan", "1.0", None, ""]]


@pytest.mark.parametrize(
    ("width", "expected"),
    [
        (100, ["NAME   API  TYPE  REASON", f"dummy  1.0  -     {ROWS[0][3]}", "vlan   1.0  -     -"]),
        (
            40,
            ["NAME   REASON", "dummy  its settings have an error: count", "       must be a whole number", "vlan   -"],
        ),
        (
            30,
            [
                "NAME",
                "dummy",
                "    reason: its settings have",
                "    an error: count must be a",
                "    whole number",
                "vlan",
            ],
        ),
    ],
)
def test_a_table_fits_the_terminal_and_keeps_every_word(width, expected):
    assert narrow_tables.fitted(COLUMNS, ROWS, ["api"], width) == expected


def test_a_last_column_with_a_word_that_does_not_fit_goes_below_its_row():
    holder = "default/training-worker-7d9f8c6b5-x2k4q-nic"
    lines = narrow_tables.fitted(("device", "holders"), [["enp65s0f0v12", [holder]]], [], 56)
    assert lines == ["DEVICE", "enp65s0f0v12", f"    holders: {holder}"]


def test_json_is_utf_8_even_if_the_name_of_a_file_is_not(tmp_path):
    file = tmp_path / os.fsdecode(b"caf\xe9.yaml")
    file.write_text("loging: {}")
    assert json.dumps(str(file)) in run("config", "check", "-o", "json", str(file)).stdout_bytes.decode()


def test_several_columns_that_do_not_fit_go_below_their_row():
    claim, pod = "default/training-worker-7d9f8c6b5-x2k4q-nic-3586a", "training-worker-7d9f8c6b5-x2k4q"
    rows = [[claim, "dummy0", pod, "net1"], ["default/serial", "tty0", "serial", None]]

    assert narrow_tables.fitted(("claim", "device", "pods", "interface"), rows, [], 80) == [
        f"{'CLAIM':49}  DEVICE",
        f"{claim}  dummy0",
        f"    pods: {pod}",
        "    interface: net1",
        f"{'default/serial':49}  tty0",
        "    pods: serial",
    ]


def test_a_late_column_gives_way_to_the_others():
    claim = "default/web-c457f8bf8-r2f67-extended-resources-jm7pf"
    columns, rows = ("claim", "pods", "addresses"), [[claim, "web-c457f8bf8-r2f67", "192.0.2.7/24"]]

    assert narrow_tables.fitted(columns, rows, [], 80, ["claim"])[1:] == [
        "web-c457f8bf8-r2f67  192.0.2.7/24",
        f"    claim: {claim}",
    ]
    assert narrow_tables.fitted(columns, rows, [], 100, ["claim"])[1].startswith(claim)
