"""Remembers which distribution brings which device manager, for the next start of the agent.

That start must know it before any import: to let a distribution keep its types against a new package, and to keep the
devices of a manager published whose import hangs.
"""

from collections.abc import Mapping
from pathlib import Path

import msgspec
from loguru import logger

from dragoman_kit.files import write_atomic

_FILE = "plugins/.managers.json"
"""Below the state folder. No plugin's own folder can have this name."""


def load(state_dir: Path) -> dict[str, str]:
    """Return the distribution of each manager type. A missing or damaged file counts as empty."""
    try:
        return msgspec.json.decode((state_dir / _FILE).read_bytes(), type=dict[str, str])
    except OSError, ValueError:
        return {}


def save(state_dir: Path, distributions: Mapping[str, str]) -> None:
    """Replace the file. A failure is only logged."""
    try:
        write_atomic(state_dir / _FILE, msgspec.json.encode(distributions, order="sorted"), durable=False)
    except OSError as error:
        logger.debug("cannot save the list of device managers: {}", error)
