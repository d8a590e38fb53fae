"""A Hatch build hook that makes the root project depend on every distribution of the workspace."""

import os
import subprocess
import tomllib
from pathlib import Path
from typing import Any

from hatchling.metadata.plugin.interface import MetadataHookInterface


class WorkspaceDependencies(MetadataHookInterface):
    """Fills in ``dependencies`` from the members of the workspace."""

    def update(self, metadata: dict[str, Any]) -> None:
        """Require each member with all its extras. A release requires it by version, because an index takes no URL."""
        root = Path(self.root).resolve()
        members = {}  # each member's folder, by its name with extras
        for pattern in _read(root / "pyproject.toml")["tool"]["uv"]["workspace"]["members"]:
            for path in sorted(root.glob(f"{pattern}/pyproject.toml")):
                members[_name(_read(path)["project"])] = path.parent.relative_to(root).as_posix()
        if not members:  # an sdist, whose PKG-INFO has the dependencies
            return

        if os.environ.get("DRAGOMAN_RELEASE"):
            metadata["dependencies"] = [f"{name}=={metadata['version']}" for name in members]
        else:
            prefix = _pinned_url(root) or f"{root.as_uri()}/"
            metadata["dependencies"] = [f"{name} @ {prefix}{folder}" for name, folder in members.items()]


def _pinned_url(root: Path) -> str | None:
    """Return the start of a member's URL in the git repository, if pip has cloned one commit of it; otherwise None.

    pip caches the wheel of a commit and deletes the clone, so paths into the clone would fail the second time.
    """

    def git(*arguments: str) -> str:
        return subprocess.check_output(["git", *arguments], cwd=root, text=True).strip()  # noqa: S603, S607 - pip's git

    # pip clones into a folder with one of these names. A clone of one commit is on no branch.
    temporary = root.name.startswith("pip-req-build-") or root.parent.name.startswith("pip-install-")
    if not temporary or not (root / ".git").exists() or git("branch", "--show-current"):
        return None
    # Older versions of pip take no requirement whose URL lacks a host.
    origin = git("remote", "get-url", "origin").replace("file:///", "file://localhost/")
    return f"git+{origin}@{git('rev-parse', 'HEAD')}#subdirectory="


def _name(project: dict[str, Any]) -> str:
    extras = ",".join(project.get("optional-dependencies", ()))
    return f"{project['name']}[{extras}]" if extras else str(project["name"])


def _read(path: Path) -> dict[str, Any]:
    return tomllib.loads(path.read_text("utf-8"))
