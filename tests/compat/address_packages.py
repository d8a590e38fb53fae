"""The address plugin of a release, in this process."""

import importlib
import io
import os
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
SOURCES = "plugins/addresses/src/dragoman_addresses"


def package_of(commit, tmp_path_factory):
    """Yield a released package, under another name."""
    name = f"addresses_{commit}"
    archive = subprocess.run(["git", "archive", f"{commit}:{SOURCES}"], cwd=ROOT, capture_output=True, check=False)
    if archive.returncode:
        (pytest.fail if os.environ.get("CI") else pytest.skip)("the release is not in this checkout's history")
    folder = tmp_path_factory.mktemp("released")
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        for each in filter(tarfile.TarInfo.isfile, files):
            (path := folder / name / each.name).parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(files.extractfile(each).read().replace(b"dragoman_addresses", name.encode()))
    sys.path.append(str(folder))
    yield importlib.import_module(name)
    sys.path.remove(str(folder))
