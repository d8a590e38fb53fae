"""Builds ``deploy/Dockerfile`` with buildah, on a Debian base from mmdebstrap: no daemon and no image registry."""

from __future__ import annotations

import functools
import shutil
import sys
from pathlib import Path

from tests.cluster import cache
from tests.cluster.tools import again, run

REPOSITORY = "dragoman.invalid/dragoman"
STANDARD, EXTENDED = "standard", "extended"
"""Tags: the image as shipped, and that image with the example plugin added as docs/install.md describes."""

WORKSPACE = Path(__file__).parents[2]
_EXAMPLE = WORKSPACE / "docs" / "examples" / "dragoman-example"
_SUITE, _PYTHON = "bookworm", "3.11"
_PACKAGES = "python3,python3-pip,libstdc++6"
_BASE_TAG = f"{_SUITE}-{cache.digest(_PACKAGES)}"
_BASE = f"localhost/dragoman-base:{_BASE_TAG}"


@functools.cache
def archives() -> Path:
    """Return the folder with ``<tag>.tar`` for both tags, rebuilt when a source file has changed."""
    return cache.kept(f"image-{cache.digest(*(path.read_bytes() for path in _sources()))}", _build)


def _sources() -> list[Path]:
    folders = [_EXAMPLE, WORKSPACE / "hookspecs", *WORKSPACE.glob("core/*"), *WORKSPACE.glob("plugins/*")]
    found = [path for folder in folders for name in ("*.toml", "Dockerfile", "src/**/*") for path in folder.glob(name)]
    found += [Path(__file__), WORKSPACE / "deploy" / "Dockerfile", WORKSPACE / "tools" / "distributions.py"]
    return sorted(path for path in found if path.is_file() and path.suffix != ".pyc")


def _build(folder: Path, _: Path) -> None:
    cache.kept(f"base-{_BASE_TAG}", _bootstrap)
    build = ["bud", "--isolation=chroot", "--layers", "--pull-never", f"--volume={_wheels()}:/wheels:ro"]
    build.append(f"--volume={_wheels() / 'pip.conf'}:/etc/pip.conf:ro")
    for tag, base, file, context in (
        (STANDARD, _BASE, WORKSPACE / "deploy" / "Dockerfile", WORKSPACE),
        (EXTENDED, f"{REPOSITORY}:{STANDARD}", _EXAMPLE / "Dockerfile", _EXAMPLE),
    ):
        name = f"{REPOSITORY}:{tag}"
        on = f"--build-arg=BASE={base}" if tag == STANDARD else f"--from={base}"
        _buildah(*build, on, f"--tag={name}", f"--file={file}", context)
        _buildah("push", "--disable-compression", name, f"docker-archive:{folder / tag}.tar:{name}")
    # Each edit of a source file leads to new archives of several hundred megabytes.
    older = sorted((path for path in cache.home().glob("image-*") if path.is_dir()), key=lambda p: p.stat().st_mtime)
    for path in older[:-1]:
        shutil.rmtree(path, ignore_errors=True)


def _bootstrap(folder: Path, _: Path) -> None:
    root = folder / "root.tar"
    options = ["--variant=essential", f"--include={_PACKAGES}", '--aptopt=Acquire::Check-Valid-Until "false"']
    options += [f"--dpkgopt=path-exclude=/usr/share/{name}/*" for name in ("doc", "locale", "man")]
    again(lambda: run(["mmdebstrap", *options, _SUITE, root]))
    container = _buildah("from", "scratch").strip()
    _buildah("add", container, root, "/")
    _buildah("config", "--env=PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", container)
    _buildah("commit", "--rm", container, _BASE)
    root.unlink()


def _wheels() -> Path:
    """Download the dependencies outside the build, where pip has this machine's index and certificates."""
    wanted = [
        *run([sys.executable, WORKSPACE / "tools" / "distributions.py", "requirements"]).splitlines(),
        "hatchling",
    ]

    def download(folder: Path, _: Path) -> None:
        options = ["--only-binary=:all:", f"--python-version={_PYTHON}", f"--dest={folder}"]
        again(lambda: run([sys.executable, "-m", "pip", "download", *options, *wanted]))
        (folder / "pip.conf").write_text("[global]\nno-index = true\nfind-links = /wheels\n")

    return cache.kept(f"wheels-{cache.digest(*wanted)}", download)


def _buildah(*arguments: str | Path) -> str:
    store = cache.home() / "buildah"
    # overlayfs cannot be stacked on itself, as in a container. vfs works everywhere and copies every layer.
    driver = "vfs" if run(["stat", "--file-system", "--format=%T", cache.home()]).strip() == "overlayfs" else "overlay"
    return run(["buildah", f"--root={store}/root", f"--runroot={store}/run", f"--storage-driver={driver}", *arguments])
