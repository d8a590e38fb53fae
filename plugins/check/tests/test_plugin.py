"""The plugin as a part of the program. These tests need no other plugin."""

import subprocess
import sys

import pytest


def python(*arguments, cwd):
    return subprocess.run([sys.executable, *arguments], cwd=cwd, capture_output=True, text=True, check=False)


def distribution(folder, name, entry_point=""):
    (info := folder / f"dragoman_{name}-0.dist-info").mkdir()
    (info / "METADATA").write_text(f"Name: dragoman-{name}\nVersion: 0\nRequires-Dist: dragoman-hookspecs\n")
    (info / "entry_points.txt").write_text(f"[dragoman.plugins]\n{entry_point}\n")


def test_check_runs_without_asking_third_party_plugins_for_their_commands(tmp_path):
    distribution(tmp_path, "acme", "acme = acme:plugin")
    (tmp_path / "acme.py").write_text(
        "from dragoman_hookspecs import Commands, hookimpl\n"
        "class Plugin:\n"
        "    @hookimpl\n"
        "    def register_commands(self, request): print('asked'); raise RuntimeError('broken')\n"
        "plugin = Commands(settings_key='acme', create=lambda context, settings: Plugin())\n"
    )
    (tmp_path / "settings.yaml").write_text("nri: {index: 5}\n")

    done = python("-m", "dragoman", "config", "check", "settings.yaml", cwd=tmp_path)

    assert (done.returncode, done.stderr) == (1, "1 checked, 1 fault\n")
    assert done.stdout.startswith("settings.yaml: nri.index: ")


def test_loading_the_plugin_and_listing_its_commands_imports_none_of_their_code(tmp_path):
    script = (
        "import sys\n"
        "from dragoman.cli.main import main\n"
        "main(['config', '--help'], standalone_mode=False)\n"
        "sys.exit(' '.join(name for name in sys.modules if name.startswith('dragoman_check.')) or 0)\n"
    )

    done = python("-c", script, cwd=tmp_path)

    assert (done.returncode, done.stderr) == (0, "")
    assert [line.split()[0] for line in done.stdout.partition("Commands:\n")[2].splitlines()] == [
        "check",
        "diff",
        "show",
    ]


@pytest.mark.variation
@pytest.mark.parametrize("command", ["check", "diff"])
def test_without_the_plugin_its_commands_say_what_to_install(tmp_path, command):
    distribution(tmp_path, "check")  # earlier on the path and without entry points, it hides the installed one

    done = python("-m", "dragoman", "config", command, "settings.yaml", cwd=tmp_path)

    assert done.returncode == 2
    assert f"No such command 'config {command}' (the plugin is in the package dragoman-check)" in done.stderr
    assert "pip install ./plugins/check ./hookspecs ./core/agent " in done.stderr
