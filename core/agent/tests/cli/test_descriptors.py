"""What the command line takes from plugins: schemas, kinds and commands. The plugins are real distributions on disk."""

import re
import sys
from collections.abc import Callable
from importlib.metadata import EntryPoint, distributions
from pathlib import Path

import pytest

from dragoman.cli import command_plugins, descriptors
from dragoman.settings.installed import Installed, section_schemas
from dragoman_check._check.files import check_paths

type Install = Callable[..., list[EntryPoint]]

MANAGER = """
from dataclasses import dataclass
from dragoman_hookspecs import DeviceManager
@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    count: int = 0
def create(context, settings):
    raise RuntimeError("the command line must not create a device manager")
plugin = DeviceManager(type="sr-iov", settings_key="NAME", settings=Settings, create=create)
"""
COMMANDS = """
import click
from dragoman_hookspecs import Commands, hookimpl
class Plugin:
    @hookimpl
    def register_commands(self, request):
        BODY
plugin = Commands(settings_key="NAME", create=lambda context, settings: Plugin())
"""
ADD = "request.add(click.Command('hello', callback=lambda: None))"


@pytest.fixture
def install(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Install:
    """Write distributions: name of the entry point to the source of its module."""
    monkeypatch.syspath_prepend(tmp_path)

    def write(**sources: str) -> list[EntryPoint]:
        for name, source in sources.items():
            module = f"{name}_{tmp_path.name.replace('-', '_')}"
            (tmp_path / f"{module}.py").write_text(source.replace("NAME", name))
            info = tmp_path / f"dragoman_{name}-1.0.dist-info"
            info.mkdir()
            (info / "METADATA").write_text(
                f"Metadata-Version: 2.1\nName: dragoman-{name}\nVersion: 1.0\nRequires-Dist: dragoman-hookspecs\n"
            )
            (info / "entry_points.txt").write_text(f"[dragoman.plugins]\n{name} = {module}:plugin\n")
        return [entry for found in distributions(path=[str(tmp_path)]) for entry in found.entry_points]

    return write


def test_schemas_come_from_descriptors_without_creating_the_plugins(install: Install) -> None:
    found = descriptors.installed(install(sriov=MANAGER, broken="raise SystemExit(3)", odd="plugin = 3"))
    [settings] = [sections["sriov"] for sections in [section_schemas(found)["deviceManagerConfigs"]]]
    assert settings.__name__ == "Settings"


def test_command_of_a_plugin_is_found_by_its_name(install: Install) -> None:
    entries = install(greet=COMMANDS.replace("BODY", ADD), sriov=MANAGER)
    commands, problems = command_plugins.commands((), entries)
    assert list(commands) == ["hello"]
    assert problems == []


def test_command_name_that_is_taken_is_refused_and_both_are_named(install: Install) -> None:
    source = COMMANDS.replace("BODY", ADD)
    commands, [problem] = command_plugins.commands((), install(aaa=source, bbb=source))
    assert list(commands) == ["hello"]
    assert "dragoman-aaa" in problem
    assert "dragoman-bbb" in problem


def test_command_of_the_program_itself_cannot_be_replaced(install: Install) -> None:
    entries = install(greet=COMMANDS.replace("BODY", ADD))
    commands, [problem] = command_plugins.commands(("hello",), entries)
    assert commands == {}
    assert "dragoman itself" in problem


def test_a_group_named_config_adds_its_commands_to_that_of_the_program(install: Install) -> None:
    body = "request.add(click.Group('config', [click.Command('lint'), click.Command('show')]))"
    entries = install(linter=COMMANDS.replace("BODY", body))
    commands, [problem] = command_plugins.commands(("config", "config show"), entries)
    assert list(commands) == ["config lint"]
    assert problem.startswith("command config show of plugin linter")


@pytest.mark.parametrize(
    "body",
    [
        "raise SystemExit(3)",
        "raise RuntimeError('broken')",
        "request.add('no command')",
        f"{ADD.replace('hello', 'half')}; raise RuntimeError('broken')",
    ],
)
def test_plugin_whose_registration_fails_loses_only_its_own_commands(install: Install, body: str) -> None:
    entries = install(bad=COMMANDS.replace("BODY", body), greet=COMMANDS.replace("BODY", ADD))
    commands, [problem] = command_plugins.commands((), entries)
    assert list(commands) == ["hello"]
    assert "dragoman-bad" in problem


def test_plugins_without_commands_are_not_created(install: Install) -> None:
    assert command_plugins.commands((), install(sriov=MANAGER)) == ({}, [])
    assert [name for name in sys.modules if name.startswith("sriov_")] != []


def check(entries: list[EntryPoint], folder: Path, *headers: str) -> tuple[list[str], list[str]]:
    """Return the errors and the other lines of checking objects with these headers, named o0, o1 and so on."""
    file = folder / "objects.yaml"
    file.write_text("\n---\n".join(f"{{{each}, metadata: {{name: o{n}}}}}" for n, each in enumerate(headers)))
    checks, problems = command_plugins.checks(entries)
    results = check_paths([file], Installed(), None, checks)
    faults, notes = (
        [re.sub(r"^.*objects\.yaml[:0-9]* ", "", str(line)) for line in each]
        for each in (results.faults, results.notes)
    )
    return faults, problems + notes


CHECKS = "from dragoman_hookspecs import Fault" + COMMANDS.replace("register_commands", "register_checks")
ADD_CHECK = "request.add('example.com/v1', 'Uplink', lambda objects: RESULT)"
UPLINK = "apiVersion: example.com/v1, kind: Uplink"


def test_a_check_gets_all_objects_of_its_kind_and_version_and_no_others(install: Install, tmp_path: Path) -> None:
    body = ADD_CHECK.replace("RESULT", "[[], [Fault('spec', f'is one of {len(objects)}')]]")
    entries = install(uplinks=CHECKS.replace("BODY", body), greet=COMMANDS.replace("BODY", ADD))
    others = UPLINK.replace("example", "other"), UPLINK.replace("v1", "v2"), UPLINK.lower().replace("iv", "iV")
    assert check(entries, tmp_path, UPLINK, *others, UPLINK) == (
        [
            "Uplink o2: apiVersion: must be example.com/v1",
            "uplink o3: kind: must be Uplink",
            "Uplink o4: spec: is one of 2",
        ],
        ["not checked: 1 Uplink"],
    )


@pytest.mark.parametrize("result", ["1 / 0", "[]", "None", "[['text']]"])
def test_a_check_that_fails_is_an_error_that_names_its_plugin(install: Install, tmp_path: Path, result: str) -> None:
    [fault], _ = check(install(bad=CHECKS.replace("BODY", ADD_CHECK.replace("RESULT", result))), tmp_path, UPLINK)
    assert "dragoman-bad 1.0: its check of Uplink failed" in fault


@pytest.mark.parametrize("body", [f"{ADD_CHECK}; 1 / 0", "request.add('example.com/v1', 'Uplink', None)"])
def test_a_check_whose_registration_fails_is_left_out_with_a_warning(install: Install, tmp_path: Path, body) -> None:
    faults, [warning, note] = check(install(bad=CHECKS.replace("BODY", body)), tmp_path, UPLINK)
    assert (faults, note) == ([], "not checked: 1 Uplink")
    assert "dragoman-bad" in warning


@pytest.mark.parametrize(
    ("call", "words"),
    [("'events', list", "has a file of that name"), ("'../x', list", "DNS label"), ("'x', 1", "func")],
)
def test_a_plugin_adds_files_to_the_bundle_and_replaces_none(install: Install, call: str, words: str) -> None:
    source = COMMANDS.replace("register_commands", "register_bundle")
    entries = install(uplinks=source.replace("BODY", f"request.add('uplinks', list); request.add({call})"))
    files, [problem] = command_plugins.bundle_files({"events.json"}, entries)
    assert (files, words in problem) == ({"uplinks.json": list}, True)
