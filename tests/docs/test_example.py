"""The examples of the guides, as ``dragoman new-plugin`` writes them: they install, keep their contracts, and run."""

import contextlib
import re
import shlex
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner
from hatchling.builders.sdist import SdistBuilder

from dragoman.cli.options import Options
from dragoman.settings.loading import Source
from dragoman_hookspecs import DragomanError
from dragoman_testkit._starter import new_plugin
from dragoman_testkit.sandbox.command import sandbox
from tests.e2e.wheels import install_project

WORKSPACE = Path(__file__).resolve().parents[2]
# Each name contains a word that the generator replaces.
NAMES = {
    "link": "my-example",
    "device-node": "chardev-2",
    "link-plugin": "web-group",
    "address-provider": "my-http-ipam",
    "writer": "netinfo-2",
    "controller": "my-claim-index",
}
SHOWN = {
    "link": "qlen 50",
    "device-node": "000000 000000 000000 000000",
    "link-plugin": "group 7",
    "address-provider": "inet 192.0.2.10/24",
    "writer": "net1 192.0.2.10/24",
    "controller": "sandbox/uplink0-mv0",
}


def generate(name, kind, folder, *options):
    done = CliRunner().invoke(
        new_plugin, [name, f"--kind={kind}", f"--directory={folder}", *options], catch_exceptions=False
    )
    assert done.exit_code == 0, done.output
    return folder


def python(*arguments, cwd, env):
    done = subprocess.run([sys.executable, *arguments], cwd=cwd, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def contents(folder):
    return {str(path.relative_to(folder)): path.read_text() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.variation
@pytest.mark.kernel
@pytest.mark.parametrize("kind", NAMES)
def test_a_new_project_passes_its_tests(kind, tmp_path):
    project = generate(NAMES[kind], kind, tmp_path / "project")

    output = python("-m", "pytest", cwd=project, env=install_project(project, tmp_path / "site"))

    assert int(re.search(r"(\d+) passed", output)[1]) > {"controller": 3, "address-provider": 9}.get(kind, 15)


@contextlib.contextmanager
def running_sandbox(command, project, env):
    """Yield its settings file."""
    with subprocess.Popen([sys.executable, "-m", *command], cwd=project, env=env, stdout=subprocess.PIPE) as node:
        try:
            line = next(line for line in node.stdout if b"DRAGOMAN_CONFIG=" in line)
            yield Path(line.decode().partition("=")[2].strip())
        finally:
            node.send_signal(signal.SIGINT)
            node.communicate()


def wait_for(config, kind, text):
    deadline = time.monotonic() + 180
    while text not in (table := CliRunner().invoke(sandbox, ["get", kind], obj=Options(config=config)).output):
        assert time.monotonic() < deadline, table
        time.sleep(0.2)


SLOW = [pytest.mark.soak, pytest.mark.extended]


@pytest.mark.extended
@pytest.mark.variation
@pytest.mark.kernel
@pytest.mark.parametrize(
    "kind",
    ["link", "device-node", "address-provider", "writer", "controller", pytest.param("link-plugin", marks=SLOW)],
)
def test_the_sandbox_commands_of_its_readme_run_a_pod(kind, tmp_path):
    project = generate(NAMES[kind], kind, tmp_path / "project")
    env = install_project(project, tmp_path / "site")
    start, *steps, probe = map(
        shlex.split, re.findall(r"    (dragoman sandbox .*)", (project / "README.md").read_text())
    )
    python("-m", "dragoman", "config", "check", "settings.yaml", "pod.yaml", cwd=project, env=env)

    with running_sandbox(start, project, env) as config, contextlib.ExitStack() as background:
        env["DRAGOMAN_CONFIG"] = str(config)
        for step in steps:
            if step[-1] == "&":
                process = subprocess.Popen([sys.executable, "-m", *step[:-1]], cwd=project, env=env)
                background.enter_context(process)
                background.callback(process.terminate)
            else:
                python("-m", *step, cwd=project, env=env)
        wait_for(config, "pods", "Running")
        if kind == "controller":
            wait_for(config, "configmaps", NAMES[kind])
            assert SHOWN[kind] in python("-m", "dragoman", f"show-{NAMES[kind]}", cwd=project, env=env)

        assert SHOWN[kind] in python("-m", *probe, cwd=project, env=env)


@pytest.mark.parametrize("kind", NAMES)
def test_the_chart_entry_has_the_name_the_image_and_the_settings_key(kind, tmp_path):
    image = "registry.example.com:5000/web/serial:1"
    files = contents(generate("dragoman-serial-port", kind, tmp_path, f"--image={image}"))

    values = yaml.safe_load(files["values.yaml"])
    assert values["plugins"]["serial-port"]["image"] == image
    if kind == "link":  # Its Network brings the settings.
        assert "type: serialPort" in files["pod.yaml"]
    else:
        assert [list(sections) for sections in values["settings"].values()] == [["serialPort"]]
    assert 'settings_key="serialPort"' in files["src/dragoman_serial_port/__init__.py"]
    assert 'serial-port = "dragoman_serial_port:plugin"' in files["pyproject.toml"]


def test_the_variable_of_a_providers_token_names_its_section(tmp_path):
    values = yaml.safe_load(contents(generate("net-box", "address-provider", tmp_path))["values.yaml"])

    (variable,) = values["agent"]["extraEnv"]
    loaded = Source(tmp_path / "absent.yaml", environ={variable["name"]: "abc"}).load()

    assert loaded.settings.plugin_configs == {"netBox": {"token": "abc"}}


@pytest.mark.variation
def test_a_wheel_that_is_built_from_the_sdist_writes_the_same_projects(tmp_path):
    (sdist,) = SdistBuilder(str(WORKSPACE / "core" / "testkit")).build(directory=str(tmp_path))
    subprocess.run(["tar", "--extract", f"--file={sdist}"], cwd=tmp_path, check=True)
    env = install_project(sdist.removesuffix(".tar.gz"), tmp_path / "site")
    program = f"""
from dragoman_testkit import _starter
print(_starter.__file__)
for kind in {list(NAMES)}:
    _starter.new_plugin(["my-" + kind, "--kind", kind], standalone_mode=False)
"""

    assert python("-c", program, cwd=tmp_path, env=env).startswith(str(tmp_path / "site"))

    for kind in NAMES:
        assert contents(tmp_path / f"dragoman-my-{kind}") == contents(generate(f"my-{kind}", kind, tmp_path / kind))


@pytest.mark.parametrize(
    ("name", "error"),
    [
        *((name, "cannot name a plugin") for name in ("", "Serial", "a_b", "../a", "5g", "a-", "a" * 51)),
        *((name, "reserved word") for name in ("class", "on")),
        *((name, "itself uses") for name in ("macvlan", "pool-status", "kit", "sandbox")),
    ],
)
def test_a_name_that_would_not_work_is_refused(name, error, tmp_path):
    with pytest.raises(DragomanError, match=error):
        generate(name, "link", tmp_path)
    assert contents(tmp_path) == {}


def test_nothing_is_written_if_one_of_the_files_exists(tmp_path):
    (tmp_path / "values.yaml").write_text("mine")
    with pytest.raises(DragomanError, match=r"values\.yaml exists"):
        generate("serial", "link", tmp_path)
    assert contents(tmp_path) == {"values.yaml": "mine"}
