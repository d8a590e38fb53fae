"""Writes the lock files that pin the Python packages of Dragoman's image. Run it as ``tox run -e lock``.

Arguments go to ``uv pip compile``, such as ``--upgrade``.
"""

import subprocess
import sys
from collections.abc import Sequence

import distributions

RUNTIME, BUILD = "requirements.lock", "requirements-build.lock"


def lock(file: str, requirements: Sequence[str], *options: str) -> None:
    """Resolve the requirements for every platform. Versions that the file already has are kept if they fit."""
    # The requirements format, unlike uv.lock and pylock.toml, records no URL of the index that was asked.
    command = [sys.executable, "-m", "uv", "pip", "compile", "-", "--quiet", f"--output-file={file}", *options]
    command += ["--universal", "--python-version=3.15", "--generate-hashes", "--only-binary=:all:", "--no-annotate"]
    command += ["--custom-compile-command=tox run -e lock"]
    subprocess.run(command, input="\n".join(requirements), text=True, cwd=distributions.WORKSPACE, check=True)  # noqa: S603 - the caller's own options


if __name__ == "__main__":
    lock(RUNTIME, distributions.requirements(), *sys.argv[1:])
    lock(BUILD, ["hatchling"], f"--constraints={RUNTIME}", *sys.argv[1:])
