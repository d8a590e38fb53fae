"""Images with Debian's own programs, and busybox for scripts."""

import tempfile
from pathlib import Path
from typing import NamedTuple

from tests.cluster.harness.programs import cache, image
from tests.cluster.harness.tools import again, run

_SUITE = "bookworm"


class DebianImage(NamedTuple):
    name: str
    packages: tuple[str, ...]

    @property
    def reference(self) -> str:
        """The value for a container's ``image``."""
        return f"dragoman.invalid/{self.name}:1"

    def archive(self) -> Path:
        """Return the image's archive, which the first call builds."""
        return cache.kept(f"{self.name}-{_SUITE}-{cache.digest(*self.packages)}", self._build) / "image.tar"

    def _build(self, folder: Path, _: Path) -> None:
        packages = ",".join((*self.packages, "busybox"))
        options = ["--variant=essential", f"--include={packages}", '--aptopt=Acquire::Check-Valid-Until "false"']
        with tempfile.TemporaryDirectory() as scratch:
            root = Path(scratch, "root.tar")
            again(lambda: run(["mmdebstrap", *options, _SUITE, root]))
            image.write_archive(folder / "image.tar", root.read_bytes(), [self.reference])


KEEPALIVED = DebianImage("keepalived", ("keepalived",))
LAN_PROGRAMS = DebianImage("lan-programs", ("dnsmasq-base", "unbound", "mosquitto", "mosquitto-clients"))
