"""A package whose entry point is in a nearly right group is reported as such, and is never imported."""

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman.plugins.entrypoints import PluginState, discover


@pytest.fixture
def install(tmp_path, monkeypatch):
    def install(*groups):
        info = tmp_path / "dragoman_serial-1.dist-info"
        info.mkdir()
        (info / "METADATA").write_text("Name: dragoman-serial\nVersion: 1\nRequires-Dist: dragoman-hookspecs\n")
        (info / "entry_points.txt").write_text("".join(f"[{group}]\nserial = absent:plugin\n" for group in groups))
        monkeypatch.syspath_prepend(tmp_path)

    return install


@pytest.mark.parametrize(
    ("groups", "states"),
    [
        (["dragoman.plugin"], [PluginState.FAILED]),
        (["Dragoman_plugins"], [PluginState.FAILED]),
        (["dragonman.plugins"], [PluginState.FAILED]),
        (["dragoman"], [PluginState.FAILED]),
        (["dragoman.sandbox", "dragoman_x.plugins", "mkdocs.plugins"], []),
        (["dragoman", "dragoman.plugins"], [PluginState.FOUND]),
    ],
)
def test_only_a_near_miss_counts(install, groups, states):
    install(*groups)
    assert [status.state for status in discover() if status.name == "serial"] == states


@pytest.mark.variation
@pytest.mark.parametrize("command", ["--config {} plugins", "config check {}"])
def test_commands_name_both_groups(install, command, tmp_path):
    install("dragoman.plugin")
    file = tmp_path / "settings.yaml"
    file.write_text(f"paths: {{runDir: {tmp_path}}}\nrequiredPlugins: [serial]\ndeviceManagerConfigs: {{serial: {{}}}}")

    output = CliRunner().invoke(main, command.format(file)).output

    assert "is in the group dragoman.plugin: change that to dragoman.plugins" in output
    assert "not installed" not in output
