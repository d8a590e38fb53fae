"""Download Debian packages with their dependencies, and unpack them without installing anything."""

import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.cluster.harness.programs import debian
from tests.cluster.harness.tools import again, run


class Apt:
    """A private apt state for some Debian suites, of which the last is preferred."""

    def __init__(self, folder: Path, *suites: str) -> None:
        self._folder = folder
        self._preferred = suites[-1]
        self._archives = folder / "cache/archives"
        self._env = debian.private_apt(folder, *suites)
        self._get("update")

    def assume_host_packages(self) -> None:
        """Skip dependencies that are installed on this machine."""
        shutil.copy("/var/lib/dpkg/status", self._folder / "status")

    def names(self, prefix: str) -> list[str]:
        """Return the names of the packages that start with ``prefix``."""
        return run(["apt-cache", "pkgnames", prefix], env=self._env).split()

    def dependencies(self, package: str) -> list[str]:
        """Return the names of the packages on which one depends directly."""
        return re.findall(r"Depends: (\S+)", run(["apt-cache", "depends", package], env=self._env))

    def unpack(self, root: Path, *packages: str, dependencies: bool = True) -> None:
        """Unpack packages into ``root``, with a merged ``/usr`` so that it can be overlaid on this machine's root."""
        install = ("install", "--yes", "--download-only", "--reinstall", "--no-install-recommends")
        self._get("--target-release", self._preferred, *(install if dependencies else ("download",)), *packages)
        for name in ("bin", "sbin", "lib", "lib64"):
            if not (root / name).exists():
                (root / "usr" / name).mkdir(parents=True)
                (root / name).symlink_to(f"usr/{name}")
        script = 'dpkg-deb --fsys-tarfile "$0" | tar --extract --keep-directory-symlink --exclude=./usr/share/doc'
        for package in sorted(self._archives.glob("*.deb")):
            run(["bash", "-o", "pipefail", "-c", script, package], cwd=root)
            package.unlink()

    def _get(self, *arguments: str) -> None:
        again(lambda: run(["apt-get", "--quiet", *arguments], env=self._env, cwd=self._archives))


@contextmanager
def repository(release: str, *, backports: bool) -> Iterator[Apt]:
    """Yield the packages of a release, from the archive that this machine's apt uses."""
    suites = (release, f"{release}-backports") if backports else (release,)
    with tempfile.TemporaryDirectory(prefix="apt-") as folder:
        yield Apt(Path(folder), *suites)
