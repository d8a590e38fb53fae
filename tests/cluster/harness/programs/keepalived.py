"""An image with Debian's keepalived, and busybox for its track scripts."""

import tempfile
from pathlib import Path

from tests.cluster.harness.programs import cache, image
from tests.cluster.harness.tools import again, run

IMAGE = "dragoman.invalid/keepalived:1"
_SUITE = "bookworm"


def archive() -> Path:
    """Return the image's archive, which the first call builds."""
    return cache.kept(f"keepalived-{_SUITE}", _build) / "keepalived.tar"


def _build(folder: Path, _: Path) -> None:
    options = ["--variant=essential", "--include=keepalived,busybox", '--aptopt=Acquire::Check-Valid-Until "false"']
    with tempfile.TemporaryDirectory() as scratch:
        root = Path(scratch, "root.tar")
        again(lambda: run(["mmdebstrap", *options, _SUITE, root]))
        image.write_archive(folder / "keepalived.tar", root.read_bytes(), [IMAGE])
