"""Each documented way to install from a git URL gives both commands, and they run the README's example.

It installs the last commit, and needs a package index.
"""

import contextlib
import os
import re
import shutil
import subprocess
import sys

import pytest

from tests.docs import tutorial

pytestmark = [pytest.mark.kernel, pytest.mark.soak, pytest.mark.extended, pytest.mark.timeout(1800)]


def documented_line(installer):
    page = (tutorial.WORKSPACE / "docs/operate/other-installs.md").read_text("utf-8").replace("\\\n", "")
    (line,) = re.findall(rf"(?m)^\$ ({installer} .*git\+URL.*)", page)
    return line.replace("git+URL", f"git+file://localhost{tutorial.WORKSPACE}")


@contextlib.contextmanager
def sandbox(**options):
    """Run ``dragoman sandbox``, and yield the path that it tells the user to export."""
    with subprocess.Popen(["dragoman", "sandbox"], stdout=subprocess.PIPE, stdin=subprocess.DEVNULL, **options) as node:
        try:
            exports = (re.search(r"export DRAGOMAN_CONFIG=(\S+)", line) for line in node.stdout)
            yield next(filter(None, exports))[1]
        finally:
            node.terminate()
            node.communicate()


@pytest.mark.parametrize("installer", ["pip", "pipx", "uv"])
def test_the_installed_commands_run_the_readmes_example(installer, tmp_path):
    venv, commands = tmp_path / "venv", tmp_path / "bin"
    variables = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "DRAGOMAN"))}
    variables |= {
        "PATH": f"{commands}:{venv / 'bin'}:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "PIPX_HOME": str(tmp_path / "pipx"),
        "PIPX_BIN_DIR": str(commands),
        "PIPX_MAN_DIR": str(tmp_path / "man"),
        "UV_TOOL_DIR": str(tmp_path / "uv"),
        "UV_TOOL_BIN_DIR": str(commands),
    }
    options = {"cwd": tmp_path, "env": variables, "text": True}
    shutil.copytree(tutorial.WORKSPACE / "deploy/examples", tmp_path / "deploy/examples")

    def run(command):
        return subprocess.check_output(["sh", "-c", f"exec 2>&1; {command}; true"], **options)

    subprocess.run([sys.executable, "-m", "venv", venv], check=True)
    subprocess.run(["pip", "install", "--quiet", installer], check=True, **options)
    subprocess.run(["sh", "-c", documented_line(installer)], check=True, **options)

    with sandbox(**options) as config:
        variables["DRAGOMAN_CONFIG"] = config
        apply, show_link = tutorial.readme_commands()
        tutorial.follow(apply[0], "…deployment/web created", run)
        tutorial.follow(*show_link, run)
        assert "web-0" in run("kubectl-dragoman allocations")
