"""Saves the ConfigFragments in force to the state folder, so that a restart without the API server keeps them."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from loguru import logger

from dragoman.reload.fragments.fragment import Fragment, parse
from dragoman.settings.installed import Installed
from dragoman_hookspecs import JsonObject
from dragoman_kit.files import write_atomic

FILE = "config-fragments.json"


def read(state_dir: Path, installed: Installed) -> tuple[Fragment, ...]:
    """Return the saved fragments; none if the file is missing or damaged."""
    try:
        saved = json.loads((state_dir / FILE).read_bytes())
        return tuple(parse(_checked(source), installed) for source in saved)
    except FileNotFoundError, NotADirectoryError:
        return ()
    except (OSError, ValueError, KeyError, TypeError) as error:
        logger.warning("ignoring the saved ConfigFragments {}: {!r}", state_dir / FILE, error)
        return ()


def _checked(source: Any) -> JsonObject:
    """Return a saved fragment. Raises ``TypeError`` or ``KeyError`` unless it has the keys that every fragment has."""
    if not isinstance(source, dict):
        raise TypeError(f"a fragment is {type(source).__name__}, not an object")
    for key in ("name", "created", "spec"):
        if key not in source:
            raise KeyError(key)
    return source


def write(state_dir: Path, fragments: Sequence[Fragment]) -> None:
    """Replace the copy, or remove it. A failure is logged: the fragments are in force either way."""
    try:
        if fragments:
            write_atomic(state_dir / FILE, json.dumps([fragment.source for fragment in fragments]).encode(), mode=0o600)
        else:
            (state_dir / FILE).unlink(missing_ok=True)
    except OSError as error:
        logger.warning("cannot save the ConfigFragments; a restart without the API server would lack them: {}", error)
