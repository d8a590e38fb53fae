"""The program that answers with Kubernetes' own code, built from published Go modules.

With a cold build cache that takes some ten minutes. For the default release, a build for ``tests.cluster`` has most of
that in common.
"""

import shutil
import tempfile
from pathlib import Path

from tests.cluster.harness.programs import cache, toolchain
from tests.cluster.harness.tools import again, run
from tests.differential.releases import DEFAULT

_SOURCE = Path(__file__).parent / "upstream"


def upstream(release: str = DEFAULT) -> Path:
    """Return the program, built if need be. Raises ``Failed`` where it cannot be."""
    files = sorted([*_SOURCE.glob("*.go"), *(_SOURCE / release).iterdir()])
    parts = [part for path in files for part in (path.name, path.read_bytes())]
    name = f"upstream-{release}-{cache.digest(*parts)}"
    return cache.kept(name, lambda folder, _: _build(release, files, folder)) / "upstream"


def _build(release: str, files: list[Path], folder: Path) -> None:
    go, env = toolchain.go(), toolchain.environment()
    # The default is built as tests.cluster builds, to share Go's cache. Others compile faster without optimisation.
    flags = [] if release == DEFAULT else ["-gcflags=all=-dwarf=false -N -l"]
    with tempfile.TemporaryDirectory() as module:
        for path in files:
            shutil.copy(path, module)
        again(lambda: run([go, "list", "-deps", "."], cwd=Path(module), env=env))  # loads only what the build needs
        run([go, "build", *flags, "-ldflags", "-s -w", "-o", folder / "upstream", "."], cwd=Path(module), env=env)
