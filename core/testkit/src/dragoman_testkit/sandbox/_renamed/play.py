"""The earlier name of ``sandbox.command._serve``."""

from collections.abc import Sequence
from pathlib import Path

from dragoman.config.loading import check_file
from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.command._kinds import KINDS
from dragoman_testkit.sandbox.command._kinds import RequestFailed as NotThere
from dragoman_testkit.sandbox.command._requests import Requests
from dragoman_testkit.sandbox.command._serve import serve
from dragoman_testkit.sandbox.command._settings import without_reserved

__all__ = ["KINDS", "NotThere", "Requests", "keep", "read_settings"]


def keep(given: Path | None) -> None:
    """Run a node until it is interrupted."""
    serve(given)


def read_settings(file: Path) -> tuple[JsonObject, Sequence[str]]:
    """Return the settings of one file, and the keys that the sandbox ignores."""
    return without_reserved(check_file(file).raw)
