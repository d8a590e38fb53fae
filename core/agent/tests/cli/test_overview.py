"""``dragoman --help`` groups the commands by task, whichever plugins are installed."""

import re
from collections.abc import Callable
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_hookspecs import Commands, Context, NoSettings, RegisterCommands, hookimpl

SECTIONS = ["Options", "Try", "Inspect", "Configure", "Run", "Extend"]


class FanCommands:
    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        request.add(click.Command("fans", help="List the fans."))


plugin = Commands(settings_key="fans", create=FanCommands)


def sections(*words: str) -> dict[str, dict[str, str]]:
    """Return the first line of each command's help, by the command's section and name."""
    result = CliRunner().invoke(main, [*words, "--help"])
    assert (result.exit_code, result.stderr) == (0, "")
    found = re.findall(r"^(\w[\w ]*):\n((?:  .*\n)+)", result.stdout, re.MULTILINE)
    return {title: dict(re.findall(r"^  (\S+) +(.*)", rows, re.MULTILINE)) for title, rows in found}


@pytest.fixture
def install(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str, str], None]:
    """Install a distribution with these entry points. It hides an installed one of the same name."""

    def write(name: str, entry_points: str) -> None:
        (info := tmp_path / f"dragoman_{name}-1.dist-info").mkdir()
        (info / "METADATA").write_text(f"Name: dragoman-{name}\nVersion: 1\nRequires-Dist: dragoman-hookspecs\n")
        (info / "entry_points.txt").write_text(f"[dragoman.plugins]\n{entry_points}\n")
        monkeypatch.syspath_prepend(tmp_path)

    return write


def test_each_standard_command_is_in_the_section_of_one_task() -> None:
    shown = sections()
    listed = [name for title in SECTIONS[1:] for name in shown[title]]

    assert list(shown) == SECTIONS
    assert sorted(listed) == main.list_commands(click.Context(main))
    assert [line for rows in shown.values() for line in rows.values() if "Unavailable" in line] == []


def test_the_help_ends_with_where_to_start() -> None:
    last_paragraph = CliRunner().invoke(main, ["--help"]).stdout.rpartition("\n\n")[2]

    assert last_paragraph.strip().startswith('New here? Run "dragoman sandbox".')


def test_the_help_advises_no_command_that_is_missing(install: Callable[[str, str], None]) -> None:
    install("testkit", "")
    install("explain", "")

    last_paragraph = CliRunner().invoke(main, ["--help"]).stdout.rpartition("\n\n")[2]

    assert last_paragraph.strip() == 'Something wrong? Run "dragoman status".'


def test_the_command_of_a_missing_plugin_names_its_package(install: Callable[[str, str], None]) -> None:
    install("testkit", "")
    install("check", "")

    assert sections()["Try"] == {"sandbox": "Unavailable: needs the package dragoman-testkit."}
    assert sections("config")["Commands"]["check"] == "Unavailable: needs the package dragoman-check."


def test_a_third_partys_command_has_a_section_of_its_own(install: Callable[[str, str], None]) -> None:
    install("fans", f"fans = {__name__}:plugin")

    shown = sections()

    assert list(shown) == [*SECTIONS, "From other plugins"]
    assert shown["From other plugins"] == {"fans": "List the fans."}
