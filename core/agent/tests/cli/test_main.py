"""The CLI entry point: lazy commands, options, one-line errors."""

import os
import socket
import subprocess
import sys
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from dragoman.cli.lazy import Command, LazyGroup
from dragoman.cli.main import Program, main
from dragoman.cli.options import Options
from dragoman_hookspecs import DragomanError, InvalidConfig

ERRORS = {
    "known": DragomanError("claim a/b\nis gone"),
    "config": InvalidConfig.at("a.b", "is wrong"),
    "unexpected": KeyError("x"),
    "memory": MemoryError(),
    "stack": RecursionError(),
    "usage": click.UsageError("not so"),
}


class OneCommand(Program):
    """The frame around one command that fails on request, without the plugins of this machine."""

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        return click.Group.get_command(self, ctx, cmd_name)


def one_command() -> click.Group:
    @click.command()
    @click.argument("how")
    def fail(how: str) -> None:
        raise ERRORS[how]

    return OneCommand(name="dragoman", params=list(main.params), callback=main.callback, commands=[fail])


def program(*args: str) -> tuple[int, str, str]:
    result = CliRunner().invoke(one_command(), args)
    return result.exit_code, result.stdout, result.stderr


@pytest.mark.parametrize(("how", "line"), [("known", "claim a/b is gone"), ("config", "a.b: is wrong")])
def test_known_error_is_one_line_and_exit_code_1(how: str, line: str) -> None:
    assert program("fail", how) == (1, "", f"Error: {line}\n")


def test_unexpected_error_is_one_line_that_mentions_debug() -> None:
    code, _, stderr = program("fail", "unexpected")
    assert code == 1
    assert stderr.count("\n") == 1
    assert "KeyError: 'x'" in stderr
    assert "--debug" in stderr


@pytest.mark.parametrize(("how", "cause"), [("memory", "out of memory"), ("stack", "the input is nested too deeply")])
def test_an_exhausted_resource_is_named(how: str, cause: str) -> None:
    assert program("fail", how)[2].startswith(f"Error: {cause}")


def test_unexpected_error_shows_its_traceback_with_debug() -> None:
    with pytest.raises(KeyError):
        one_command().main(["--debug", "fail", "unexpected"])


def test_wrong_usage_is_exit_code_2() -> None:
    assert program("fail", "usage")[0] == 2
    assert program("fail")[0] == 2
    assert program("other")[0] == 2


@pytest.mark.variation
def test_help_names_every_command_with_a_line_and_imports_none() -> None:
    script = (
        "import sys\n"
        "from dragoman.cli.main import main\n"
        "main(['--help'], standalone_mode=False)\n"
        "assert not [name for name in sys.modules if name.startswith(('dragoman_check._', 'dynaconf'))]\n"
    )
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True)
    for command in main.declared(click.Context(main)).values():
        assert any(command.path in printed and command.help in printed for printed in done.stdout.splitlines())


@pytest.mark.variation
@pytest.mark.parametrize(
    "module", ["dragoman.cli.main", "dragoman_check._check.command", "dragoman.plugins", "dragoman.settings"]
)
def test_light_commands_do_not_import_the_heavy_libraries(module: str) -> None:
    script = f"import sys, {module};sys.exit(' '.join({{'grpc', 'kubernetes', 'pyroute2.netlink'}} & set(sys.modules)))"
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=False)
    assert done.stderr.strip() == ""


def test_command_that_is_missing_is_named_with_the_reason() -> None:
    class Broken(Program):
        own = (Command(path="gone", target="dragoman.no_such_module:gone", help="Is gone."),)

    result = CliRunner().invoke(Broken(name="dragoman", params=list(main.params), callback=main.callback), ["gone"])
    assert result.exit_code == 1
    assert result.stderr == (
        "Error: command gone is not available in this installation: No module named 'dragoman.no_such_module'\n"
    )


def test_settings_of_the_file_that_was_named_are_loaded(tmp_path: Path) -> None:
    path = tmp_path / "s.yaml"
    path.write_text("podUid: u\n")
    assert Options(config=path).load().settings.pod_uid == "u"


def test_program_reports_its_version() -> None:
    result = CliRunner().invoke(main, ["--version"])
    assert result.exit_code == 0
    assert result.stdout.startswith("dragoman, version ")


@pytest.mark.variation
@pytest.mark.parametrize(("arguments", "lines"), [(["--help"], 0), (["no-such-command"], 4)])
def test_a_plugin_that_cannot_be_created_prints_one_line_for_any_command(
    tmp_path: Path, arguments: list[str], lines: int
) -> None:
    (tmp_path / "unmakable.py").write_text(
        "from dragoman_hookspecs import Commands\n"
        "def create(context, settings): raise RuntimeError('no way')\n"
        "plugin = Commands(settings_key='unmakable', create=create)\n"
    )
    info = tmp_path / "dragoman_unmakable-1.0.dist-info"
    info.mkdir()
    (info / "METADATA").write_text(
        "Metadata-Version: 2.1\nName: dragoman-unmakable\nVersion: 1.0\nRequires-Dist: dragoman-hookspecs\n"
    )
    (info / "entry_points.txt").write_text("[dragoman.plugins]\nunmakable = unmakable:plugin\n")
    command = [sys.executable, "-m", "dragoman", *arguments]
    done = subprocess.run(
        command, capture_output=True, text=True, check=False, env={**os.environ, "PYTHONPATH": str(tmp_path)}
    )
    printed = done.stderr.splitlines()
    assert printed[0] == "Warning: plugin unmakable of dragoman-unmakable 1.0: create raised RuntimeError: no way"
    assert len(printed) == 1 + lines


@pytest.mark.variation
@pytest.mark.parametrize("unbuffered", ["", "1"], ids=["buffered", "unbuffered"])
@pytest.mark.parametrize("arguments", [["--help"], ["config", "show"]], ids=" ".join)
def test_output_on_a_full_disk_is_one_line_and_exit_code_1(arguments: list[str], unbuffered: str) -> None:
    command = [sys.executable, "-m", "dragoman", *arguments]
    environ = {**os.environ, "PYTHONUNBUFFERED": unbuffered}
    with Path("/dev/full").open("w") as full:
        done = subprocess.run(command, stdout=full, stderr=subprocess.PIPE, text=True, check=False, env=environ)
    assert (done.returncode, done.stderr) == (1, "Error: cannot write: No space left on device\n")


@pytest.mark.variation
@pytest.mark.parametrize("arguments", [["--help"], ["config", "show"]], ids=" ".join)
def test_a_broken_pipe_exits_silently_with_code_1(arguments: list[str]) -> None:
    reader, writer = os.pipe()
    os.close(reader)
    command = [sys.executable, "-m", "dragoman", *arguments]
    done = subprocess.run(command, stdout=writer, stderr=subprocess.PIPE, text=True, check=False)
    os.close(writer)
    assert (done.returncode, done.stderr) == (1, "")


def test_slices_are_not_withdrawn_beside_an_agent_that_runs_and_does_not_answer(tmp_path: Path) -> None:
    settings = tmp_path / "s.yaml"
    settings.write_text(f"paths: {{runDir: {tmp_path}}}\nkubernetes: {{server: 'http://127.0.0.1:1'}}\n")
    with socket.socket(socket.AF_UNIX) as agent:
        agent.bind(str(tmp_path / "control.sock"))
        agent.listen()
        result = CliRunner().invoke(main, ["--config", str(settings), "agent", "withdraw"])
    assert result.exit_code == 1
    assert "an agent runs on this node" in result.stderr


@pytest.mark.variation
def test_a_command_of_a_plugin_that_is_not_installed_names_its_folder(tmp_path) -> None:
    # A distribution without entry points, earlier on the path, hides the installed one.
    (info := tmp_path / "dragoman_explain-0.dist-info").mkdir()
    (info / "METADATA").write_text("Name: dragoman-explain\nVersion: 0\n")
    command = [sys.executable, "-m", "dragoman", "explain"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert (done.returncode, "pip install ./plugins/explain ./hookspecs " in done.stderr) == (2, True)


def test_subcommand_is_listed_and_run_only_below_its_group() -> None:
    class Nested(LazyGroup):
        own = (Command(path="outer inner", target=f"{__name__}:inner", help="Print a word."),)

    root = Nested("dragoman", commands=[Nested("outer")])
    assert CliRunner().invoke(root, ["outer", "inner"]).stdout == "word\n"
    assert "inner  Print a word." in CliRunner().invoke(root, ["outer", "--help"]).stdout
    assert CliRunner().invoke(root, ["inner"]).exit_code == 2


@click.command()
def inner() -> None:
    click.echo("word")


@pytest.mark.parametrize(
    ("typed", "ending"),
    [
        ("version", "dragoman --version"),
        ("help", "dragoman --help"),
        ("completion", 'eval "$(_DRAGOMAN_COMPLETE=bash_source dragoman)"'),
        ("completion bash", 'eval "$(_DRAGOMAN_COMPLETE=bash_source dragoman)"'),
        ("completion fish", "_DRAGOMAN_COMPLETE=fish_source dragoman | source"),
        ("-n default explain pod web", "dragoman explain pod web -n default"),
        ("--context=lab --config s.yaml -A -ojson explain", "dragoman --config s.yaml explain --context=lab -A -ojson"),
        ("-n shop sandbox exec web -- ip a", "dragoman sandbox exec web -n shop -- ip a"),
        ("-n shop", "dragoman COMMAND -n shop"),
        ("--debgu status", "Did you mean '--debug'?"),
    ],
)
def test_a_habit_from_kubectl_is_answered_with_what_to_type(typed: str, ending: str) -> None:
    code, stdout, stderr = program(*typed.split())
    assert (code, stdout) == (2, "")
    assert stderr.endswith(f"{ending}\n")
