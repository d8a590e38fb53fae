"""Finds and reads the Python wheels that a plugin's image has supplied, without installing them."""

import inspect
import platform
import zipfile
import zlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from importlib.metadata import Distribution, PathDistribution
from pathlib import Path, PurePosixPath

from packaging.specifiers import SpecifierSet
from packaging.tags import sys_tags
from packaging.utils import canonicalize_name, parse_wheel_filename

from dragoman.plugins.importing import Rejected


@dataclass(frozen=True, slots=True, kw_only=True)
class Wheel:
    """A wheel file, with its metadata and the list of its files."""

    path: Path
    distribution: Distribution
    checksums: Mapping[str, int]
    """The CRC of each file, by its path in site-packages."""

    @property
    def plugin(self) -> str:
        """The name of the plugin whose image it is from."""
        return self.path.parent.name

    def modules(self) -> Iterator[tuple[str, ...]]:
        """Yield the name of each module and regular package, split at the dots."""
        for file in map(PurePosixPath, self.checksums):
            if module := inspect.getmodulename(file.name):
                name = file.parent.parts if module == "__init__" else (*file.parent.parts, module)
                if name and all(part.isidentifier() for part in name):
                    yield name


def find_wheel(folder: Path, name: str) -> Wheel | None:
    """Return a distribution's newest wheel that runs here, or None if it has no wheel at all. Raises ``Rejected``."""
    paths = [path for path in sorted(folder.glob("*.whl")) if distribution_name(path) == canonicalize_name(name)]
    if not paths:
        return None

    versions = {}
    for path in paths:
        _, version, _, tags = parse_wheel_filename(path.name)
        if not tags.isdisjoint(sys_tags()):
            versions[version] = path
    python = platform.python_version()
    if not versions:
        raise Rejected(f"{paths[0].name} is not built for Dragoman's image: Python {python} on {platform.machine()}")

    wheel = _read(versions[max(versions)])
    for required in wheel.distribution.metadata.get_all("Requires-Python") or ():
        if not SpecifierSet(required).contains(python, prereleases=True):
            raise Rejected(f"{wheel.path.name} requires Python {required}, but Dragoman's image has {python}")
    return wheel


def distribution_name(wheel: Path) -> str:
    """Return the canonical name in a wheel's file name."""
    return canonicalize_name(wheel.name.partition("-")[0])


def _installed_path(name: str) -> str:
    """Return where a file of a wheel goes in site-packages. pip moves those in ``NAME.data/purelib`` to the top."""
    match name.split("/", 2):
        case [folder, "purelib" | "platlib", path] if folder.endswith(".data"):
            return path
    return name


def _read(path: Path) -> Wheel:
    try:
        archive = zipfile.ZipFile(path)
        damaged = archive.testzip()
    except (zipfile.BadZipFile, zlib.error) as error:
        raise Rejected(f"{path.name} is damaged: {error}") from error
    if damaged:
        raise Rejected(f"{path.name} is damaged: {damaged} has a wrong checksum")

    checksums = {_installed_path(file.filename): file.CRC for file in archive.infolist()}
    for folder in zipfile.Path(archive).iterdir():
        if folder.name.endswith(".dist-info") and (folder / "METADATA").exists():
            return Wheel(path=path, distribution=PathDistribution(folder), checksums=checksums)
    raise Rejected(f"{path.name} is damaged: it has no METADATA")
