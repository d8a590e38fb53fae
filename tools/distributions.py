"""Lists the distributions that go into the image, so that no build file keeps a list of plugins.

python tools/distributions.py folders [PLUGIN...]        the agent, its libraries and the plugins (default: all)
python tools/distributions.py requirements [PLUGIN...]   their third-party dependencies
"""

from __future__ import annotations

import sys
import tomllib
from collections.abc import Sequence
from pathlib import Path

WORKSPACE = Path(__file__).resolve().parents[1]
CORE = ("hookspecs", "core/kit", "core/allocator", "core/agent")


def folders(plugins: Sequence[str]) -> list[Path]:
    """Return the folders to install. Exits if a plugin is unknown."""
    known = {path.parent.name: path.parent for path in sorted(WORKSPACE.glob("plugins/*/pyproject.toml"))}
    if unknown := [name for name in plugins if name not in known]:
        sys.exit(f"no such plugin: {', '.join(unknown)}; choose from {', '.join(known)}")
    return [*(WORKSPACE / name for name in CORE), *(known[name] for name in plugins or known)]


def requirements(plugins: Sequence[str]) -> list[str]:
    """Return what those folders need from a package index."""
    projects = [tomllib.loads((folder / "pyproject.toml").read_text("utf-8"))["project"] for folder in folders(plugins)]
    return sorted({text for each in projects for text in each["dependencies"] if not text.startswith("dragoman")})


if __name__ == "__main__":
    what, *names = " ".join(sys.argv[1:]).replace(",", " ").split() or [""]
    if what not in {"folders", "requirements"}:
        sys.exit(__doc__)
    sys.stdout.writelines(f"{line}\n" for line in (folders(names) if what == "folders" else requirements(names)))
