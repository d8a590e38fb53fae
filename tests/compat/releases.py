"""Installs the releases from git history."""

import os
import subprocess
import sysconfig
import tempfile
import venv
import zipfile
from functools import partial
from pathlib import Path

import pytest
from hatchling.builders.wheel import WheelBuilder

from tests.cluster.harness.programs import cache
from tests.compat.commits import FIRST, LAST, SECOND, V0_1_1

DISTRIBUTIONS = [
    "hookspecs",
    "core/allocator",
    "core/kit",
    "core/agent",
    "plugins/dummy",
    "plugins/macvlan",
    "plugins/metadata",
]
"""What is installed of the releases before 0.1.2. Later ones get all their plugins, so their controller runs too."""


def create_environment(release: str, folder: Path) -> str:
    """Return the interpreter of a new environment with the release, and with this environment's other libraries.

    Links to those share their bytecode, and need no network, which a session in a user namespace lacks.
    """
    libraries = [each for each in Path(sysconfig.get_path("purelib")).iterdir() if "dragoman" not in each.name]
    venv.create(folder, symlinks=True)
    (packages,) = folder.glob("lib/*/site-packages")
    for each in (*packages_of(release).iterdir(), *libraries):
        (packages / each.name).symlink_to(each)
    return str(folder / "bin" / "python")


def packages_of(release: str) -> Path:
    """Return a cached folder with the release's installed packages."""
    return cache.kept(f"release-{release[:7]}", partial(_unpack, release))


def check_out(release: str, folder: Path | str) -> None:
    """Write the release's source files into a folder."""
    root = Path(__file__).parents[2]
    archive = subprocess.run(["git", "archive", release], cwd=root, capture_output=True, check=False)
    if archive.returncode:
        missing = pytest.fail if os.environ.get("CI") else pytest.skip
        missing(f"release commit {release[:7]} is not in this checkout: clone it with its history")
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)


def _unpack(release: str, folder: Path, _final: Path) -> None:
    with tempfile.TemporaryDirectory() as source:
        check_out(release, source)
        projects = {Path(source, name) for name in DISTRIBUTIONS}
        if release not in (FIRST, SECOND, V0_1_1):
            projects |= {file.parent for file in Path(source).glob("plugins/*/pyproject.toml")}
        for project in projects:
            (wheel,) = WheelBuilder(str(project)).build(directory=source)
            with zipfile.ZipFile(wheel) as files:
                files.extractall(folder)


def each_release(*releases: str) -> pytest.MarkDecorator:
    """Parametrize a test by ``release``. The releases before the last are left to ``soak``, and CI leaves them out."""
    older = [pytest.mark.soak, pytest.mark.extended]
    cases = [pytest.param(each, id=each[:7], marks=() if each == LAST else older) for each in releases]
    return pytest.mark.parametrize("release", cases)
