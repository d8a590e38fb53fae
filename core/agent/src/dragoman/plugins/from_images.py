"""Reads the list of plugins that came in container images of their own.

An init container installs or refuses each such plugin, and writes this list (see ``cli.plugin_images``).
"""

import contextlib
import sys
from dataclasses import dataclass
from pathlib import Path

import msgspec

LIST_FILE = "dragoman-plugin-images.json"
"""It lies beside the packages that it describes, in a folder of ``sys.path``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ImagePlugin:
    """A plugin from an image of its own."""

    name: str
    """The name of its entry in the chart."""
    distribution: str
    error: str = ""
    """Why it was refused. Nothing of its image was installed then."""


def image_plugins() -> list[ImagePlugin]:
    """Return the plugins of this pod's chart entries."""
    for folder in sys.path:
        with contextlib.suppress(OSError):
            return msgspec.json.decode(Path(folder, LIST_FILE).read_bytes(), type=list[ImagePlugin])
    return []


def image_distributions() -> set[str]:
    """Return the distribution names of the plugins from images, spelt as in a ``PluginStatus``."""
    return {plugin.distribution for plugin in image_plugins()}
