"""A copy of the last applied NodeConfig on disk, for a start while the API server is down."""

import json
from collections.abc import Callable
from pathlib import Path

from loguru import logger

from dragoman.settings import Loaded
from dragoman_hookspecs import JsonObject
from dragoman_kit.files import write_atomic

FILE = "node-config.json"


def read(state_dir: Path) -> JsonObject | None:
    """Return the saved NodeConfig; None if there is none or it is damaged."""
    try:
        saved = json.loads((state_dir / FILE).read_bytes())
        return {"kind": saved["kind"], "metadata": dict(saved["metadata"]), "spec": dict(saved["spec"])}
    except FileNotFoundError, NotADirectoryError:
        return None
    except (OSError, ValueError, KeyError, TypeError) as error:
        logger.warning("ignoring the saved NodeConfig {}: {!r}", state_dir / FILE, error)
        return None


def load_with(load: Callable[[JsonObject | None], Loaded]) -> Loaded:
    """Load the settings with the saved NodeConfig applied, since that may change them, even the driver name.

    ``load`` merges the settings with a NodeConfig, or with none, and its errors are passed on.
    """
    state_dir = load(None).settings.paths.state_dir  # a NodeConfig cannot set this path
    return load(read(state_dir))


def save(state_dir: Path, node_config: JsonObject | None) -> None:
    """Replace the copy, or remove it. A failure is logged: the settings are in force either way."""
    if node_config == read(state_dir):
        return
    try:
        if node_config is None:
            (state_dir / FILE).unlink(missing_ok=True)
        else:
            write_atomic(state_dir / FILE, json.dumps(node_config).encode(), mode=0o600)
    except OSError as error:
        logger.warning("cannot save the NodeConfig; a restart without the API server would not use it: {}", error)
